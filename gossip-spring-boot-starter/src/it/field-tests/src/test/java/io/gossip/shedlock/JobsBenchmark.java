package io.gossip.shedlock;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.testing.InstanceProcesses;
import org.h2.tools.Server;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggingSystem;

/**
 * Counts what happens to 20 short jobs that are due every five seconds while three
 * processes are deployed and killed. Each process has the jobs once for each mechanism,
 * so that all face the same events.
 */
@Tag("benchmark")
class JobsBenchmark {

	private static final Pattern RUN = Pattern.compile("run (\\w+) (\\d+) (\\S+) (\\S+) \\.");

	private static final Pattern MERGE = Pattern
		.compile("run of job 'job-(\\d+)' for (\\S+), .* together with all runs up to (\\S+)");

	private static final Duration PUNCTUAL = Duration.ofSeconds(1);

	private final Deque<String> running = new ArrayDeque<>();

	private final RandomGenerator random = new SplittableRandom(1);

	private InstanceProcesses instances;

	private int started;

	@Test
	void rollingDeploymentsAndKills() throws SQLException {
		LoggingSystem.get(getClass().getClassLoader()).setLogLevel("io.gossip", LogLevel.ERROR);
		System.setProperty("h2.bindAddress", "127.0.0.1");
		Server database = Server.createTcpServer("-tcpPort", "0").start();
		try (Connection connection = DriverManager.getConnection("jdbc:h2:mem:locks", "sa", "");
				Statement statement = connection.createStatement();
				GossipNode seed = GossipNode.builder()
					.cluster("calls")
					.service("other")
					.set(Settings.BIND_ADDRESS, "127.0.0.1")
					.set(Settings.PORT, 0)
					.start();
				InstanceProcesses processes = new InstanceProcesses(JobsProbe.class, seed.cluster(),
						"--spring.main.web-application-type=none", "--spring.task.scheduling.pool.size=2",
						"--spring.application.name=jobs", "--logging.level.io.gossip.ownership=info",
						"--locks.url=jdbc:h2:tcp://127.0.0.1:" + database.getPort() + "/mem:locks")) {
			statement.execute("create table shedlock(name varchar(64) primary key, lock_until timestamp,"
					+ " locked_at timestamp, locked_by varchar(255))");
			this.instances = processes;
			IntStream.range(0, 3).forEach((i) -> start());
			pass(15);
			System.out.println("| Scenario | Mechanism | Due | Missed | Merged | Repeated | Late | At most |");
			measure("5 rolling deployments", 15, () -> {
				start();
				processes.stop(this.running.remove());
			});
			measure("6 kills", 6, () -> {
				processes.kill(this.running.remove());
				start();
				pass(10);
			});
		}
		finally {
			database.stop();
		}
	}

	private void start() {
		String name = "jobs-" + ++this.started;
		this.instances.start(name);
		this.running.add(name);
		this.instances.await(name + JobsProbe.READY, () -> this.instances.output().contains(name + JobsProbe.READY));
	}

	private void pass(double seconds) {
		Instant end = Instant.now().plusMillis(Math.round(1000 * seconds));
		this.instances.await("the passing of time", () -> Instant.now().isAfter(end));
	}

	private void measure(String scenario, int steps, Runnable step) {
		Instant first = JobsProbe.lastTime(Instant.now()).plusSeconds(JobsProbe.PERIOD_SECONDS);
		for (int i = 0; i < steps; i++) {
			// Otherwise every step could have the same phase relative to the schedule.
			pass(this.random.nextDouble(JobsProbe.PERIOD_SECONDS));
			step.run();
		}
		Instant end = Instant.now();
		pass(10);
		List<Instant> times = Stream.iterate(first, end::isAfter, (time) -> time.plusSeconds(JobsProbe.PERIOD_SECONDS))
			.toList();
		for (JobsProbe.Mechanism mechanism : JobsProbe.Mechanism.values()) {
			System.out.println("| " + scenario + " | " + mechanism.title + " | " + count(mechanism, times) + " |");
		}
	}

	private String count(JobsProbe.Mechanism mechanism, List<Instant> times) {
		String output = this.instances.output();
		Map<Due, List<Instant>> starts = RUN.matcher(output)
			.results()
			.filter((run) -> run.group(1).equals(mechanism.name()))
			.collect(Collectors.groupingBy((run) -> new Due(run.group(2), Instant.parse(run.group(3))),
					Collectors.mapping((run) -> Instant.parse(run.group(4)), Collectors.toList())));
		Map<Due, Due> merges = (mechanism == JobsProbe.Mechanism.CLUSTER_SCHEDULED) ? findMerges(output) : Map.of();
		List<Due> all = times.stream()
			.flatMap((time) -> IntStream.range(0, JobsProbe.JOBS).mapToObj((job) -> new Due(String.valueOf(job), time)))
			.toList();
		List<Duration> delays = all.stream()
			.flatMap((due) -> starts.getOrDefault(merges.getOrDefault(due, due), List.of())
				.stream()
				.min(Instant::compareTo)
				.map((start) -> Duration.between(due.time, start))
				.stream())
			.toList();
		return String.format(Locale.ROOT, "%d | %d | %d | %d | %d | %.1f s", all.size(), all.size() - delays.size(),
				all.stream().filter((due) -> merges.containsKey(due) && !starts.containsKey(due)).count(),
				all.stream().filter((due) -> starts.getOrDefault(due, List.of()).size() > 1).count(),
				delays.stream().filter((delay) -> delay.compareTo(PUNCTUAL) > 0).count(),
				Collections.max(delays).toMillis() / 1000.0);
	}

	/** Returns the later run that, according to the log, has made up each missed one. */
	private static Map<Due, Due> findMerges(String output) {
		Map<Due, Due> merges = new HashMap<>();
		MERGE.matcher(output).results().forEach((merge) -> {
			Due last = new Due(merge.group(1), Instant.parse(merge.group(3)));
			Stream
				.iterate(Instant.parse(merge.group(2)), last.time::isAfter,
						(time) -> time.plusSeconds(JobsProbe.PERIOD_SECONDS))
				.forEach((time) -> merges.put(new Due(last.job, time), last));
		});
		return merges;
	}

	private record Due(String job, Instant time) {

	}

}
