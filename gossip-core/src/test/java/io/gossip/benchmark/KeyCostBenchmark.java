package io.gossip.benchmark;

import java.time.Duration;
import java.util.Base64;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;

import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;

/**
 * Compares a cluster at rest with a key and without one, in one JVM on real sockets. Both
 * are measured in turns, so that the load of the machine concerns both.
 */
final class KeyCostBenchmark {

	private static final int TURNS = 3;

	private static final Duration LIMIT = Duration.ofSeconds(60);

	private static final Duration SETTLE = Duration.ofSeconds(15);

	private static final Duration REST = Duration.ofSeconds(20);

	private KeyCostBenchmark() {
	}

	/**
	 * Runs the benchmark.
	 * @param size the number of nodes in each cluster
	 * @return the number of figures above their limit
	 */
	static int run(int size) {
		byte[] secret = new byte[32];
		new SplittableRandom(1).nextBytes(secret);
		String key = Base64.getEncoder().encodeToString(secret);
		Cost open = new Cost(0, 0, 0);
		Cost encrypted = new Cost(0, 0, 0);
		// The first turn only compiles the code.
		for (int turn = 0; turn <= TURNS; turn++) {
			Cost one = atRest(size, UnaryOperator.identity());
			Cost other = atRest(size, (config) -> config.set(Settings.KEY, key));
			if (turn > 0) {
				open = open.plus(one);
				encrypted = encrypted.plus(other);
			}
		}
		GateTable table = new GateTable();
		table.head();
		table.row(size, "without a key: bytes sent per node and second", "B", open.bytes / TURNS, null);
		table.row(size, "with a key: more bytes", "B", (encrypted.bytes - open.bytes) / TURNS, 95.0);
		table.row(size, "without a key: CPU per node and second", "ms", open.cpuMillis / TURNS, null);
		table.row(size, "with a key: more CPU", "%", 100 * (encrypted.cpuMillis / open.cpuMillis - 1), 15.0);
		table.row(size, "with a key: more allocation per node and second", "KiB",
				(encrypted.allocatedKib - open.allocatedKib) / TURNS, null);
		return table.misses();
	}

	private static Cost atRest(int size, UnaryOperator<GossipConfig.Builder> change) {
		try (LoopbackCluster cluster = new LoopbackCluster("n", change)) {
			cluster.start(size);
			if (LoopbackCluster.until(() -> cluster.agree(size), LIMIT) == LoopbackCluster.NEVER) {
				throw new IllegalStateException("the nodes do not agree after " + LIMIT);
			}
			LoopbackCluster.pass(SETTLE);
			long bytes = cluster.traffic().bytesSent();
			ProcessCost before = ProcessCost.now();
			LoopbackCluster.pass(REST);
			ProcessCost cost = ProcessCost.now().minus(before);
			double nodeSeconds = size * cost.seconds();
			return new Cost((cluster.traffic().bytesSent() - bytes) / nodeSeconds, cost.cpuNanos() / 1e6 / nodeSeconds,
					cost.allocatedBytes() / 1024.0 / nodeSeconds);
		}
	}

	/** What a node costs in a second. */
	private record Cost(double bytes, double cpuMillis, double allocatedKib) {

		Cost plus(Cost other) {
			return new Cost(this.bytes + other.bytes, this.cpuMillis + other.cpuMillis,
					this.allocatedKib + other.allocatedKib);
		}

	}

}
