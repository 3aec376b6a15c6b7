package io.gossip.ecosystem;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.hazelcast.cluster.Member;
import com.hazelcast.config.Config;
import com.hazelcast.config.JoinConfig;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.topic.ITopic;
import io.gossip.Codec;
import io.gossip.GossipCluster;
import io.gossip.Topic;
import io.gossip.TopicMessage;
import io.gossip.boot.JsonCodec;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.testing.ChildProcess;
import io.gossip.testing.TestKeys;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;

import static org.awaitility.Awaitility.await;

/**
 * Prints how quickly one thread publishes to three other nodes in the same JVM, beside an
 * embedded Hazelcast. A burst lasts until all three have heard its last message.
 */
@Tag("benchmark")
class MessagingBenchmark {

	private static final int SUBSCRIBERS = 3;

	private static final int MEMBERS = 16;

	private static final Duration IDLE = Duration.ofSeconds(1);

	private static final int BYTES = 100;

	/** Further sizes, for the blocking call alone. */
	private static final int[] SIZES = { 10, 1000, 10_000, 50_000 };

	private static final int BURST = 100_000;

	private static final int BURSTS = 5;

	private static final int LONE_MESSAGES = 2000;

	/** How many stages a paced publisher leaves unfinished. */
	private static final int WINDOW = 500;

	private final AtomicInteger heard = new AtomicInteger();

	private int bytes = BYTES;

	/** Gets a permit whenever a subscriber hears the last message of a burst. */
	private final Semaphore ends = new Semaphore(0);

	@Test
	void compare() {
		System.out.println("| | blocking, per second | asynchronous, per second | lost | a lone message | a"
				+ " first message to 16 | blocking, with 10, 1,000, 10,000 and 50,000 bytes, and"
				+ " asynchronous with 1,000 | JSON of 1,000 bytes |");
		System.out.println("|---|---|---|---|---|---|---|---|");
		BenchmarkJvm.ofThisLibrary(MessagingBenchmark.class).forEach(System.out::println);
		BenchmarkJvm.rows(ChildProcess.classPath(), MessagingBenchmark.class, "Hazelcast").forEach(System.out::println);
	}

	public static void main(String[] args) throws InterruptedException {
		MessagingBenchmark benchmark = new MessagingBenchmark();
		boolean isPeer = args[0].equals("Hazelcast");
		String rates = benchmark
			.rates(isPeer ? benchmark.hazelcast(SUBSCRIBERS + 1) : benchmark.gossip(SUBSCRIBERS + 1));
		String first = benchmark.firstMessage(isPeer ? benchmark.hazelcast(MEMBERS) : benchmark.gossip(MEMBERS));
		String sizes = benchmark
			.ratesBySize(isPeer ? benchmark.hazelcast(SUBSCRIBERS + 1) : benchmark.gossip(SUBSCRIBERS + 1));
		String json = benchmark.rateOfJson(isPeer ? benchmark.hazelcastWithJson() : benchmark.applications());
		System.out.println("| " + String.join(" | ", args[0], rates, first, sizes, json) + " |");
	}

	/** Each is a Spring context with a topic bean and an {@code @EventListener}. */
	private Members applications() {
		List<AnnotationConfigApplicationContext> contexts = new ArrayList<>();
		String seed = "optional:127.0.0.1:1";
		for (int i = 0; i <= SUBSCRIBERS; i++) {
			AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
			TestPropertyValues
				.of("gossip.transport.bind-address=127.0.0.1", "gossip.transport.port=0", "gossip.seeds=" + seed,
						"gossip.security.key=" + TestKeys.KEY, "gossip.values.store=memory")
				.applyTo(context);
			context.registerBean(MessagingBenchmark.class, () -> this);
			context.register(Shop.class);
			context.refresh();
			contexts.add(context);
			seed = context.getBean(GossipCluster.class).localMember().address().toString();
		}
		await().until(() -> contexts.stream()
			.allMatch((context) -> context.getBean(GossipCluster.class).view().size() == contexts.size()));
		Topic<Order> topic = contexts.getFirst().getBean(GossipCluster.class).topic("orders", Order.CODEC);
		return new Members(List.of((message) -> topic.publish(Order.of(message))),
				(message) -> topic.publishAsync(Order.of(message)),
				() -> contexts.forEach(AnnotationConfigApplicationContext::close));
	}

