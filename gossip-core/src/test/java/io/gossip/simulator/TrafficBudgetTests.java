package io.gossip.simulator;

import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.NodePhase;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.simulator.cli.Reports;
import io.gossip.simulator.cli.SimulateCommand;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.Cut;
import io.gossip.simulator.internal.world.Node;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The budgets of the traffic classes, and which traffic is delayed first. */
class TrafficBudgetTests {

	private static final int NODES = 30;

	/**
	 * Returns the upper bound of the bytes sent in one second: the rate, the allowed
	 * burst, and the packet that exceeds them.
	 */
	private static int mostInASecond(int bytesPerSecond) {
		return bytesPerSecond + 4096 + 1428;
	}

	/**
	 * All nodes start together and may send little, so the start takes several seconds.
	 */
	@Test
	@Tag("scale")
	void snapshotsDoNotDelayUpdatesWhileTheClusterForms() {
		String json = Reports.simulate("join --nodes 400 --metadata 60 --duration 1s --seed 1"
				+ " --set advanced.dissemination.max-traffic-per-second=1024"
				+ " --set advanced.anti-entropy.max-traffic-per-second=1024");
		assertThat(Reports.figure(json, "joinMillis.max")).isLessThan(6500);
	}

	@Test
	void aNodeAtRestWithAKeySendsAtMost255BytesPerSecond() {
		String json = Reports.simulate("steady --nodes 100 --seed 1 --encrypt size");
		assertThat(Reports.figure(json, "bytesPerNodePerSecond.mean")).isLessThanOrEqualTo(255);
	}

	@Test
	@Tag("slow")
	void aSuspectThatWakesUpHasOnlyASampleOfALargeClusterToAnswer() {
		SimulatedCluster world = SimulateCommand.parse("mission", "--nodes", "1000").world().build();
		world.startConverged();
		world.run(Duration.ofSeconds(3));
		for (int step = 0; step <= 7; step++) {
			Node suspect = world.node(10 + step);
			suspect.pause();
			assertThat(world.runUntil((all) -> all.node(0).stateOf(suspect) == MemberState.SUSPECT,
					Duration.ofSeconds(10)))
				.isTrue();
			world.run(Duration.ofMillis(700 + 50L * step));
			suspect.resume();
			world.run(Duration.ofSeconds(1));
		}
		assertThat(world.statistics().bursts().max()).isLessThan(28_000);
	}

	@Test
	void theRequestsOfAJoinerForSharesDoNotGrowWithItsMetadata() {
		SimulatedCluster world = SimulatedCluster.builder()
			.nodes(300)
			.recordsEvents(false)
			.config(GossipConfig.builder().set(Settings.METADATA, metadata("v".repeat(1000))).build())
			.build();
		world.startConverged();
		// The seed nodes learn from their first snapshots how large the records are.
		for (int i = 0; i < Sweep.Cases.size(4, 20); i++) {
			Node joiner = world.addNode();
			joiner.start();
			assertThat(world.runUntil((all) -> joiner.phase() == NodePhase.JOINED, Duration.ofSeconds(5))).isTrue();
			assertThat(world.statistics().bytesSent(joiner.index(), TrafficClass.BULK)).isLessThan(20_000);
			world.run(Duration.ofSeconds(1));
		}
	}

