package io.gossip.internal.protocol.engine;

import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.config.InvalidSettingException;
import io.gossip.internal.counters.Counter;
import io.gossip.testing.Contents;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

class VersionsTests {

	private final EngineHarness harness = new EngineHarness(41);

	@Test
	void aRefutationRaisesOnlyTheIncarnation() {
		Node node = this.harness.node("node");
		TestPeer peer = this.harness.peer("peer");
		node.join();
		peer.introduce(node);
		Member before = node.engine.self();
		for (MemberState claimed : List.of(MemberState.SUSPECT, MemberState.FAILED, MemberState.LEFT)) {
			long incarnation = node.incarnationOf(node.id());
			peer.tell(node, (packet) -> packet.liveness(node.id().value(), claimed, (int) incarnation + 3,
					before.startId(), 0, 9));
			assertThat(node.incarnationOf(node.id())).isEqualTo(incarnation + 4);
			assertThat(node.stateOf(node.id())).isEqualTo(MemberState.ALIVE);
		}
		assertThat(node.engine.self()).usingComparator(Contents.IDENTICAL).isEqualTo(before);
		assertThat(node.count(Counter.SELF_REFUTATIONS)).isEqualTo(3);
	}

	@Test
	void anOldAccusationIsNotRefutedTwice() {
		Node node = this.harness.node("node");
		TestPeer peer = this.harness.peer("peer");
		node.join();
		peer.introduce(node);
		for (int i = 0; i < 5; i++) {
			peer.tell(node, (packet) -> packet.liveness(node.id().value(), MemberState.SUSPECT, 1,
					node.engine.self().startId(), 0, 9));
		}
		assertThat(node.incarnationOf(node.id())).isEqualTo(2);
		assertThat(node.count(Counter.SELF_REFUTATIONS)).isOne();
	}

	@Test
	void aRefutationDoesNotContainTheMetadata() {
		Node node = this.harness.node("node");
		TestPeer peer = this.harness.peer("peer");
		node.join();
		peer.introduce(node);
		node.engine.updateMetadata(this.harness.now, new TreeMap<>(Map.of("k", "v".repeat(900))));
		this.harness.run(5 * EngineHarness.SECOND);
		int before = node.sent().size();
		peer.accuse(node, new TestPeer(this.harness, "node", node.address, node.engine.self().startId()));
		this.harness.run(EngineHarness.SECOND / 2);
		List<EngineHarness.Packet> after = node.sent().subList(before, node.sent().size());
		assertThat(after).filteredOn((packet) -> packet.tells("liveness " + node.id().value() + " ALIVE 2"))
			.isNotEmpty()
			.allSatisfy((packet) -> assertThat(packet.bytes().length).isLessThan(100));
		assertThat(after).noneMatch((packet) -> packet.tells("record "));
	}

	@Test
	void aMetadataUpdateRaisesOnlyTheContentVersion() {
		List<Node> nodes = this.harness.cluster(3, (config) -> config);
		this.harness.run(2 * EngineHarness.SECOND);
		Node node = nodes.get(1);
		int version = node.engine.self().contentVersion();
		long incarnation = node.incarnationOf(node.id());
		SortedMap<String, String> metadata = new TreeMap<>(Map.of("a", "1", "ü", "中"));
		node.engine.updateMetadata(this.harness.now, metadata);
		assertThat(node.engine.self().contentVersion()).isEqualTo(version + 1);
		assertThat(this.harness.runUntil(() -> EngineHarness.agree(nodes, 3), EngineHarness.SECOND)).isTrue();
		for (Node other : nodes) {
			assertThat(other.memberOf(node.id())).usingComparator(Contents.IDENTICAL).isEqualTo(node.engine.self());
			assertThat(other.memberOf(node.id()).metadata()).isEqualTo(metadata);
			assertThat(other.incarnationOf(node.id())).isEqualTo(incarnation);
		}
		assertThat(nodes.get(0).events).filteredOn((event) -> event instanceof MemberEvent.Updated)
			.singleElement()
			.isInstanceOfSatisfying(MemberEvent.Updated.class, (event) -> {
				assertThat(event.member()).usingComparator(Contents.IDENTICAL).isEqualTo(node.engine.self());
				assertThat(event.previous().metadata()).isEmpty();
			});
	}

	@Test
	void aRestartAtTheSameAddressRaisesBothVersions() {
		List<Node> nodes = this.harness.cluster(3, (config) -> config);
		Node old = nodes.get(2);
		old.engine.updateMetadata(this.harness.now, new TreeMap<>(Map.of("k", "old")));
		this.harness.run(2 * EngineHarness.SECOND);
		restart(nodes, old, this.harness.node("n2", old.address, 12345, (config) -> config));
	}