	private Members hazelcastWithJson() {
		Members members = hazelcast(SUBSCRIBERS + 1, (json) -> hear(Order.CODEC.decode(json).isLast));
		Consumer<byte[]> publisher = members.publishers.getFirst();
		return new Members(List.of((message) -> publisher.accept(Order.CODEC.encode(Order.of(message)))),
				members.asynchronous, members.close);
	}

	private String rateOfJson(Members members) throws InterruptedException {
		String rate = rate(members.publishers.getFirst(), 1000);
		members.close.run();
		return rate;
	}

	private Members gossip(int size) {
		List<GossipNode> nodes = new ArrayList<>();
		for (int i = 0; i < size; i++) {
			GossipNode.Builder builder = GossipNode.builder()
				.set(Settings.BIND_ADDRESS, "127.0.0.1")
				.set(Settings.PORT, 0)
				.set(Settings.KEY, TestKeys.KEY)
				.set(AdvancedSettings.IDLE_TIMEOUT, IDLE.dividedBy(2));
			if (i > 0) {
				builder.seeds(nodes.get(0).cluster().localMember().address().toString());
			}
			nodes.add(builder.start());
		}
		await().until(() -> nodes.stream().allMatch((node) -> node.cluster().view().size() == size));
		List<Topic<byte[]>> topics = nodes.stream()
			.map((node) -> node.cluster().topic("prices", Codec.bytes()))
			.toList();
		topics.forEach((topic) -> topic.subscribe((message) -> hear(message.payload())));
		return new Members(topics.stream().<Consumer<byte[]>>map((topic) -> topic::publish).toList(),
				topics.get(0)::publishAsync, () -> nodes.forEach(GossipNode::close));
	}

	private Members hazelcast(int size) {
		return hazelcast(size, this::hear);
	}

	private Members hazelcast(int size, Consumer<byte[]> listener) {
		List<HazelcastInstance> members = Stream.generate(() -> Hazelcast.newHazelcastInstance(onLoopback()))
			.limit(size)
			.toList();
		await().atMost(Duration.ofMinutes(1))
			.until(() -> members.stream().allMatch((each) -> each.getCluster().getMembers().size() == size));
		List<ITopic<byte[]>> topics = members.stream().map((member) -> member.<byte[]>getTopic("prices")).toList();
		for (int i = 0; i < size; i++) {
			Member self = members.get(i).getCluster().getLocalMember();
			topics.get(i).addMessageListener((message) -> {
				if (!self.equals(message.getPublishingMember())) {
					listener.accept(message.getMessageObject());
				}
			});
		}
		return new Members(topics.stream().<Consumer<byte[]>>map((topic) -> topic::publish).toList(),
				topics.get(0)::publishAsync,
				() -> members.forEach((member) -> member.getLifecycleService().terminate()));
	}

	private static Config onLoopback() {
		Config config = new Config().setClusterName("benchmark-" + ProcessHandle.current().pid())
			.setProperty("hazelcast.phone.home.enabled", "false")
			.setProperty("hazelcast.socket.bind.any", "false")
			.setProperty("hazelcast.logging.type", "none");
		config.getNetworkConfig().getInterfaces().setEnabled(true).addInterface("127.0.0.1");
		JoinConfig join = config.getNetworkConfig().getJoin();
		join.getAutoDetectionConfig().setEnabled(false);
		join.getMulticastConfig().setEnabled(false);
		join.getTcpIpConfig().setEnabled(true).addMember("127.0.0.1");
		return config;
	}

	private void hear(byte[] message) {
		hear(message[0] != 0);
	}

	private void hear(boolean isLast) {
		this.heard.incrementAndGet();
		if (isLast) {
			this.ends.release();
		}
	}

	/** Each member publishes in turn, after a pause in which unused connections close. */
	private String firstMessage(Members members) throws InterruptedException {
		long[] nanos = new long[3 * MEMBERS];
		for (int i = 0; i < nanos.length; i++) {
			int before = this.heard.get();
			await().during(IDLE).until(() -> this.heard.get() == before);
			nanos[i] = burst(members.publishers.get(i % MEMBERS), 1, MEMBERS - 1);
		}
		members.close.run();
		long[] warm = Arrays.stream(nanos).skip(MEMBERS).sorted().toArray();
		return String.format(Locale.ROOT, "%.1f ms", warm[MEMBERS] / 1e6);
	}

