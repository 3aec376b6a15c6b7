package io.gossip.benchmark;

import java.lang.management.CompilationMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;

import io.gossip.config.AdvancedSettings;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.simulator.internal.network.NetworkEncryption;
import io.gossip.testing.ChildProcess;
import io.gossip.testing.Heap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Measures the cost and the speed of nodes on real sockets: nodes in this JVM, which
 * share their event loops, with default settings over loopback. {@code benchmark.nodes}
 * lists the sizes, and {@code benchmark.repetitions} says how often each event is
 * measured. The clusters that need many sockets run in other JVMs.
 */
@Tag("benchmark")
class LoopbackBenchmark {

	private static final String SIZES = System.getProperty("benchmark.nodes", "16,64");

	private static final int REPETITIONS = Integer.getInteger("benchmark.repetitions", 3);

	private static final Duration REST = Duration.ofSeconds(10).multipliedBy(REPETITIONS).dividedBy(3);

	private static final Duration LIMIT = Duration.ofSeconds(60);

	private static final Duration GONE_LIMIT = Duration.ofSeconds(40);

	private static final Duration SETTLE = Duration.ofSeconds(3);

	private static final Duration WARM_UP = Duration.ofSeconds(5);

	private static final int MAX_WARM_UPS = 24;

	/**
	 * Number of warm-ups in a row with an idle compiler after which the measurement
	 * starts.
	 */
	private static final int QUIET_WARM_UPS = 2;

	/** Maximum compilation time of a warm-up in which the compiler counts as idle. */
	private static final long QUIET_COMPILER_MILLIS = 10;

	private final FigureTable table = new FigureTable();

	private final List<ChildProcess> processes = new ArrayList<>();

	@Test
	void costAndSpeed() {
		warmUp();
		for (String size : SIZES.split(",")) {
			measure(Integer.parseInt(size));
		}
	}

	/**
	 * Ten nodes start per second, with a key. Processes of one node then join and are
	 * killed.
	 */
	@Test
	void thousandNodes() {
		int size = 1000;
		String seed = startInProcesses(size);
		this.table.row(size, "all nodes agree after the last start", "s", secondsUntilAgreement(size));
		this.table.row(size, "file descriptors", "", LoopbackProcess.sum(this.processes, "descriptors"));
		LoopbackCluster.pass(REST.multipliedBy(3));
		long bytes = LoopbackProcess.sum(this.processes, "bytes");
		LoopbackCluster.pass(REST);
		this.table.row(size, "at rest: bytes sent per node and second", "B",
				(double) (LoopbackProcess.sum(this.processes, "bytes") - bytes) / size / REST.toSeconds());
		kills(seed, size);
		this.table.row(size, "false failures", "", LoopbackProcess.sum(this.processes, "false-failures"));
	}

	/** Returns the address of the seed node. */
	private String startInProcesses(int size) {
		this.processes.add(startProcess());
		String seed = this.processes.get(0).ask("start 1");
		while (this.processes.size() < 4) {
			this.processes.add(startProcess(seed));
		}
		LoopbackCluster.Stopwatch watch = new LoopbackCluster.Stopwatch();
		for (int i = 1; i < size; i++) {
			LoopbackCluster.pass(Duration.ofMillis(100L * i - (long) watch.millis()));
			this.processes.get(i % this.processes.size()).ask("start 1");
		}
		this.table.row(size, "all nodes have started", "s", watch.millis() / 1000);
		return seed;
	}

	@AfterEach
	void killProcesses() {
		this.processes.forEach(ChildProcess::close);
	}

	private void kills(String seed, int size) {
		List<Double> seconds = new ArrayList<>();
		for (int i = 0; i < REPETITIONS; i++) {
			try (ChildProcess victim = startProcess(seed)) {
				victim.ask("start 1");
				assertThat(secondsUntilAgreement(size + 1)).isFinite();
				// A thousand nodes on a few cores are busy with a join for seconds.
				LoopbackCluster.pass(REST);
				LoopbackProcess.ask(this.processes, "excuse " + victim.ask("id"));
			}
			seconds.add(secondsUntilAgreement(size));
		}
		this.table.row(size, "killed process known to all", "s", seconds);
	}

	private static ChildProcess startProcess(String... seeds) {
		return ChildProcess
			.jdkTool("java", "-Xmx1g", "-XX:ActiveProcessorCount=2", "-Dkey=" + NetworkEncryption.KEY, "-cp",
					ChildProcess.classPath(), LoopbackProcess.class.getName())
			.arguments(seeds)
			.startInteractive();
	}

	private double secondsUntilAgreement(int size) {
		return LoopbackCluster.until(() -> {
			Set<String> hashes = Set.copyOf(LoopbackProcess.ask(this.processes, "agree " + size));
			return hashes.size() == 1 && !hashes.contains("never");
		}, LIMIT) / 1000;
	}

	/**
	 * Each instance of the largest service that gets a cache's messages directly sends
	 * one in each round, all at the same moment. Half way, one is replaced.
	 */
	@Test
	void largestDirectCache() {
		int size = 103;
		int rounds = 20;
		startInProcesses(size);
		for (int round = 1; round <= rounds; round++) {
			if (round == rounds / 2) {
				this.processes.get(1).ask("replace");
			}
			assertThat(secondsUntilAgreement(size)).isFinite();
			LoopbackProcess.ask(this.processes, "subscribe");
			// The nodes share two cores, which cannot make all the connections at once.
			LoopbackProcess.ask(this.processes, "publish " + ((round == 1) ? 1500 : 0));
			LoopbackCluster.pass(SETTLE);
		}
		this.table.row(size, "cache messages not received", "",
				rounds * size * (size - 1) - LoopbackProcess.sum(this.processes, "received"));
		this.table.row(size, "reports of missed messages", "", LoopbackProcess.sum(this.processes, "missed"));
		this.table.row(size, "drops as connections-limit", "", LoopbackProcess.sum(this.processes, "refused"));
		this.table.row(size, "file descriptors", "", LoopbackProcess.sum(this.processes, "descriptors"));
	}

