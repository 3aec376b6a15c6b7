package io.gossip.internal.protocol.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.Zone;
import io.gossip.config.AdvancedSettings;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.protocol.wire.MemberRecord;
import io.gossip.testing.Contents;
import io.gossip.testing.Events;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Claims of peers that a member has failed or left: when a node believes them, how long
 * it keeps the tombstones, and that the order of the claims does not matter.
 */
class SecondHandClaimsTests {

	private final EngineHarness harness = new EngineHarness(121);

	@Test
	void twoHalvesOfAPartitionReuniteWithoutNewFailures() {
		List<Node> nodes = this.harness.cluster(6, (config) -> config);
		this.harness.run(2 * EngineHarness.SECOND);
		this.harness.delivers = (packet) -> side(nodes, packet.from()) == side(nodes, packet.to());
		assertThat(this.harness.runUntil(() -> nodes.stream().allMatch((node) -> node.engine.view().size() == 3),
				120 * EngineHarness.SECOND))
			.isTrue();
		this.harness.run(30 * EngineHarness.SECOND);
		nodes.forEach((node) -> node.events.clear());
		this.harness.delivers = (packet) -> true;
		assertThat(this.harness.runUntil(() -> EngineHarness.agree(nodes, 6), 60 * EngineHarness.SECOND)).isTrue();
		for (Node node : nodes) {
			assertThat(node.events).noneMatch((event) -> event instanceof MemberEvent.Failed);
		}
	}

	@Test
	void aFailureReportedByAntiEntropyIsNotBelievedAndItsSubjectIsTold() {
		Node node = this.harness.node("node", RepairTests::noProbes);
		TestPeer reporter = this.harness.peer("reporter");
		TestPeer subject = this.harness.peer("subject");
		node.join();
		reporter.introduce(node);
		subject.introduce(node);
		subject.hear();
		reporter.tell(node, (packet) -> {
			packet.markSecondHand();
			packet.liveness(subject.id.value(), MemberState.FAILED, 1, subject.startId, 0, 9);
		});
		reporter.tell(node, (packet) -> {
			packet.markSecondHand();
			packet.record(subject.member(), MemberState.FAILED, 1, 0, 9);
		});
		assertThat(node.stateOf(subject.id)).isEqualTo(MemberState.ALIVE);
		assertThat(subject.hear())
			.contains("liveness " + subject.id.value() + " FAILED 1 " + subject.startId + " 0 " + reporter.id.value());
	}

	/** If it came back at once, it would get more packets, and soon fail again. */
	@Test
	void aMemberThatIsTooBusyRefutesItsFailureOnlyAfterItHasKeptUpForAsLong() {
		Node node = this.harness.node("node");
		TestPeer reporter = this.harness.peer("reporter");
		node.join();
		reporter.introduce(node);
		this.harness.run(EngineHarness.SECOND);
		int incarnation = node.engine.incarnation();
		this.harness.now = node.engine.nextDeadline() + 3 * EngineHarness.SECOND;
		reporter.tell(node, (packet) -> packet.ping(7));
		Runnable accuse = () -> reporter.tell(node, (packet) -> packet.liveness(node.id().value(), MemberState.FAILED,
				incarnation, node.engine.self().startId(), 0, 9));
		for (int second = 1; second <= 6; second++) {
			this.harness.now += EngineHarness.SECOND;
			accuse.run();
		}
		this.harness.run(4 * EngineHarness.SECOND);
		accuse.run();
		assertThat(node.drops(DropReason.TOO_BUSY)).isEqualTo(7);
		assertThat(node.engine.incarnation()).isEqualTo(incarnation);
		this.harness.run(10 * EngineHarness.SECOND);
		accuse.run();
		assertThat(node.engine.incarnation()).isGreaterThan(incarnation);
	}

	@Test
	void aMemberThatIsReportedFailedRefutesIt() {
		Node node = this.harness.node("node", RepairTests::noProbes);
		TestPeer reporter = this.harness.peer("reporter");
		node.join();
		reporter.introduce(node);
		this.harness.run(3 * EngineHarness.SECOND);
		reporter.hear();
		reporter.tell(node, (packet) -> {
			packet.liveness(node.id().value(), MemberState.FAILED, 1, node.engine.self().startId(), 0, 9);
			packet.ping(8);
		});
		assertThat(reporter.hear()).contains("ack 8",
				"liveness " + node.id().value() + " ALIVE 2 " + node.engine.self().startId() + " 0 0");
	}

	@Test
	void anExpiringTombstoneIsNotAdoptedAndAnAdoptedOneKeepsItsAge() {
		Node node = this.harness.node("node",
				(config) -> RepairTests.noProbes(config.set(AdvancedSettings.RETENTION, Duration.ofMinutes(100))));
		node.join();
		TestPeer reporter = this.harness.peer("reporter");
		reporter.introduce(node);
		TestPeer late = this.harness.peer("late");
		TestPeer early = this.harness.peer("early");
		bury(reporter, node, late, 91 * 60_000);
		bury(reporter, node, early, 80 * 60_000);
		assertThat(node.engine.view().find(late.id)).isEmpty();
		assertThat(node.stateOf(early.id)).isEqualTo(MemberState.FAILED);
		assertThat(node.events).noneMatch((event) -> Events.isAbout(event, early.id));
		reporter.hear();
		reporter.tell(node, (packet) -> packet.recordRequest(early.id.value()));
		assertThat(reporter.hear("record")).singleElement()
			.satisfies((line) -> assertThat(Integer.parseInt(line.split(" ", -1)[5])).isBetween(4_800_000, 4_800_010));
		this.harness.run(19 * 60 * EngineHarness.SECOND);
		assertThat(node.engine.view().find(early.id)).isPresent();
		this.harness.run(2 * 60 * EngineHarness.SECOND);
		assertThat(node.engine.view().find(early.id)).isEmpty();
	}

