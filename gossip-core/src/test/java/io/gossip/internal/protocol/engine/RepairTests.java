package io.gossip.internal.protocol.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.function.UnaryOperator;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.NodeId;
import io.gossip.Zone;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.AntiEntropyMode;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.protocol.antientropy.DigestTree;
import io.gossip.internal.protocol.membership.ViewHash;
import io.gossip.internal.protocol.wire.MemberRecord;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

class RepairTests {

	private final EngineHarness harness = new EngineHarness(121);

	@Test
	void aDigestFromAnUnknownSenderIsNotAnswered() {
		Node node = this.harness.node("node", RepairTests::noProbes);
		node.join();
		TestPeer stranger = this.harness.peer("stranger");
		stranger.tell(node, (packet) -> {
			packet.digest(0, 0);
			for (int child = 0; child < 16; child++) {
				packet.hash(child);
			}
		});
		assertThat(stranger.hear()).isNotEmpty().noneMatch((line) -> line.startsWith("digest"));
	}

	@Test
	void anUnknownSenderGetsOnlyTheRecordOfTheNodeThatItAsks() {
		Node node = this.harness.node("node", RepairTests::noProbes);
		node.join();
		TestPeer member = this.harness.peer("member");
		member.introduce(node);
		TestPeer stranger = this.harness.peer("stranger");
		stranger.tell(node, (packet) -> {
			packet.recordRequest(member.id.value());
			packet.recordRequest(node.id().value());
		});
		assertThat(stranger.hear("record")).singleElement()
			.satisfies((line) -> assertThat(line).startsWith("record " + node.id().value()));
		assertThat(node.drops(DropReason.UNKNOWN_MEMBER)).isEqualTo(1);
	}

	@Test
	void aMemberBeyondWhatADatagramCanListIsFoundByLaterComparisons() {
		Node one = this.harness.node("one", (config) -> noProbes(config).set(AdvancedSettings.MAX_DATAGRAM_SIZE, 576));
		Node two = this.harness.node("two", (config) -> noProbes(config).set(AdvancedSettings.MAX_DATAGRAM_SIZE, 576)
			.set(AdvancedSettings.DIVERGENCE_DELAY, Duration.ofHours(1)));
		one.join();
		two.join();
		TestPeer source = this.harness.peer("source");
		// All members are in one leaf. Node one does not know the last of them.
		for (int i = 0; i < 200; i++) {
			Member member = new MemberRecord(new NodeId(0x7700000000000001L + i), 1, "member" + i,
					Address.ofIpv4(0x0B000000 + i, 7946), Zone.NONE, Collections.emptySortedMap(), 1, 1, 1);
			for (Node node : (i == 199) ? List.of(two) : List.of(one, two)) {
				source.tell(node, (packet) -> {
					packet.markSecondHand();
					packet.record(member, MemberState.ALIVE, 1, 0, 0);
				});
			}
		}
		introduce(one, two);
		introduce(two, one);
		this.harness.delivers = (packet) -> packet.to().equals(one.address) || packet.to().equals(two.address);
		this.harness.now += EngineHarness.MILLI;
		for (int i = 0; i < 100 && one.engine.viewHash() != two.engine.viewHash(); i++) {
			hash(two, one);
			this.harness.run(EngineHarness.SECOND / 2);
		}
		assertThat(one.engine.viewHash()).isEqualTo(two.engine.viewHash());
	}

