package io.gossip.soak;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;

import io.gossip.ClusterValues;
import io.gossip.Member;
import io.gossip.MessagesMissed;
import io.gossip.Topic;
import io.gossip.TopicMessage;
import io.gossip.boot.ClusterScheduled;
import io.gossip.boot.TypedValues;

import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.context.event.EventListener;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.scheduling.TaskScheduler;
import org.springframework.web.client.RestClient;

/**
 * Uses every feature continually, as the guides show it, and records the results.
 */
class Workload {

	/** Enough flags that the next write of one does not hide a lost write. */
	static final int FLAGS = 20;

	static final int JOB_PERIOD_SECONDS = 5;

	static final long JOB_DELAY_MILLIS = 5000;

	private static final int CALLERS = 10;

	private static final String CRON = "*/" + JOB_PERIOD_SECONDS + " * * * * *";

	private final Journal journal;

	private final String instance;

	private final Random random;

	private final RestClient otherService;

	private final ChosenInstance chosen;

	private final Prices prices;

	private final ClusterValues values;

	private final List<Supplier<Flag>> flags;

	private final Topic<String> news;

	private final JdbcClient jdbc;

	Workload(Journal journal, Environment environment, RestClient.Builder clients, ChosenInstance chosen, Prices prices,
			ClusterValues values, TypedValues typedValues, Topic<String> news, JdbcClient jdbc) {
		this.journal = journal;
		this.instance = environment.getRequiredProperty("gossip.node.name");
		this.random = new Random(environment.getRequiredProperty("soak.seed", Long.class));
		this.otherService = clients.baseUrl("http://" + environment.getRequiredProperty("soak.other-service")).build();
		this.chosen = chosen;
		this.prices = prices;
		this.values = values;
		this.flags = IntStream.range(0, FLAGS).mapToObj((flag) -> typedValues.bind("flag" + flag, Flag.class)).toList();
		this.news = news;
		this.jdbc = jdbc;
	}

	@EventListener
	void begin(ApplicationReadyEvent event) {
		this.journal.record(new Event.Ready(now(), this.instance));
		TaskScheduler scheduler = event.getApplicationContext().getBean(TaskScheduler.class);
		// Many callers, so that calls go on while some wait for a hung instance. They
		// begin one by one, to spare a cold JVM, and their delays differ, because a
		// freeze would otherwise leave them in step. They never slow down, because a few
		// calls to a hung instance would pass for trial calls.
		for (int i = 0; i < CALLERS; i++) {
			scheduler.scheduleWithFixedDelay(() -> call(now()), Instant.now().plusSeconds(i),
					Duration.ofMillis(1550 + 100L * i));
		}
		repeat(scheduler, 1000, this::changePrice);
		repeat(scheduler, 1000, this::readPrices);
		repeat(scheduler, 1000, this::readFlags);
		repeat(scheduler, 500, this::publish);
		scheduler.scheduleWithFixedDelay(() -> setFlag(now()), Duration.ofSeconds(10));
	}

	/** Repeats a task, which receives the time at which it starts. */
	private static void repeat(TaskScheduler scheduler, long delayMillis, LongConsumer task) {
		scheduler.scheduleWithFixedDelay(SharedCpu.throttle(() -> task.accept(now())), Duration.ofMillis(delayMillis));
	}

	/** Uses POST, because HTTP clients repeat a failed GET by themselves. */
	private void call(long start) {
		String error = null;
		try {
			this.otherService.post().uri("/order").retrieve().body(String.class);
		}
		catch (RuntimeException ex) {
			error = ex.toString();
		}
		this.journal.record(new Event.Call(start, now(), this.instance, this.chosen.name(), error));
	}

	private void changePrice(long start) {
		int item = this.random.nextInt(Prices.ITEMS);
		int version = this.prices.change(item);
		this.journal.record(new Event.PriceWritten(now(), this.instance, item, version));
	}

	private void readPrices(long start) {
		AtomicInteger loads = new AtomicInteger();
		List<Integer> versions = IntStream.range(0, Prices.ITEMS)
			.mapToObj((item) -> this.prices.find(item, loads::incrementAndGet))
			.toList();
		this.journal.record(new Event.PricesRead(start, now(), this.instance, versions, loads.get()));
	}

	private void setFlag(long start) {
		int flag = this.random.nextInt(FLAGS);
		this.journal.record(new Event.FlagWriting(start, this.instance, flag));
		this.values.put("flag" + flag + ".value", Long.toString(start));
		this.journal.record(new Event.FlagWritten(start, now(), this.instance, flag));
	}

	private void readFlags(long start) {
		List<Long> read = this.flags.stream().map((flag) -> flag.get().value()).toList();
		this.journal.record(new Event.FlagsRead(start, now(), this.instance, read));
	}

	private void publish(long start) {
		this.news.publish(Long.toString(start));
		this.journal.record(new Event.Published(start, now(), this.instance));
	}

	@EventListener
	void received(TopicMessage<String> message) {
		this.journal.record(
				new Event.Received(now(), this.instance, message.sender().name(), Long.parseLong(message.payload())));
	}

	@EventListener
	void missed(MessagesMissed event) {
		Member sender = event.sender();
		this.journal.record(new Event.Missed(now(), this.instance, (sender != null) ? sender.name() : null));
	}

	@ClusterScheduled(cron = CRON)
	void cleanUp(Instant scheduled) {
		runJob("clean-up", scheduled, 0.05);
	}

	/** Takes so long that deployments and faults often interrupt a run. */
	@ClusterScheduled(cron = CRON)
	void report(Instant scheduled) {
		runJob("report", scheduled, 2);
	}

	@ClusterScheduled(fixedDelay = JOB_DELAY_MILLIS)
	void poll() {
		long start = now();
		work(1);
		this.journal.record(new Event.DelayedRun(start, now(), this.instance));
	}

	private void runJob(String name, Instant scheduled, double seconds) {
		long start = now();
		work(seconds);
		this.journal.record(new Event.JobRun(start, now(), this.instance, History.serviceOf(this.instance) + "/" + name,
				scheduled.toEpochMilli()));
	}

	private void work(double seconds) {
		this.jdbc.sql("select pg_sleep(?)").param(seconds).query().singleRow();
	}

	private static long now() {
		return System.currentTimeMillis();
	}

	record Flag(long value) {
	}

}
