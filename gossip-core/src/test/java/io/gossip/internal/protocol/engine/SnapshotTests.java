package io.gossip.internal.protocol.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;

import io.gossip.NodePhase;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.protocol.wire.PacketEncoder;
import io.gossip.internal.protocol.wire.SnapshotShare;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The answers to a join request: a snapshot, a comparison or a referral to other members.
 */
class SnapshotTests {

	private final EngineHarness harness = new EngineHarness(91);

	@Test
	void aBusySeedSendsAJoinerItsOwnRecordOnlyIfItHasRestarted() {
		Node seed = seedThatIsSoonBusy();
		TestPeer known = this.harness.peer("known");
		known.introduce(seed);
		List<TestPeer> joiners = new ArrayList<>();
		for (int i = 0; i < 3; i++) {
			joiners.add(this.harness.peer((i < 2) ? "fresh" + i : "known"));
		}
		for (TestPeer joiner : joiners) {
			joiner.tellByConnection(seed, joining(joiner, SnapshotShare.ANY));
		}
		this.harness.run(20 * EngineHarness.MILLI);
		assertThat(joiners.get(1).inbox).filteredOn((packet) -> packet.tells("busy"))
			.isNotEmpty()
			.noneMatch((packet) -> packet.tells("record " + joiners.get(1).id.value()));
		assertThat(joiners.get(2).inbox).filteredOn((packet) -> packet.tells("busy"))
			.isNotEmpty()
			.allMatch((packet) -> packet.tells("record " + joiners.get(2).id.value()));
	}

	@Test
	void aJoinerWithTheSameViewHashGetsOnlyItsOwnRecord() {
		List<Node> nodes = this.harness.cluster(20, (config) -> config);
		TestPeer joiner = this.harness.peer("joiner");
		joiner.introduce(nodes.get(0));
		assertThat(this.harness.runUntil(() -> EngineHarness.agree(nodes, 21), 10 * EngineHarness.SECOND)).isTrue();
		joiner.inbox.clear();
		joiner.tellByConnection(nodes.get(0), (packet) -> {
			packet.viewHash(nodes.get(0).engine.viewHash());
			packet.join(5, false, 21, SnapshotShare.ANY);
			joiner.record(packet);
		});
		this.harness.run(100 * EngineHarness.MILLI);
		assertThat(joiner.inbox).filteredOn((packet) -> packet.tells("snapshot 5 true"))
			.singleElement()
			.satisfies(
					(packet) -> assertThat(packet.lines()).filteredOn((line) -> line.startsWith("record")).hasSize(1));
	}

	@ParameterizedTest
	@CsvSource({ "false, 199, true", "true, 197, true", "true, 198, false" })
	void aReferredJoinerGetsASyncInsteadOfASnapshotIfItLacksFewMembers(boolean isReferred, int members,
			boolean isToldAll) {
		Node node = this.harness.node("node");
		node.join();
		List<TestPeer> peers = new ArrayList<>();
		for (int i = 0; i < 200; i++) {
			TestPeer peer = this.harness.peer("p" + i);
			peers.add(peer);
			peer.tell(node, (packet) -> peer.record(packet, 60_000));
		}
		// Wait until the burst of the anti-entropy budget is available again.
		this.harness.run(EngineHarness.SECOND);
		TestPeer asker = peers.get(0);
		asker.inbox.clear();
		asker.tellByConnection(node, (packet) -> {
			packet.viewHash(1);
			packet.join(5, isReferred, members, SnapshotShare.ANY);
			asker.record(packet);
		});
		this.harness.run(300 * EngineHarness.MILLI);
		assertThat(asker.inbox.stream().anyMatch((packet) -> packet.tells("busy"))).isEqualTo(!isToldAll);
		assertThat(asker.inbox.stream().anyMatch((packet) -> packet.tells("digest"))).isEqualTo(!isToldAll);
		assertThat(asker.inbox.stream()
			.filter((packet) -> packet.tells("snapshot"))
			.flatMap((packet) -> packet.lines().stream())
			.filter((line) -> line.startsWith("record"))).hasSize(isToldAll ? 201 : 0);
	}