	@Test
	void oneRecordThatDiffersAmongTenThousandIsRepairedWithFewBytes() {
		Node one = this.harness.node("one", RepairTests::noProbes);
		Node two = this.harness.node("two",
				(config) -> noProbes(config).set(AdvancedSettings.DIVERGENCE_DELAY, Duration.ofHours(1)));
		one.join();
		two.join();
		TestPeer source = this.harness.peer("source");
		for (int i = 0; i < 10_000; i++) {
			Member member = member(i, 1);
			for (Node node : List.of(one, two)) {
				boolean differs = i == 1234 && node == two;
				source.tell(node, (packet) -> {
					packet.markSecondHand();
					packet.record(differs ? member(1234, 2) : member, MemberState.ALIVE, 1, 0, 0);
				});
			}
		}
		introduce(one, two);
		introduce(two, one);
		assertThat(one.engine.view().size()).isEqualTo(10_002);
		assertThat(one.engine.viewHash()).isNotEqualTo(two.engine.viewHash());
		this.harness.delivers = (packet) -> packet.to().equals(one.address) || packet.to().equals(two.address);
		int before = this.harness.sent.size();
		this.harness.now += EngineHarness.MILLI;
		// Hashes that differ for a while make node one start a comparison. Node two only
		// answers.
		for (int i = 0; i < 30 && one.engine.viewHash() != two.engine.viewHash(); i++) {
			hash(two, one);
			this.harness.run(EngineHarness.SECOND / 2);
		}
		assertThat(one.engine.viewHash()).isEqualTo(two.engine.viewHash());
		assertThat(one.memberOf(new NodeId(id(1234))).contentVersion()).isEqualTo(2);
		int bytes = this.harness.sent.subList(before, this.harness.sent.size())
			.stream()
			.filter((packet) -> packet.trafficClass() == TrafficClass.BULK)
			.filter((packet) -> packet.to().equals(one.address) || packet.to().equals(two.address))
			.mapToInt((packet) -> 28 + packet.bytes().length)
			.sum();
		assertThat(bytes).as("bytes with the headers of IP and UDP").isBetween(100, 1500);
	}

	/**
	 * The member leaves at the incarnation that the other node knows, or at a later one.
	 * Its record fits a datagram or not.
	 */
	@ParameterizedTest
	@CsvSource({ "PUSH_PULL, 1, 1", "PUSH_PULL, 3, 1", "PULL, 1, 1", "PULL, 3, 1", "PUSH, 1, 1", "PUSH, 3, 1",
			"PUSH_PULL, 3, 3000", "PULL, 3, 3000", "PUSH, 3, 3000" })
	void aNodeThatMissedADepartureLearnsOfItInEveryMode(AntiEntropyMode mode, int incarnation, int metadataBytes) {
		Node one = this.harness.node("one", (config) -> noRumors(config).set(AdvancedSettings.ANTI_ENTROPY_MODE, mode)
			.set(AdvancedSettings.DIVERGENCE_DELAY, Duration.ofHours(1)));
		Node two = this.harness.node("two",
				(config) -> noRumors(config).set(AdvancedSettings.ANTI_ENTROPY_INTERVAL, Duration.ZERO)
					.set(AdvancedSettings.DIVERGENCE_DELAY, Duration.ofHours(1)));
		acquaint(one, two);
		TestPeer reporter = this.harness.peer("reporter");
		TestPeer gone = this.harness.peer("gone");
		gone.metadata.put("k", "v".repeat(metadataBytes));
		for (Node node : List.of(one, two)) {
			reporter.introduce(node);
			gone.introduce(node);
		}
		reporter.claim(two, gone, MemberState.LEFT, incarnation, 0);
		assertThat(one.stateOf(gone.id)).isEqualTo(MemberState.ALIVE);
		this.harness.run(30 * EngineHarness.SECOND);
		assertThat(one.stateOf(gone.id)).isEqualTo(MemberState.LEFT);
		assertThat(one.engine.viewHash()).isEqualTo(two.engine.viewHash());
	}

	/**
	 * The delay gives rumors time to arrive: a hash may differ only because one of the
	 * nodes has not got a rumor yet. If a comparison does not help, the next one follows
	 * half a second later.
	 */
	@ParameterizedTest
	@CsvSource({ "8, 2000", "0, 500" })
	void hashesThatDifferStartAComparisonAfterTheDelayOrAQuarterOfItWithoutRumors(int maxSends, int expectedMillis) {
		Node node = this.harness.node("node",
				(config) -> noProbes(config).set(AdvancedSettings.MAX_SENDS, maxSends)
					.set(AdvancedSettings.ANTI_ENTROPY_INTERVAL, Duration.ZERO)
					.set(AdvancedSettings.DIVERGENCE_DELAY, Duration.ofSeconds(2)));
		node.join();
		TestPeer peer = this.harness.peer("peer");
		peer.introduce(node);
		// Wait until the node no longer counts as new, because new nodes use a shorter
		// delay.
		this.harness.run(30 * EngineHarness.SECOND);
		tellHash(peer, node, node.engine.viewHash());
		peer.hear();
		long firstNanos = this.harness.now;
		List<Long> digestsAfterMillis = new ArrayList<>();
		for (int i = 0; i < 60 && digestsAfterMillis.size() < 2; i++) {
			tellHash(peer, node, 12345);
			if (!peer.hear("digest").isEmpty()) {
				digestsAfterMillis.add((this.harness.now - firstNanos) / EngineHarness.MILLI);
			}
			this.harness.run(100 * EngineHarness.MILLI);
		}
		assertThat(digestsAfterMillis).hasSize(2);
		assertThat(digestsAfterMillis.get(0)).isBetween(expectedMillis - 100L, expectedMillis + 100L);
		assertThat(digestsAfterMillis.get(1)).isBetween(expectedMillis + 300L, expectedMillis + 700L);
	}