	@Test
	void updatesBeyondTheBudgetAreDelayedButArrive() {
		int rate = 4096;
		SimulatedCluster world = Worlds.up(NODES,
				GossipConfig.builder().set(AdvancedSettings.MAX_RUMOR_TRAFFIC, rate).build());
		// A node that has just joined has a larger budget.
		world.run(Duration.ofSeconds(30));
		long before = world.statistics().drops(DropReason.RUMOR_BUDGET);
		// Each node forwards 30 updates of 700 bytes to six peers, which exceeds its
		// budget for a second.
		for (Node node : world.nodes()) {
			node.replaceMetadata(metadata("v".repeat(700)));
		}
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofSeconds(1))).isFalse();
		for (int second = 0; second < 20; second++) {
			world.statistics().reset();
			world.run(Duration.ofSeconds(1));
			for (Node node : world.nodes()) {
				assertThat(world.statistics().bytesSent(node.index(), TrafficClass.RUMOR))
					.isLessThanOrEqualTo(mostInASecond(rate));
			}
		}
		assertThat(world.statistics().drops(DropReason.RUMOR_BUDGET)).isGreaterThan(before);
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofSeconds(60))).isTrue();
		assertThat(Worlds.count(world, MemberEvent.Suspected.class)).as("probes are never delayed").isZero();
	}

	@Test
	void antiEntropyStaysWithinItsBudgetAndStillConverges() {
		int rate = 2048;
		SimulatedCluster world = Worlds.up(NODES,
				GossipConfig.builder()
					.set(AdvancedSettings.MAX_SYNC_TRAFFIC, rate)
					.set(Settings.TOLERATED_PAUSE, Duration.ofMinutes(2))
					.build());
		Cut cut = world.partition((node) -> (node.index() < 4) ? 1 : 2);
		for (Node node : world.nodes().subList(4, NODES)) {
			node.replaceMetadata(metadata("v".repeat(500)));
		}
		world.run(Duration.ofSeconds(20));
		cut.heal();
		long before = world.statistics().drops(DropReason.BULK_BUDGET);
		for (int second = 0; second < 30; second++) {
			world.statistics().reset();
			world.run(Duration.ofSeconds(1));
			for (Node node : world.nodes()) {
				assertThat(world.statistics().bytesSent(node.index(), TrafficClass.BULK))
					.isLessThanOrEqualTo(mostInASecond(rate));
			}
		}
		assertThat(world.statistics().drops(DropReason.BULK_BUDGET)).isGreaterThan(before);
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofMinutes(3))).isTrue();
	}

	@Test
	void aNodeThatFloodsUpdatesDoesNotDelayThoseOfOthers() {
		SimulatedCluster world = Worlds.up(NODES);
		Node flooder = world.node(0);
		world.statistics().reset();
		for (int update = 0; update < 1000; update++) {
			flooder.replaceMetadata(metadata(update + "v".repeat(1000)));
			world.run(Duration.ofMillis(10));
			if (update % 100 == 99) {
				Node quiet = world.node(1 + update / 100);
				quiet.replaceMetadata(metadata("mine " + update));
				long version = quiet.engine().self().contentVersion();
				assertThat(world.runUntil((all) -> Worlds.allOthers(all, quiet, (node) -> knows(node, quiet, version)),
						Duration.ofMillis(600)))
					.isTrue();
			}
		}
		double ticks = 10 * world.config().get(AdvancedSettings.GOSSIP_FANOUT) * 5;
		assertThat(world.statistics().messagesSent(7, TrafficClass.RUMOR)).as("a flood is not forwarded at once")
			.isLessThan((long) (3 * ticks));
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofSeconds(5))).isTrue();
	}

	private static boolean knows(Node node, Node subject, long version) {
		return node.view()
			.members()
			.stream()
			.anyMatch((member) -> member.id().equals(subject.id()) && member.contentVersion() >= version);
	}

	@Test
	void aNodeWhoseSendQueueIsFullSendsOnlyProbes() {
		SimulatedCluster world = Worlds.up(NODES);
		Node stuck = world.node(3);
		stuck.tell((engine, nowNanos) -> engine.onWritable(nowNanos, false));
		world.node(4).replaceMetadata(metadata("x"));
		world.run(Duration.ofMillis(300));
		world.statistics().reset();
		for (int i = 5; i < 10; i++) {
			world.node(i).replaceMetadata(metadata("y" + i));
			world.run(Duration.ofSeconds(2));
		}
		assertThat(world.statistics().messagesSent(3, TrafficClass.RUMOR)).isZero();
		assertThat(world.statistics().messagesSent(3, TrafficClass.BULK)).isZero();
		assertThat(world.statistics().messagesSent(3, TrafficClass.PROBE)).isGreaterThan(15);
		assertThat(stuck.stateOf(world.node(9))).isEqualTo(MemberState.ALIVE);
		assertThat(world.isConverged()).as("the cluster agrees although one node sends only probes").isTrue();
		stuck.tell((engine, nowNanos) -> engine.onWritable(nowNanos, true));
		stuck.replaceMetadata(metadata("z"));
		world.run(Duration.ofSeconds(1));
		assertThat(world.statistics().messagesSent(3, TrafficClass.RUMOR)).isPositive();
	}

	private static SortedMap<String, String> metadata(String value) {
		return new TreeMap<>(Map.of("key", value));
	}

}