	@Test
	void aRestartAtANewAddressRaisesBothVersions() {
		List<Node> nodes = this.harness.cluster(3, (config) -> config);
		Node old = nodes.get(2);
		old.engine.updateMetadata(this.harness.now, new TreeMap<>(Map.of("k", "old")));
		this.harness.run(2 * EngineHarness.SECOND);
		this.harness.crash(old);
		restart(nodes, old, this.harness.node("n2", this.harness.nextAddress(), 12345, (config) -> config));
	}

	@Test
	void aRestartOfAFailedMemberRaisesBothVersions() {
		List<Node> nodes = this.harness.cluster(4, (config) -> config);
		Node old = nodes.get(3);
		this.harness.crash(old);
		assertThat(this.harness.runUntil(() -> nodes.get(0).stateOf(old.id()) == MemberState.FAILED,
				60 * EngineHarness.SECOND))
			.isTrue();
		this.harness.run(2 * EngineHarness.SECOND);
		Node fresh = this.harness.node("n3", old.address, 12345, (config) -> config);
		fresh.join(nodes.get(0));
		List<Node> all = List.of(nodes.get(0), nodes.get(1), nodes.get(2), fresh);
		assertThat(this.harness.runUntil(() -> EngineHarness.agree(all, 4), 5 * EngineHarness.SECOND)).isTrue();
		assertThat(nodes.get(1).incarnationOf(old.id())).isGreaterThan(1);
		assertThat(nodes.get(1).memberOf(old.id()).contentVersion()).isGreaterThan(1);
		assertThat(nodes.get(1).events.get(nodes.get(1).events.size() - 1)).isInstanceOf(MemberEvent.Joined.class);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void anotherInstanceReplacesAMemberOnlyOnceItNamesItAsItsPredecessor(boolean hasFailed) {
		Node node = this.harness.node("node", RepairTests::noProbes);
		TestPeer peer = this.harness.peer("peer");
		TestPeer old = this.harness.peer("back");
		node.join();
		peer.introduce(node);
		old.introduce(node);
		if (hasFailed) {
			peer.claimFailed(node, old);
		}
		node.events.clear();
		TestPeer back = this.harness.peer("back");
		back.incarnation = 9;
		back.contentVersion = 9;
		peer.tell(node, back::record);
		assertThat(node.events).isEmpty();
		assertThat(back.hear("record")).singleElement(STRING).contains(" " + old.startId + " ");
		back.predecessors = List.of(old.startId);
		peer.tell(node, back::record);
		old.incarnation = 99;
		old.contentVersion = 99;
		old.introduce(node);
		peer.claim(node, old, MemberState.LEFT, 99, 0);
		assertThat(node.events).singleElement()
			.isInstanceOf(hasFailed ? MemberEvent.Joined.class : MemberEvent.Updated.class);
		assertThat(node.memberOf(back.id).address()).isEqualTo(back.address);
	}

	@Test
	void metadataThatDoesNotFitTheWireFormatIsRefused() {
		Node node = this.harness.node("node");
		node.join();
		Member before = node.engine.self();
		SortedMap<String, String> crowd = new TreeMap<>();
		for (int i = 0; i < 257; i++) {
			crowd.put("k" + i, "");
		}
		List<SortedMap<String, String>> bad = List.of(new TreeMap<>(Map.of("k", "v".repeat(4096))),
				new TreeMap<>(Map.of("", "v")), new TreeMap<>(Map.of("k".repeat(256), "v")),
				new TreeMap<>(Map.of("a\nb", "v")), crowd);
		for (SortedMap<String, String> metadata : bad) {
			assertThatThrownBy(() -> node.engine.updateMetadata(this.harness.now, metadata)).as("%.60s", metadata)
				.isInstanceOf(InvalidSettingException.class)
				.hasMessageContaining("node.metadata");
			assertThat(node.engine.self()).isSameAs(before);
		}
	}

	private void restart(List<Node> nodes, Node old, Node fresh) {
		int version = old.engine.self().contentVersion();
		long incarnation = nodes.get(0).incarnationOf(old.id());
		fresh.join(nodes.get(0));
		List<Node> all = List.of(nodes.get(0), nodes.get(1), fresh);
		assertThat(this.harness.runUntil(() -> EngineHarness.agree(all, 3), 10 * EngineHarness.SECOND)).isTrue();
		for (Node node : all) {
			assertThat(node.memberOf(fresh.id())).usingComparator(Contents.IDENTICAL).isEqualTo(fresh.engine.self());
			assertThat(node.memberOf(fresh.id()).contentVersion()).isGreaterThan(version);
			assertThat(node.incarnationOf(fresh.id())).isGreaterThan(incarnation);
			assertThat(node.stateOf(fresh.id())).isEqualTo(MemberState.ALIVE);
		}
		assertThat(fresh.count(Counter.IDENTITY_CONFLICTS)).isZero();
	}

}