	private static Consumer<byte[]> paced(Members members) {
		Semaphore window = new Semaphore(WINDOW);
		return (message) -> {
			window.acquireUninterruptibly();
			members.asynchronous.apply(message).whenComplete((result, failure) -> window.release());
		};
	}

	private String rates(Members members) throws InterruptedException {
		Consumer<byte[]> blocking = members.publishers.get(0);
		Consumer<byte[]> paced = paced(members);
		burst(blocking, BURST, SUBSCRIBERS);
		burst(paced, 3 * BURST, SUBSCRIBERS);
		this.heard.set(0);
		String blockingRate = rate(blocking);
		String pacedRate = rate(paced);
		int lost = 2 * BURSTS * BURST * SUBSCRIBERS - this.heard.get();
		// Bursts do not warm up the path of a lone message.
		sorted(5 * LONE_MESSAGES, blocking, 1);
		long[] lone = sorted(LONE_MESSAGES, blocking, 1);
		members.close.run();
		return String.format(Locale.ROOT, "%s | %s | %,d | %.2f ms", blockingRate, pacedRate, lost,
				lone[LONE_MESSAGES / 2] / 1e6);
	}

	/** A burst has at most 50 MB, and the first five of each size are a warm-up. */
	private String ratesBySize(Members members) throws InterruptedException {
		StringJoiner rates = new StringJoiner(" / ");
		for (int size : SIZES) {
			rates.add(rate(members.publishers.getFirst(), size));
		}
		rates.add(rate(paced(members), 1000));
		members.close.run();
		return rates.toString();
	}

	private String rate(Consumer<byte[]> publisher, int size) throws InterruptedException {
		this.bytes = size;
		int messages = Math.min(BURST, 50_000_000 / size);
		sorted(BURSTS, publisher, messages);
		long[] nanos = sorted(BURSTS, publisher, messages);
		return String.format(Locale.ROOT, "%,.0f", 1e9 * messages / nanos[BURSTS / 2]);
	}

	/** Returns the median, and in parentheses the best burst. */
	private String rate(Consumer<byte[]> publisher) throws InterruptedException {
		long[] nanos = sorted(BURSTS, publisher, BURST);
		return String.format(Locale.ROOT, "%,.0f (%,.0f)", 1e9 * BURST / nanos[BURSTS / 2], 1e9 * BURST / nanos[0]);
	}

	private long[] sorted(int bursts, Consumer<byte[]> publisher, int messages) throws InterruptedException {
		long[] nanos = new long[bursts];
		for (int i = 0; i < bursts; i++) {
			nanos[i] = burst(publisher, messages, SUBSCRIBERS);
		}
		Arrays.sort(nanos);
		return nanos;
	}

	/** Returns how many nanoseconds a burst takes. */
	private long burst(Consumer<byte[]> publisher, int messages, int subscribers) throws InterruptedException {
		long startNanos = System.nanoTime();
		for (int left = messages - 1; left >= 0; left--) {
			byte[] message = new byte[this.bytes];
			message[0] = (byte) ((left == 0) ? 1 : 0);
			publisher.accept(message);
		}
		if (!this.ends.tryAcquire(subscribers, 1, TimeUnit.MINUTES)) {
			throw new IllegalStateException("The last message of a burst has not arrived");
		}
		return System.nanoTime() - startNanos;
	}

	private record Members(List<Consumer<byte[]>> publishers, Function<byte[], CompletionStage<?>> asynchronous,
			Runnable close) {
	}

	/** About 1,000 bytes of JSON. */
	record Order(boolean isLast, List<Item> items) {

		private static final Codec<Order> CODEC = JsonCodec.of(Order.class);

		private static final List<Item> ITEMS = IntStream.range(0, 20)
			.mapToObj((i) -> new Item("article-" + (1000 + i), i, 1999 + i))
			.toList();

		static Order of(byte[] message) {
			return new Order(message[0] != 0, ITEMS);
		}

	}

	record Item(String name, int count, int cents) {
	}

	@ImportAutoConfiguration(GossipAutoConfiguration.class)
	record Shop(MessagingBenchmark benchmark) {

		@Bean
		static Topic<Order> orders(GossipCluster cluster) {
			return cluster.topic("orders", Order.CODEC);
		}

		@EventListener
		void received(TopicMessage<Order> message) {
			this.benchmark.hear(message.payload().isLast);
		}

	}

}