	@Test
	void aReferredJoinerThatKnowsAsManyMembersGetsADigestInSmallClustersToo() {
		Node node = seedThatKnows(5, (i) -> 1, (config) -> config);
		this.harness.run(EngineHarness.SECOND);
		TestPeer asker = this.harness.peer("asker");
		asker.introduce(node);
		for (boolean isReferred : new boolean[] { false, true }) {
			asker.hear();
			asker.tellByConnection(node, (packet) -> {
				packet.viewHash(1);
				packet.join(5, isReferred, 7, SnapshotShare.ANY);
				asker.record(packet);
			});
			this.harness.run(300 * EngineHarness.MILLI);
			List<String> heard = asker.hear();
			assertThat(heard.stream().anyMatch((line) -> line.startsWith("digest"))).isEqualTo(isReferred);
			assertThat(heard.stream().anyMatch((line) -> line.startsWith("snapshot"))).isEqualTo(!isReferred);
		}
	}

	@Test
	void aSnapshotIsCompleteEvenIfAFrameHoldsOnlyFewRecords() {
		Node seed = seedThatKnows(12, (i) -> 4000, SnapshotTests::withSmallFrames);
		TestPeer joiner = this.harness.peer("joiner");
		joiner.metadata.put("k", "v".repeat(4000));
		joiner.tellByConnection(seed, joining(joiner, SnapshotShare.WHOLE));
		this.harness.run(2 * EngineHarness.SECOND);
		List<String> told = joiner.inbox.stream()
			.filter((packet) -> packet.tells("snapshot"))
			.flatMap((packet) -> packet.lines().stream())
			.filter((line) -> line.startsWith("record"))
			.toList();
		assertThat(told).as("each record once").hasSize(14).doesNotHaveDuplicates();
	}

	@Test
	void theFramesOfALargeSnapshotKeepTheSizeLimit() {
		Node seed = seedThatKnows(500, (i) -> (i % 50 == 0) ? 4000 : 60, SnapshotTests::withSmallFrames);
		Node joiner = this.harness.node("joiner");
		joiner.join(seed);
		assertThat(this.harness.runUntil(() -> joiner.engine.view().size() == 502, 2 * EngineHarness.SECOND)).isTrue();
		assertThat(joiner.engine.phase()).isEqualTo(NodePhase.JOINED);
		assertThat(seed.sent()).filteredOn((packet) -> packet.isFrame())
			.hasSizeGreaterThan(4)
			.allMatch((packet) -> packet.bytes().length <= 24 * 1024);
		assertThat(this.harness.runUntil(() -> joiner.engine.viewHash() == seed.engine.viewHash(),
				2 * EngineHarness.SECOND))
			.isTrue();
	}

	@ParameterizedTest
	@CsvSource({ "12, 2000, false", "100, 200, false", "60, 1000, true", "300, 120, true", "200, 4000, true" })
	void evenAFreshSeedSplitsATableAbove32KilobytesUnlessItIsAskedForAll(int members, int metadataBytes,
			boolean isSplit) {
		Node seed = seedAtRest(members, metadataBytes);
		TestPeer joiner = ask(seed, "joiner", SnapshotShare.ANY);
		this.harness.run(2 * EngineHarness.SECOND);
		TestPeer ofAll = ask(seed, "of-all", SnapshotShare.WHOLE);
		this.harness.run(2 * EngineHarness.SECOND);
		assertThat(List.of(joiner, ofAll)).allMatch(SnapshotTests::isServed);
		assertThat(snapshotBytes(ofAll)).isGreaterThan(members * metadataBytes);
		assertThat(snapshotBytes(joiner) < snapshotBytes(ofAll) / 2).isEqualTo(isSplit);
	}

	@ParameterizedTest
	@CsvSource({ "60, 1000, false", "2500, 350, true", "1000, 1500, true" })
	void aSeedPacesTheFirstShareOnlyInALargeCluster(int members, int metadataBytes, boolean isPaced) {
		TestPeer first = ask(seedAtRest(members, metadataBytes), "first", SnapshotShare.ANY);
		this.harness.run(20 * EngineHarness.MILLI);
		assertThat(isServed(first)).isEqualTo(!isPaced);
		this.harness.run(1500 * EngineHarness.MILLI);
		assertThat(isServed(first)).isTrue();
	}

	/** The helper has yet to spread all the records, which uses up its budget. */
	@ParameterizedTest
	@CsvSource({ "2500, 350, true", "1030, 900, true", "1000, 900, false" })
	void aShareDisplacesUpdatesForAWhileFrom1024MembersOn(int members, int metadataBytes, boolean displaces) {
		Node helper = seedAtRest(members, metadataBytes);
		this.harness.run(EngineHarness.SECOND);
		int before = bytesOfUpdatesInASecond(helper);
		this.harness.peer("joiner")
			.tellByConnection(helper,
					(packet) -> packet.join(5, true, 1, new SnapshotShare(0, SnapshotShare.MAX_COUNT)));
		assertThat(bytesOfUpdatesInASecond(helper) < 0.7 * before).isEqualTo(displaces);
		this.harness.run(EngineHarness.SECOND);
		assertThat(bytesOfUpdatesInASecond(helper)).isGreaterThan(7 * before / 10);
	}

