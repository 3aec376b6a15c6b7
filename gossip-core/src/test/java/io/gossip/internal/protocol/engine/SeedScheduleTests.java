package io.gossip.internal.protocol.engine;

import java.util.List;
import java.util.stream.Stream;

import io.gossip.Address;
import io.gossip.NodePhase;
import io.gossip.internal.protocol.FoundSeeds;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.gossip.internal.protocol.engine.EngineHarness.MILLI;
import static io.gossip.internal.protocol.engine.EngineHarness.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

/** When a node looks up its seeds, and which of them it contacts. */
class SeedScheduleTests {

	private final EngineHarness harness = new EngineHarness(5);

	private long framesTo(Address address) {
		return this.harness.sent.stream()
			.filter((packet) -> packet.isFrame() && packet.to().equals(address) && packet.tells("ping "))
			.count();
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 3 })
	void aNewSeedJustAfterTheStartIsContactedWithinASecond(int members) {
		Node node = this.harness.cluster(members, (config) -> config).get(0);
		Address added = this.harness.nextAddress();

		node.seeds = FoundSeeds.of(List.of(added), node.address);
		this.harness.run(SECOND);

		assertThat(framesTo(added)).isPositive();
	}

	@ParameterizedTest
	@CsvSource({ "1, true, 200, 200", "2, true, 60, 80", "2, false, 10, 14" })
	void laterLookupsAreRarerWithPeersAndRarestIfAllSeedsAreMembers(int members, boolean hasStranger, int least,
			int most) {
		Node node = this.harness.cluster(members, (config) -> config).get(members - 1);
		if (hasStranger) {
			node.join(List.of(this.harness.nextAddress()));
		}
		this.harness.run(120 * SECOND);
		node.lookups = 0;

		this.harness.run(600 * SECOND);

		assertThat(node.lookups).isBetween(least, most);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void theAddressOfAMemberThatHasGoneIsDroppedIfItsNameStillLeadsToTheCluster(boolean sharesItsName) {
		List<Node> nodes = this.harness.cluster(3, (config) -> config);
		List<Address> both = List.of(nodes.get(1).address, nodes.get(2).address);
		nodes.get(0).seeds = new FoundSeeds(both, sharesItsName ? List.of(both) : both.stream().map(List::of).toList(),
				false, false);
		nodes.get(1).seeds = null;
		nodes.get(2).engine.leave(this.harness.now);
		this.harness.runUntil(() -> nodes.get(2).engine.phase() == NodePhase.LEFT, 10 * SECOND);
		this.harness.crash(nodes.get(2));
		this.harness.sent.clear();

		this.harness.run(115 * SECOND);
		assertThat(framesTo(nodes.get(2).address) == 0).isEqualTo(sharesItsName);

		this.harness.run(20 * SECOND);
		assertThat(framesTo(nodes.get(2).address)).isPositive();
	}

	@Test
	void aNodeThatLosesItsLastMemberJoinsOnlyThroughAFreshLookup() {
		List<Node> nodes = this.harness.cluster(2, (config) -> config);
		this.harness.run(90 * SECOND);
		Node node = nodes.get(1);
		Address fresh = this.harness.nextAddress();
		node.seeds = FoundSeeds.of(List.of(fresh), node.address);
		this.harness.sent.clear();

		nodes.get(0).engine.leave(this.harness.now);
		this.harness.run(SECOND);

		assertThat(node.sent()).filteredOn((packet) -> packet.tells("join"))
			.isNotEmpty()
			.allMatch((packet) -> packet.to().equals(fresh));
	}

	@Test
	void aJoinerWhoseSeedsAreRemovedIsTheFirstMember() {
		Node node = this.harness.node("node");
		node.join(List.of(this.harness.nextAddress()));

		node.seeds = FoundSeeds.of(List.of(), node.address);
		this.harness.run(SECOND);

		assertThat(node.engine.phase()).isEqualTo(NodePhase.JOINED);
	}

	@Test
	void aJoinerAsksNoOtherSeedWhileOneThatRunsPreparesItsSnapshot() {
		List<TestPeer> seeds = Stream.of("a", "b", "c", "d").map(this.harness::peer).toList();
		Node node = this.harness.node("node");
		node.join(seeds.stream().map((seed) -> seed.address).toList());
		this.harness.run(MILLI);
		TestPeer asked = this.harness.peers.get(node.sent().get(0).to());
		int echo = Integer.parseInt(asked.hear("echo").get(0).split(" ", -1)[1]);

		asked.tellByConnection(node, (packet) -> packet.echoReply(echo));
		this.harness.run(900 * MILLI);
		assertThat(node.sent()).hasSize(1);

		this.harness.run(SECOND);
		assertThat(node.sent()).extracting(EngineHarness.Packet::to).hasSize(4).doesNotHaveDuplicates();
	}

}