	/**
	 * However much differs, every comparison repairs some records within the default byte
	 * budget. No comparison spends the whole budget on finding the differences.
	 */
	@ParameterizedTest
	@Sweep(sample = "true, 0, 1400", rest = { "false, 0, 1400", "true, 5000, 1400", "false, 18000, 8192" })
	void aThousandRecordsThatDifferAreRepairedWithinAMinuteAndAHalf(boolean doBothBegin, int same, int datagramBytes) {
		UnaryOperator<GossipConfig.Builder> settings = (config) -> noRumors(config)
			.set(AdvancedSettings.MAX_DATAGRAM_SIZE, datagramBytes)
			.set(AdvancedSettings.ANTI_ENTROPY_INTERVAL, Duration.ZERO);
		Node one = this.harness.node("one", settings);
		Node two = this.harness.node("two",
				(config) -> settings.apply(config)
					.set(AdvancedSettings.ANTI_ENTROPY_INTERVAL, Duration.ZERO)
					.set(AdvancedSettings.DIVERGENCE_DELAY, doBothBegin ? Duration.ofSeconds(2) : Duration.ofHours(1)));
		acquaint(one, two);
		TestPeer source = this.harness.peer("source");
		this.harness.delivers = (packet) -> false;
		for (int i = 0; i < 1000 + same; i++) {
			boolean differs = i < 1000;
			for (Node node : List.of(one, two)) {
				Member member = member(i, (node == two && differs) ? 2 : 1);
				source.tell(node, (packet) -> {
					packet.markSecondHand();
					packet.record(member, MemberState.ALIVE, 1, 0, 0);
				});
			}
		}
		this.harness.run(60 * EngineHarness.SECOND);
		this.harness.delivers = (packet) -> packet.trafficClass() == TrafficClass.BULK
				&& (packet.to().equals(one.address) || packet.to().equals(two.address));
		int before = this.harness.sent.size();
		for (int i = 0; i < 180 && one.engine.viewHash() != two.engine.viewHash(); i++) {
			hash(two, one);
			hash(one, two);
			this.harness.run(EngineHarness.SECOND / 2);
		}
		assertThat(one.engine.viewHash()).isEqualTo(two.engine.viewHash());
		int bytes = this.harness.sent.subList(before, this.harness.sent.size())
			.stream()
			.filter(this.harness.delivers)
			.mapToInt((packet) -> 28 + packet.bytes().length)
			.sum();
		assertThat(bytes).as("bytes for 100 KB of records").isLessThan(400_000);
	}

	/**
	 * While a zone is unreachable, nodes may disagree about many of its members. Their
	 * tombstones must not fill the answers.
	 */
	@Test
	void tombstonesTakeAtMostHalfOfAnAnswer() {
		Node node = this.harness.node("node", RepairTests::noProbes);
		node.join();
		TestPeer peer = this.harness.peer("peer");
		peer.introduce(node);
		List<Long> gone = new ArrayList<>();
		for (int i = 0; i < 3000; i++) {
			boolean isLive = i % 100 == 0;
			if (DigestTree.leafOf(id(i)) / 16 == 3) {
				Member member = member(i, 1);
				peer.tell(node, (packet) -> {
					packet.markSecondHand();
					packet.record(member, isLive ? MemberState.ALIVE : MemberState.LEFT, 1, 0, 0);
				});
				if (!isLive) {
					gone.add(id(i));
				}
			}
		}
		this.harness.run(EngineHarness.SECOND);
		peer.hear();
		assertThat(gone).hasSizeGreaterThan(100);
		int before = node.sent().size();
		peer.tell(node, (packet) -> {
			packet.leaves(3, 0xFFFF, true, gone.size());
			gone.forEach((id) -> packet.hash(ViewHash.ofRecord((MemberRecord) node.memberOf(new NodeId(id)), 1, 0)));
		});
		assertThat(node.sent()).hasSize(before + 1);
		List<String> answer = peer.hear();
		assertThat(answer).filteredOn((line) -> line.startsWith("liveness")).hasSizeBetween(15, 25);
		assertThat(answer).anyMatch((line) -> line.startsWith("record ") || line.startsWith("versions "));
	}

