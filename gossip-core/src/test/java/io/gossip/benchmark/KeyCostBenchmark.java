package io.gossip.benchmark;

import java.time.Duration;
import java.util.Base64;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;

import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Compares a cluster at rest with a key and without one, in one JVM on real sockets. Both
 * are measured in turns, so that other load on the machine affects both alike.
 */
@Tag("benchmark")
class KeyCostBenchmark {

	private static final int NODES = Integer.getInteger("benchmark.nodes", 64);

	private static final int TURNS = Integer.getInteger("benchmark.repetitions", 1);

	private static final Duration LIMIT = Duration.ofSeconds(60);

	private static final Duration SETTLE = Duration.ofSeconds(15);

	private static final Duration REST = Duration.ofSeconds(20);

	@Test
	void costOfAKeyAtRest() {
		byte[] secret = new byte[32];
		new SplittableRandom(1).nextBytes(secret);
		String key = Base64.getEncoder().encodeToString(secret);
		Cost open = new Cost(0, 0, 0);
		Cost encrypted = new Cost(0, 0, 0);
		// The first turn only compiles the code.
		for (int turn = 0; turn <= TURNS; turn++) {
			Cost one = atRest(UnaryOperator.identity());
			Cost other = atRest((config) -> config.set(Settings.KEY, key));
			if (turn > 0) {
				open = open.plus(one);
				encrypted = encrypted.plus(other);
			}
		}
		FigureTable table = new FigureTable();
		table.row(NODES, "without a key: bytes sent per node and second", "B", open.bytes / TURNS);
		table.row(NODES, "with a key: more bytes", "B", (encrypted.bytes - open.bytes) / TURNS);
		table.row(NODES, "without a key: CPU per node and second", "ms", open.cpuMillis / TURNS);
		table.row(NODES, "with a key: more CPU", "%", 100 * (encrypted.cpuMillis / open.cpuMillis - 1));
		table.row(NODES, "with a key: more allocation per node and second", "KiB",
				(encrypted.allocatedKib - open.allocatedKib) / TURNS);
	}

	private static Cost atRest(UnaryOperator<GossipConfig.Builder> change) {
		try (LoopbackCluster cluster = new LoopbackCluster("n", change)) {
			cluster.start(NODES);
			if (LoopbackCluster.until(() -> cluster.agree(NODES), LIMIT) == LoopbackCluster.NEVER) {
				throw new IllegalStateException("the nodes do not agree after " + LIMIT);
			}
			LoopbackCluster.pass(SETTLE);
			long bytes = cluster.traffic().bytesSent();
			ProcessCost before = ProcessCost.now();
			LoopbackCluster.pass(REST);
			ProcessCost cost = ProcessCost.now().minus(before);
			double nodeSeconds = NODES * cost.seconds();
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
