package io.gossip.simulator;

import java.time.Duration;

import io.gossip.MemberEvent;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.simulator.internal.SimulatedCluster;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The eight observers of a member spread their pings evenly over a cycle of nine probe
 * intervals. So the first ping that a crashed member does not answer comes after at most
 * 9/8 intervals, and after half of that on average. Two intervals later, the member is
 * accused. With random probes, as in SWIM, the first ping sometimes comes after more than
 * four intervals.
 */
class FirstDetectionTests {

	private static final int NODES = 50;

	private static final int CRASHES = 20;

	private static final double INTERVAL_NANOS = GossipConfig.defaults().get(Settings.PROBE_INTERVAL).toNanos();

	/** Time for all observers to find the turns of their rings: three cycles. */
	private static final Duration SETTLING = Duration.ofSeconds(27);

	@Test
	void aCrashedMemberIsPingedWithinLittleMoreThanAnInterval() {
		Sampled intervals = new Sampled();
		for (int seed = 1; seed <= CRASHES; seed++) {
			double first = crashOnce(seed) - 2;
			assertThat(first).as("intervals until the first ping, seed %d", seed).isBetween(0.0, 1.5);
			intervals.add(first);
		}
		assertThat(intervals.mean()).isBetween(0.35, 0.8);
	}

	/** Returns the number of intervals from a crash to the first accusation. */
	private static double crashOnce(long seed) {
		SimulatedCluster world = SimulatedCluster.builder().nodes(NODES).seed(seed).recordsEvents(false).build();
		long[] accusedNanos = new long[1];
		world.listen((observer, nowNanos, event) -> {
			if (event instanceof MemberEvent.Suspected && accusedNanos[0] == 0) {
				accusedNanos[0] = nowNanos;
			}
		});
		world.startConverged();
		world.run(SETTLING.plusMillis(world.random().nextInt(1000)));
		long crashedNanos = world.now().toNanos();
		world.node(world.random().nextInt(NODES)).vanish();
		assertThat(world.runUntil((all) -> accusedNanos[0] > 0, Duration.ofSeconds(20))).as("accused").isTrue();
		return (accusedNanos[0] - crashedNanos) / INTERVAL_NANOS;
	}

}
