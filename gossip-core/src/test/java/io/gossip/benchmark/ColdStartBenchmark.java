package io.gossip.benchmark;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

import io.gossip.Codec;
import io.gossip.Topic;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.testing.ChildProcess;
import io.gossip.testing.Heap;
import io.gossip.testing.TestKeys;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Measures what nodes cost as users start them: in a fresh JVM with default options and
 * without a warm-up. All nodes of a cluster run in one JVM, and subscribe to one topic.
 * {@code benchmark.nodes} lists the sizes. The bytes are all that the loopback interface
 * has sent, so nothing else may use it meanwhile.
 */
@Tag("benchmark")
@EnabledOnOs(OS.LINUX)
class ColdStartBenchmark {

	private static final String SIZES = System.getProperty("benchmark.nodes", "16,64,256");

	private static final Duration LIMIT = Duration.ofSeconds(90);

	private static final Duration SETTLE = Duration.ofSeconds(15);

	private static final Duration IDLE = Duration.ofSeconds(30);

	private static final int MESSAGES = 9;

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void costs(boolean hasKey) {
		System.out.println(hasKey ? "With a key:" : "Without a key:");
		for (String size : SIZES.split(",")) {
			ChildProcess
				.jdkTool("java", "-cp", ChildProcess.classPath(), getClass().getName(), size, String.valueOf(hasKey))
				.run()
				.lines()
				.filter((line) -> line.startsWith("|"))
				.forEach(System.out::println);
		}
	}

	/** Measures one cluster. The arguments are its size and whether it has a key. */
	public static void main(String[] args) throws Exception {
		int size = Integer.parseInt(args[0]);
		boolean hasKey = Boolean.parseBoolean(args[1]);
		FigureTable table = new FigureTable();
		Semaphore received = new Semaphore(0);
		long heapBytes = Heap.liveBytes();
		LoopbackCluster.Stopwatch watch = new LoopbackCluster.Stopwatch();
		try (LoopbackCluster cluster = new LoopbackCluster("n",
				(config) -> hasKey ? config.set(Settings.KEY, TestKeys.KEY) : config)) {
			for (int i = 0; i < size; i++) {
				topicOf(cluster.addUnobserved()).subscribe((message) -> received.release());
			}
			double millis = watch.millis() + LoopbackCluster
				.until(() -> cluster.nodes().stream().allMatch((node) -> node.cluster().view().size() == size), LIMIT);
			table.row(size, "from a simultaneous start until all see all", "s", millis / 1000);
			LoopbackCluster.pass(SETTLE);
			table.row(size, "open file descriptors after 15 s", "", ProcessCost.fileDescriptors());
			idle(table, size);
			table.row(size, "heap per node", "KiB", (Heap.liveBytes() - heapBytes) / 1024.0 / size);
			table.row(size, "a topic message reaches all", "ms", publish(cluster, received));
		}
	}

	private static void idle(FigureTable table, int size) throws IOException {
		long bytes = loopbackBytes();
		ProcessCost before = ProcessCost.now();
		LoopbackCluster.pass(IDLE);
		ProcessCost cost = ProcessCost.now().minus(before);
		double nodeSeconds = size * cost.seconds();
		table.row(size, "CPU per idle node and second, 15 to 45 s", "ms", cost.cpuNanos() / 1e6 / nodeSeconds);
		table.row(size, "bytes per idle node and second, 15 to 45 s", "B", (loopbackBytes() - bytes) / nodeSeconds);
	}

	/** Each message comes from another node, which has to open its connections first. */
	private static List<Double> publish(LoopbackCluster cluster, Semaphore received) throws InterruptedException {
		List<GossipNode> nodes = cluster.nodes();
		List<Double> millis = new ArrayList<>();
		for (int i = 0; i < MESSAGES; i++) {
			LoopbackCluster.Stopwatch watch = new LoopbackCluster.Stopwatch();
			topicOf(nodes.get(i % nodes.size())).publish("news");
			boolean hasArrived = received.tryAcquire(nodes.size() - 1, LIMIT.toSeconds(), TimeUnit.SECONDS);
			millis.add(hasArrived ? watch.millis() : LoopbackCluster.NEVER);
			LoopbackCluster.pass(Duration.ofMillis(300));
		}
		return millis;
	}

	private static Topic<String> topicOf(GossipNode node) {
		return node.cluster().topic("news", Codec.string());
	}

	/** On this interface, the first column (received bytes) equals the sent bytes. */
	private static long loopbackBytes() throws IOException {
		return Files.readAllLines(Path.of("/proc/self/net/dev"))
			.stream()
			.map((line) -> line.strip().split("[: ]+"))
			.filter((columns) -> columns[0].equals("lo"))
			.mapToLong((columns) -> Long.parseLong(columns[1]))
			.sum();
	}

}