	@ParameterizedTest
	@EnumSource(AntiEntropyMode.class)
	void aComparisonPushesOrPullsAsTheModeSays(AntiEntropyMode mode) {
		Node one = this.harness.node("one", (config) -> noRumors(config).set(AdvancedSettings.ANTI_ENTROPY_MODE, mode)
			.set(AdvancedSettings.DIVERGENCE_DELAY, Duration.ofHours(1)));
		Node two = this.harness.node("two",
				(config) -> noRumors(config).set(AdvancedSettings.ANTI_ENTROPY_INTERVAL, Duration.ZERO)
					.set(AdvancedSettings.DIVERGENCE_DELAY, Duration.ofHours(1)));
		acquaint(one, two);
		TestPeer ofOne = this.harness.peer("of-one");
		TestPeer ofTwo = this.harness.peer("of-two");
		ofOne.introduce(one);
		ofTwo.introduce(two);
		this.harness.run(30 * EngineHarness.SECOND);
		assertThat(two.engine.view().find(ofOne.id).isPresent()).as("pushed").isEqualTo(mode != AntiEntropyMode.PULL);
		assertThat(one.engine.view().find(ofTwo.id).isPresent()).as("pulled").isEqualTo(mode != AntiEntropyMode.PUSH);
		assertThat(one.engine.rumorsQueued() + two.engine.rumorsQueued()).isZero();
	}

	private static long id(int number) {
		return 0x9E3779B97F4A7C15L * (number + 1);
	}

	private static Member member(int number, int contentVersion) {
		return new MemberRecord(new NodeId(id(number)), 1, "member" + number, Address.ofIpv4(0x0B000000 + number, 7946),
				Zone.NONE, Collections.emptySortedMap(), contentVersion, 1, 1);
	}

	/** Returns a node that has just joined another one. */
	private Node newNode() {
		return this.harness
			.cluster(2, (config) -> noProbes(config).set(AdvancedSettings.ANTI_ENTROPY_INTERVAL, Duration.ofHours(1)))
			.get(1);
	}

	/** Starts two nodes that know each other. */
	private void acquaint(Node one, Node two) {
		one.join();
		two.join();
		introduce(one, two);
		introduce(two, one);
	}

	/** Sends the record of a node to another node. */
	private void introduce(Node node, Node to) {
		TestPeer voice = new TestPeer(this.harness, node.engine.self().name(), node.address,
				node.engine.self().startId());
		voice.tell(to, (packet) -> packet.record(node.engine.self(), MemberState.ALIVE, 1, 0, 0));
	}

	/** Sends the view hash of a node to another node. */
	private void hash(Node node, Node to) {
		TestPeer voice = new TestPeer(this.harness, node.engine.self().name(), node.address,
				node.engine.self().startId());
		tellHash(voice, to, node.engine.viewHash());
	}

	private static void tellHash(TestPeer from, Node to, long hash) {
		from.tell(to, (packet) -> {
			packet.viewHash(hash);
			packet.ping(1);
		});
	}

	private static GossipConfig.Builder noRumors(GossipConfig.Builder config) {
		return noProbes(config).set(AdvancedSettings.MAX_SENDS, 0);
	}

	static GossipConfig.Builder noProbes(GossipConfig.Builder config) {
		return config.set(Settings.PROBE_INTERVAL, Duration.ofMinutes(10))
			.set(AdvancedSettings.HEALING_INTERVAL, Duration.ofHours(20))
			.set(AdvancedSettings.ANTI_ENTROPY_INTERVAL, Duration.ofSeconds(1));
	}

}