	/**
	 * Sends as many packets as a cluster at rest sends in hours, so that the code is
	 * compiled.
	 */
	private static void warmUp() {
		try (LoopbackCluster cluster = new LoopbackCluster("warm-",
				(config) -> config.set(Settings.PROBE_INTERVAL, Duration.ofMillis(20))
					.set(AdvancedSettings.PROBE_TIMEOUT, Duration.ofMillis(10)))) {
			cluster.start(32);
			untilTheCompilerRests();
		}
	}

	/**
	 * Waits until the JIT compiler is idle. It discards much of its code when a cluster
	 * ends, and its work must not count as the cost of a cluster at rest.
	 */
	private static void untilTheCompilerRests() {
		CompilationMXBean compiler = ManagementFactory.getCompilationMXBean();
		int quiet = 0;
		for (int i = 0; i < MAX_WARM_UPS && quiet < QUIET_WARM_UPS; i++) {
			long before = compiler.getTotalCompilationTime();
			LoopbackCluster.pass(WARM_UP);
			quiet = (compiler.getTotalCompilationTime() - before <= QUIET_COMPILER_MILLIS) ? quiet + 1 : 0;
		}
	}

	private void measure(int size) {
		long heapBytes = Heap.liveBytes();
		LoopbackCluster.Stopwatch watch = new LoopbackCluster.Stopwatch();
		try (LoopbackCluster cluster = new LoopbackCluster("n", UnaryOperator.identity())) {
			cluster.start(size);
			double started = watch.millis();
			double rest = LoopbackCluster.until(() -> cluster.agree(size), LIMIT);
			this.table.row(size, "all nodes agree after a simultaneous start", "s", (started + rest) / 1000);
			long bytesJoining = cluster.traffic().bytesSent();
			this.table.row(size, "bytes sent per node until then", "KiB", bytesJoining / 1024.0 / size);
			LoopbackCluster.pass(SETTLE);
			this.table.row(size, "heap per node", "KiB", (Heap.liveBytes() - heapBytes) / 1024.0 / size);
			atRest(cluster, size);
			updates(cluster, size);
			crashes(cluster, size);
			silences(cluster, size);
			this.table.row(size, "suspicions", "", cluster.traffic().suspicions());
			this.table.row(size, "false failures", "", cluster.traffic().falseRemovals());
		}
	}

	private void atRest(LoopbackCluster cluster, int size) {
		untilTheCompilerRests();
		long bytes = cluster.traffic().bytesSent();
		ProcessCost before = ProcessCost.now();
		LoopbackCluster.pass(REST);
		ProcessCost cost = ProcessCost.now().minus(before);
		bytes = cluster.traffic().bytesSent() - bytes;
		double nodeSeconds = size * cost.seconds();
		this.table.row(size, "at rest: CPU per node and second", "ms", cost.cpuNanos() / 1e6 / nodeSeconds);
		this.table.row(size, "at rest: allocation per node and second", "KiB",
				cost.allocatedBytes() / 1024.0 / nodeSeconds);
		this.table.row(size, "at rest: bytes sent per node and second", "B", bytes / nodeSeconds);
	}

	private void updates(LoopbackCluster cluster, int size) {
		List<Double> millis = new ArrayList<>();
		for (int i = 0; i < REPETITIONS; i++) {
			GossipNode node = cluster.nodes().get((i * 37 + 11) % size);
			millis.add(cluster.update(node, "v" + i, 0.99, LIMIT));
			LoopbackCluster.pass(Duration.ofMillis(1500));
		}
		this.table.row(size, "update known to 99 %", "ms", millis);
	}

	private void crashes(LoopbackCluster cluster, int size) {
		List<Double> joins = new ArrayList<>();
		List<Double> suspicions = new ArrayList<>();
		List<Double> crashes = new ArrayList<>();
		for (int i = 0; i < REPETITIONS; i++) {
			LoopbackCluster.Stopwatch watch = new LoopbackCluster.Stopwatch();
			GossipNode node = cluster.add();
			double known = cluster.untilKnown(node, LIMIT);
			joins.add((known == LoopbackCluster.NEVER) ? known : watch.millis());
			LoopbackCluster.pass(SETTLE);
			cluster.crash(node);
			double suspected = cluster.untilSuspected(node, GONE_LIMIT);
			suspicions.add(suspected);
			crashes.add(suspected + cluster.untilGone(node, GONE_LIMIT));
		}
		this.table.row(size, "new node known to all", "ms", joins);
		this.table.row(size, "crash suspected by all", "ms", suspicions);
		this.table.row(size, "crash known to all", "ms", crashes);
	}

	private void silences(LoopbackCluster cluster, int size) {
		List<Double> silences = new ArrayList<>();
		for (int i = 0; i < REPETITIONS; i++) {
			LoopbackCluster.Stoppable silent = cluster.addStoppable();
			double unused = cluster.untilKnown(silent.node(), LIMIT);
			LoopbackCluster.pass(SETTLE);
			silent.standStill();
			silences.add(cluster.untilGone(silent.node(), GONE_LIMIT) / 1000);
			silent.close();
		}
		this.table.row(size, "stopped process known to all", "s", silences);
	}

}
