package io.gossip.simulator;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import io.gossip.ClusterValueChanged;
import io.gossip.ClusterValues;
import io.gossip.NodePhase;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.Cut;
import io.gossip.simulator.internal.world.Node;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Which write of a cluster value wins, through restarts, partitions and limits. */
class ValueConflictTests {

	private static final Duration RETENTION = Duration.ofMinutes(10);

	private final SimulatedCluster world = SimulatedCluster.builder()
		.nodes(3)
		.seedNodes(1)
		.config(GossipConfig.builder().set(AdvancedSettings.RETENTION, RETENTION).build())
		.build();

	@BeforeEach
	void start() {
		this.world.nodes().forEach(Node::cluster);
		this.world.startAll();
		run(15);
	}

	private void run(double seconds) {
		this.world.run(Duration.ofMillis(Math.round(1000 * seconds)));
	}

	private ClusterValues values(int node) {
		return this.world.node(node).cluster().values();
	}

	private void assertThatAllHave(Map<String, String> expected) {
		assertThat(this.world.nodes()).allSatisfy((node) -> assertThat(values(node.index()).all()).isEqualTo(expected));
	}

	@Test
	void aJoinerCanSetAValueThatWasRemovedBefore() {
		values(0).put("flag", "old");
		values(0).remove("flag");
		run(10);
		Node joiner = this.world.addNode();
		joiner.cluster();
		joiner.start();
		this.world.runUntil((now) -> joiner.phase() == NodePhase.JOINED, Duration.ofMinutes(1));
		values(3).put("flag", "new");
		run(30);
		assertThatAllHave(Map.of("flag", "new"));
	}

	@Test
	void aWriteOnASeedThatHasJustRestartedBeatsOlderOnes() {
		IntStream.range(0, 5).forEach((i) -> values(1).put("flag", "old " + i));
		run(10);
		Cut cut = this.world.isolate(this.world.node(0));
		this.world.node(0).restart();
		this.world.runUntil((now) -> now.node(0).phase() == NodePhase.JOINED, Duration.ofMinutes(1));
		assertThat(values(0).all()).isEmpty();
		values(0).put("flag", "new");
		cut.heal();
		run(60);
		assertThatAllHave(Map.of("flag", "new"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "off", "0 %" })
	void afterAPartitionTheLaterWriteWinsEvenIfItChangedNothingOnItsSide(String last) {
		values(0).put("rollout", "0 %");
		run(5);
		Cut cut = this.world.isolate(this.world.node(2));
		values(2).put("rollout", "50 %");
		values(2).put("rollout", "100 %");
		run(10);
		values(0).put("rollout", last);
		run(30);
		cut.heal();
		run(60);
		assertThatAllHave(Map.of("rollout", last));
		assertThat(values(2).entries().get("rollout").writer()).isEqualTo("node-0");
	}

	@Test
	void aWriteBeatsOneFromAClockThatIsAhead() {
		Instant tomorrow = this.world.node(1).gossipNode().services().now().plus(Duration.ofDays(1));
		this.world.node(1).tell((engine, nowNanos) -> engine.putValue(nowNanos, tomorrow, "flag", "ahead"));
		run(5);
		assertThatAllHave(Map.of("flag", "ahead"));
		values(0).put("flag", "later");
		run(5);
		assertThatAllHave(Map.of("flag", "later"));
	}

	/** In each case, the keys alone exceed the 256 KB that a table can hold. */
	@ParameterizedTest
	@Sweep(sample = "2100, 122", rest = "3400, 100")
	void theOldestTombstonesMakeRoomForNewValues(int count, int keyChars) {
		values(0).put("kept", "1");
		for (int i = 0; i < count; i++) {
			String key = "k".repeat(keyChars) + i;
			values(i % 3).put(key, "1");
			values(i % 3).remove(key);
			run(0.05);
		}
		values(0).put("new", "1");
		run(10);
		assertThatAllHave(Map.of("kept", "1", "new", "1"));
	}

	@Test
	void aNodeThatGetsNoRumorsCatchesUpWhileNewValuesKeepComing() {
		SimulatedCluster silent = SimulatedCluster.builder()
			.nodes(2)
			.config(GossipConfig.builder().set(AdvancedSettings.MAX_SENDS, 0).build())
			.build();
		ClusterValues writer = silent.node(0).cluster().values();
		ClusterValues reader = silent.node(1).cluster().values();
		silent.startAll();
		silent.run(Duration.ofSeconds(15));
		for (int i = 0; i < 200; i++) {
			writer.put("key-" + i, "v");
			silent.run(Duration.ofMillis(100));
		}
		assertThat(reader.all()).containsKey("key-100");
	}

	@Test
	void aNodeThatWasAwayForLongerThanTheRetentionBringsNoRemovedValueBack() {
		values(0).put("kept", "1");
		values(0).put("removed", "1");
		run(5);
		List<ClusterValueChanged> changes = new ArrayList<>();
		Cut cut = this.world.isolate(this.world.node(2));
		values(0).remove("removed");
		run(2 * RETENTION.toSeconds());
		values(0).subscribe(changes::add);
		values(1).subscribe(changes::add);
		cut.heal();
		run(120);
		assertThatAllHave(Map.of("kept", "1"));
		assertThat(changes).isEmpty();
	}

	@Test
	void twoNodesThatWereAwayWithDifferentVersionsBringNoRemovedValueBack() {
		values(0).put("removed", "1");
		run(5);
		Cut first = this.world.isolate(this.world.node(2));
		values(0).put("removed", "2");
		run(5);
		Cut second = this.world.isolate(this.world.node(1));
		values(0).remove("removed");
		run(2 * RETENTION.toSeconds());
		first.heal();
		run(30);
		second.heal();
		run(120);
		assertThatAllHave(Map.of());
	}

	@Test
	void twoNodesThatWereAwayTogetherBringNoRemovedValueBack() {
		values(0).put("removed", "1");
		run(5);
		Cut cut = this.world.isolate(this.world.node(0));
		values(0).remove("removed");
		run(2 * RETENTION.toSeconds());
		cut.heal();
		run(120);
		assertThatAllHave(Map.of());
	}

	@Test
	void aValueThatOnlyOneSideHasSurvivesALongCutInWhichTheOtherRemovesSomethingElse() {
		values(2).put("kept", "1");
		run(5);
		Cut cut = this.world.isolate(this.world.node(2));
		this.world.nodes().subList(0, 2).forEach(Node::crash);
		this.world.nodes().subList(0, 2).forEach(Node::start);
		run(60);
		assertThat(values(0).get("kept")).isEmpty();
		values(0).remove("removed");
		run(2 * RETENTION.toSeconds());
		cut.heal();
		run(120);
		assertThatAllHave(Map.of("kept", "1"));
	}

}