	private int bytesOfUpdatesInASecond(Node node) {
		this.harness.sent.clear();
		this.harness.run(EngineHarness.SECOND);
		return node.sent()
			.stream()
			.filter((packet) -> packet.trafficClass() == TrafficClass.RUMOR)
			.mapToInt((packet) -> packet.bytes().length)
			.sum();
	}

	@Test
	void aSeedSendsFurtherSharesUnpacedAtTheRateOfOneTablePerSecond() {
		Node seed = seedAtRest(500, 4000);
		long startNanos = this.harness.now;
		for (int i = 0; i < 16; i++) {
			TestPeer joiner = ask(seed, "joiner" + i, new SnapshotShare(i, 16));
			assertThat(this.harness.runUntil(() -> isServed(joiner), EngineHarness.SECOND)).isTrue();
		}
		assertThat(this.harness.now - startNanos).isBetween(EngineHarness.SECOND / 2, EngineHarness.SECOND);
	}

	@ParameterizedTest
	@CsvSource({ "false, false", "true, false", "false, true" })
	void aNodeThatIsStillJoiningRefusesEveryShareAndNamesNobody(boolean isReferred, boolean hasSameView) {
		Node joining = this.harness.node("joining");
		joining.join(List.of(this.harness.nextAddress()));
		this.harness.peer("member").introduce(joining);
		TestPeer asker = this.harness.peer("asker");
		asker.tellByConnection(joining, (packet) -> {
			packet.viewHash(hasSameView ? joining.engine.viewHash() : 1);
			packet.join(5, isReferred, 1, new SnapshotShare(1, 4));
		});
		assertThat(asker.hear()).contains("busy 5").noneMatch((line) -> line.matches("(snapshot|record) .*"));
	}

	/** Returns a seed node that has served nobody, in a cluster that formed long ago. */
	private Node seedAtRest(int members, int metadataBytes) {
		Node seed = this.harness.node("seed", (config) -> config.set(Settings.PROBE_INTERVAL, Duration.ofSeconds(30)));
		seed.join();
		for (int i = 0; i < members; i++) {
			TestPeer peer = this.harness.peer("p" + i);
			peer.metadata.put("k", "v".repeat(metadataBytes));
			peer.tellByConnection(seed, (packet) -> peer.record(packet, 60_000));
		}
		return seed;
	}

	private TestPeer ask(Node seed, String name, SnapshotShare share) {
		TestPeer joiner = this.harness.peer(name);
		joiner.tellByConnection(seed, joining(joiner, share));
		return joiner;
	}

	private static boolean isServed(TestPeer joiner) {
		return joiner.inbox.stream().anyMatch((packet) -> packet.tells("snapshot 5 true"));
	}

	private static int snapshotBytes(TestPeer joiner) {
		return joiner.inbox.stream()
			.filter((packet) -> packet.tells("snapshot"))
			.mapToInt((packet) -> packet.bytes().length)
			.sum();
	}

	private Node seedThatIsSoonBusy() {
		return seedThatKnows(700, (i) -> 200, (config) -> config.set(AdvancedSettings.MAX_SNAPSHOT_TRAFFIC, 64 * 1024));
	}

	private Node seedThatKnows(int members, IntUnaryOperator metadataBytes,
			UnaryOperator<GossipConfig.Builder> settings) {
		Node seed = this.harness.node("seed", settings);
		seed.join();
		for (int i = 0; i < members; i++) {
			TestPeer peer = this.harness.peer("p" + i);
			peer.metadata.put("k", "v".repeat(metadataBytes.applyAsInt(i)));
			peer.introduce(seed);
		}
		return seed;
	}

	private static GossipConfig.Builder withSmallFrames(GossipConfig.Builder config) {
		return config.set(AdvancedSettings.MAX_FRAME_SIZE, 24 * 1024);
	}

	private static Consumer<PacketEncoder> joining(TestPeer joiner, SnapshotShare share) {
		return (packet) -> {
			packet.join(5, false, 1, share);
			joiner.record(packet);
		};
	}

}