	@Test
	void aRequestedTombstoneIsSentWithItsAge() {
		Node node = this.harness.node("node", RepairTests::noProbes);
		node.join();
		TestPeer asker = this.harness.peer("asker");
		TestPeer dead = this.harness.peer("dead");
		asker.introduce(node);
		dead.introduce(node);
		asker.claim(node, dead, MemberState.FAILED, 1, 9);
		this.harness.run(3600 * EngineHarness.SECOND);
		asker.hear();
		asker.tell(node, (packet) -> packet.recordRequest(dead.id.value()));
		assertThat(asker.hear("record")).singleElement()
			.satisfies((line) -> assertThat(Integer.parseInt(line.split(" ", -1)[5])).isBetween(3_599_000, 3_601_000));
	}

	@Test
	void ifAPeerHoldsAForgottenMemberAliveThePeerIsToldAndTheMemberAsked() {
		Node node = this.harness.node("node");
		node.join();
		TestPeer peer = this.harness.peer("peer");
		TestPeer forgotten = this.harness.peer("forgotten");
		peer.introduce(node);
		peer.claim(node, forgotten, MemberState.FAILED, 1, 9);
		peer.tell(node, (packet) -> forgotten.record(packet));
		assertThat(node.engine.view().find(forgotten.id)).isEmpty();
		assertThat(forgotten.hear("recordRequest")).hasSize(1);
		assertThat(peer.hear("liveness")).singleElement().asString().contains("FAILED");
		forgotten.introduce(node);
		assertThat(node.stateOf(forgotten.id)).isEqualTo(MemberState.ALIVE);
	}

	@Test
	void aNodeSuspectsAMemberIfAPeerReportsItAsAForgottenMember() {
		List<Node> nodes = this.harness.cluster(2, (config) -> config);
		Node reporter = nodes.get(0);
		Node holder = nodes.get(1);
		TestPeer peer = this.harness.peer("peer");
		TestPeer forgotten = this.harness.peer("forgotten");
		peer.introduce(reporter);
		peer.claim(reporter, forgotten, MemberState.FAILED, 1, 9);
		forgotten.introduce(holder);
		assertThat(this.harness.runUntil(() -> holder.stateOf(forgotten.id) == MemberState.SUSPECT,
				60 * EngineHarness.SECOND))
			.isTrue();
	}

	@Test
	void failedMembersAreForgottenAfterTheRetention() {
		Node node = this.harness.node("node",
				(config) -> config.set(AdvancedSettings.RETENTION, Duration.ofMinutes(1)));
		node.join();
		TestPeer peer = this.harness.peer("peer");
		TestPeer dead = this.harness.peer("dead");
		dead.answersPings = false;
		peer.introduce(node);
		dead.introduce(node);
		peer.testifies = true;
		peer.claimFailed(node, dead);
		this.harness.run(59 * EngineHarness.SECOND);
		assertThat(node.stateOf(dead.id)).isEqualTo(MemberState.FAILED);
		this.harness.run(2 * EngineHarness.SECOND);
		assertThat(node.engine.view().find(dead.id)).isEmpty();
		assertThat(node.engine.view().all()).hasSize(2);
	}

	@Test
	void claimsAboutAMemberHaveTheSameResultInAnyOrder() {
		// A failure is believed only of a suspect, so it is not among them.
		List<MemberState> states = List.of(MemberState.ALIVE, MemberState.SUSPECT, MemberState.LEFT);
		for (long seed = 0; seed < 60; seed++) {
			Random random = new Random(seed);
			EngineHarness world = new EngineHarness(seed);
			TestPeer reporter = world.peer("reporter");
			TestPeer subject = world.peer("subject");
			List<Claim> claims = new ArrayList<>();
			claims.add(new Claim(subject.member(), MemberState.ALIVE, 1));
			for (int i = 0; i < 8; i++) {
				Member member = new MemberRecord(subject.id, subject.startId, "subject", subject.address, Zone.NONE,
						subject.metadata, 1 + random.nextInt(3), 1, 1);
				claims.add(new Claim(member, states.get(random.nextInt(3)), 1 + random.nextInt(3)));
			}
			Outcome first = null;
			for (int order = 0; order < 5; order++) {
				Node node = world.node("node" + order, RepairTests::noProbes);
				node.join();
				reporter.introduce(node);
				for (Claim claim : claims) {
					reporter.tell(node, (packet) -> packet.record(claim.member, claim.state, claim.incarnation, 0, 9));
				}
				Outcome outcome = new Outcome(node.memberOf(subject.id), node.stateOf(subject.id),
						node.incarnationOf(subject.id));
				assertThat(outcome).as("seed %d order %d: %s", seed, order, claims)
					.usingComparator(Contents.IDENTICAL)
					.isEqualTo((first != null) ? first : outcome);
				first = outcome;
				Collections.shuffle(claims, random);
			}
		}
	}

	private static int side(List<Node> nodes, Address address) {
		for (int i = 0; i < nodes.size(); i++) {
			if (nodes.get(i).address.equals(address)) {
				return i % 2;
			}
		}
		return 2;
	}

	private static void bury(TestPeer reporter, Node node, TestPeer dead, int ageMillis) {
		reporter.tell(node, (packet) -> packet.record(dead.member(), MemberState.FAILED, 1, ageMillis, 9));
	}

	private record Claim(Member member, MemberState state, int incarnation) {
	}

	private record Outcome(Member member, MemberState state, long incarnation) {
	}

}
