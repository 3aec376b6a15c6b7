package io.gossip.internal.protocol.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

import io.gossip.ClusterEvent;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.counters.ProbeOutcome;
import io.gossip.internal.protocol.suspicion.SuspicionTimes;
import io.gossip.internal.protocol.wire.MemberRecord;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class SuspicionTests {

	private static final int PEERS = 8;

	/** What a verdict waits beyond the tolerated pause. */
	private static final int MARGIN_MILLIS = 250;

	private final EngineHarness harness = new EngineHarness(22);

	private final List<TestPeer> peers = new ArrayList<>();

	private final Node node = this.harness.node("node", SuspicionTests::withLongTimeouts);

	private final SuspicionTimes times = new SuspicionTimes(withLongTimeouts(GossipConfig.builder()).build());

	private TestPeer subject = this.harness.peer("subject");

	/** Makes a node probe so rarely that all accusations come from peers. */
	static GossipConfig.Builder withRareProbes(GossipConfig.Builder config) {
		return config.set(Settings.PROBE_INTERVAL, Duration.ofMinutes(2));
	}

	/** Makes the minimum timeout longer than the questions to witnesses take. */
	private static GossipConfig.Builder withLongTimeouts(GossipConfig.Builder config) {
		return withRareProbes(config).set(AdvancedSettings.GOSSIP_INTERVAL, Duration.ofMillis(2200));
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 7 })
	void aSecondAccuserShortensTheSuspicionToItsMinimum(int confirmations) {
		start();
		long expected = timeoutNanos(confirmations);
		long start = this.harness.now;
		accuseByThisNode(this.subject);
		for (int i = 0; i < confirmations; i++) {
			this.peers.get(i).accuse(this.node, this.subject);
		}
		assertThat(this.node.engine.suspicionsRunning()).isOne();
		assertThat(timeOfDeath() - start).isEqualTo(expected);
		MemberEvent.Failed failed = (MemberEvent.Failed) lastEvent();
		assertThat(failed.confirmations()).isOne();
		assertThat(failed.accuser()).isEqualTo(this.node.id());
		assertThat(failed.suspectedFor()).isEqualTo(Duration.ofNanos(expected));
		assertThat(this.node.engine.suspicionsRunning()).isZero();
	}

	/**
	 * The accuser or one of a few early nodes tells the others of the failure before
	 * their turn.
	 */
	@Test
	void theAccuserEndsASuspicionFirstAndOthersUpToFourProbeTimeoutsLater() {
		Set<Long> delays = new HashSet<>();
		for (int seed = 0; seed < 20; seed++) {
			EngineHarness world = new EngineHarness(seed);
			Node other = world.node("node", SuspicionTests::withLongTimeouts);
			other.join();
			List<TestPeer> accusers = new ArrayList<>();
			for (int i = 0; i < PEERS + 1; i++) {
				accusers.add(world.peer("peer" + i));
				accusers.get(i).testifies = true;
				accusers.get(i).introduce(other);
			}
			TestPeer suspect = accusers.remove(0);
			suspect.answersPings = false;
			world.run(3 * EngineHarness.SECOND);
			long due = world.now + MARGIN_MILLIS * EngineHarness.MILLI + this.times.minNanos(PEERS + 2);
			accusers.forEach((accuser) -> accuser.accuse(other, suspect));
			assertThat(world.runUntil(() -> other.stateOf(suspect.id) == MemberState.FAILED, 60 * EngineHarness.SECOND))
				.isTrue();
			delays.add(world.now - due);
		}
		assertThat(delays).hasSizeGreaterThan(10)
			.allSatisfy((delay) -> assertThat(delay).isBetween(0L, 2 * EngineHarness.SECOND));
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 500, 2000, 60_000 })
	void theSilenceBeforeTheAccusationCountsTowardsTheToleratedPause(int silentMillis) {
		start();
		long start = this.harness.now;
		for (long accuser : List.of(this.node.id().value(), this.peers.get(0).id.value(), this.peers.get(1).id.value(),
				this.peers.get(2).id.value())) {
			this.peers.get(0)
				.tell(this.node, (packet) -> packet.accusation(this.subject.id.value(), 1, this.subject.startId, 0,
						accuser, silentMillis, false));
		}
		long leftMillis = Math.max(MemberRecord.USUAL_PAUSE_MILLIS + MARGIN_MILLIS - silentMillis, 0);
		assertThat(timeOfDeath() - start).isEqualTo(leftMillis * EngineHarness.MILLI + timeoutNanos(3));
	}

	/**
	 * The random delay of the node decides at which fractions of a millisecond it wakes.
	 */
	@Test
	void theDeadlineForASuspectThatWasHeardDoesNotRecedeWheneverItIsDue() {
		for (int seed = 0; seed < 100; seed++) {
			EngineHarness world = new EngineHarness(seed);
			Node observer = world.cluster(1, (config) -> config).get(0);
			TestPeer accuser = world.peer("accuser");
			TestPeer suspect = world.peer("suspect");
			accuser.introduce(observer);
			suspect.introduce(observer);
			world.run(20 * EngineHarness.SECOND);
			suspect.answersPings = false;
			suspect.hear();
			suspect.tell(observer, (packet) -> packet.ping(1));
			accuser.accuse(observer, suspect);

			world.run(5 * EngineHarness.SECOND);

			assertThat(suspect.hear("ping")).as("seed %d", seed).hasSizeLessThan(25);
		}
	}

	@Test
	void theShortestSuspicionStopsGrowingAt512Members() {
		SuspicionTimes times = new SuspicionTimes(GossipConfig.defaults());
		assertThat(times.minNanos(512)).isGreaterThan(times.minNanos(511)).isEqualTo(times.minNanos(10_000));
	}

	@Test
	void anAccusationThatOtherPeersRepeatIsNoConfirmation() {
		start();
		long start = this.harness.now;
		for (TestPeer relay : this.peers) {
			relay.claim(this.node, this.subject, MemberState.SUSPECT, 1, this.node.id().value());
		}
		assertEndsUnconfirmed(start);
	}

	@Test
	void anAccusationWithoutAnAccuserConfirmsNothing() {
		start();
		long start = this.harness.now;
		accuseByThisNode(this.subject);
		for (TestPeer relay : this.peers) {
			relay.claim(this.node, this.subject, MemberState.SUSPECT, 1, 0);
		}
		assertEndsUnconfirmed(start);
	}

	@Test
	void aMemberThatRefutesIsAliveAgainAtItsHigherIncarnation() {
		start();
		this.peers.get(0).accuse(this.node, this.subject);
		assertThat(this.node.stateOf(this.subject.id)).isEqualTo(MemberState.SUSPECT);
		long hash = this.node.engine.viewHash();
		this.subject.incarnation = 2;
		this.peers.get(3).claim(this.node, this.subject, MemberState.ALIVE, 2, 0);
		assertThat(this.node.stateOf(this.subject.id)).isEqualTo(MemberState.ALIVE);
		assertThat(this.node.incarnationOf(this.subject.id)).isEqualTo(2);
		assertThat(this.node.engine.suspicionsRunning()).isZero();
		assertThat(this.node.engine.viewHash()).as("suspicions and refutations do not change the hash").isEqualTo(hash);
		assertThat(lastEvent()).isInstanceOf(MemberEvent.Recovered.class);
		this.peers.get(1).claim(this.node, this.subject, MemberState.SUSPECT, 1, this.peers.get(1).id.value());
		assertThat(this.node.stateOf(this.subject.id)).as("after an outdated accusation").isEqualTo(MemberState.ALIVE);
	}

	@Test
	void aWitnessDelaysTheFailure() {
		start();
		accuse(this.subject);
		this.harness.run(timeoutNanos(3) - this.times.witnessNanos());
		long answered = this.harness.now;
		witnessesAsked().get(0).tell(this.node, (packet) -> packet.witness(this.subject.id.value(), 100));
		assertThat(timeOfDeath() - answered).as("the rest of the tolerated pause, and the timeout")
			.isEqualTo((1900 + MARGIN_MILLIS) * EngineHarness.MILLI + timeoutNanos(3));
	}

	@ParameterizedTest
	@ValueSource(ints = { 5, 200 })
	void aPacketThatMayHaveBeenOnItsWayDoesNotDisproveACrash(int laterMillis) {
		start();
		this.peers.get(0)
			.tell(this.node, (packet) -> packet.accusation(this.subject.id.value(), 1, this.subject.startId, 0,
					this.node.id().value(), 0, true));
		this.harness.run(laterMillis * EngineHarness.MILLI);

		this.subject.tell(this.node, (packet) -> packet.ack(0));
		this.harness.run(timeoutNanos(1));

		assertThat(this.node.stateOf(this.subject.id))
			.isEqualTo((laterMillis < 100) ? MemberState.FAILED : MemberState.SUSPECT);
	}

	@Test
	void aDuplicatedAnswerOfAWitnessDoesNotShortenTheSuspicion() {
		start();
		long start = this.harness.now;
		accuse(this.subject);
		this.harness.run(timeoutNanos(3) - 3 * this.times.witnessNanos() / 2);
		witnessesAsked().get(0).tell(this.node, (packet) -> packet.witness(this.subject.id.value(), 60_000));
		assertThat(timeOfDeath() - start).isEqualTo(timeoutNanos(3));
	}

	@Test
	void aWitnessThatHeardTheSuspectOnlyBeforeTheAccusationChangesNothing() {
		start();
		this.harness.run(EngineHarness.SECOND);
		long start = this.harness.now;
		accuseByThisNode(this.subject);
		this.peers.get(1).accuse(this.node, this.subject);
		long expected = timeoutNanos(1);
		this.harness.run(expected - this.times.witnessNanos());
		int ago = (int) ((this.harness.now - start) / EngineHarness.MILLI) + 2500;
		for (TestPeer peer : this.peers) {
			peer.tell(this.node, (packet) -> packet.witness(this.subject.id.value(), ago));
		}
		assertThat(timeOfDeath() - start).isEqualTo(expected);
	}

	@ParameterizedTest
	@CsvSource({ "0, 2", "1, 3", "5, 7", "8, 8" })
	void aNodeAsksWitnessesUntilItHasTwoAnswersButAtMostEightTimes(int lostAnswers, int questions) {
		start();
		AtomicInteger answers = new AtomicInteger();
		this.harness.delivers = (packet) -> !packet.tells("witness ") || answers.incrementAndGet() > lostAnswers;
		long start = this.harness.now;
		accuse(this.subject);
		assertThat(timeOfDeath() - start).isEqualTo(timeoutNanos(3) + (questions - 2) * this.times.witnessNanos());
		assertThat(witnessesAsked()).hasSize(questions);
	}

	@Test
	void anUnconfirmedSuspectThatNoWitnessKnowsFailsOnlyAtThisNode() {
		start();
		long start = this.harness.now;
		accuseByThisNode(this.subject);
		assertEndsUnconfirmed(start);
		this.harness.run(EngineHarness.SECOND);
		assertThat(this.harness.sent)
			.noneMatch((packet) -> packet.tells("liveness " + this.subject.id.value() + " FAILED"));
	}

	@Test
	void aStallDelaysTheEndOfASuspicionByItsOwnLength() {
		start();
		accuse(this.peers.get(7));
		this.harness.run(EngineHarness.SECOND);
		long start = this.harness.now;
		accuse(this.subject);
		// The next timer belongs to the other suspicion, which ends earlier.
		long stall = 600 * EngineHarness.SECOND;
		this.harness.now = this.node.engine.nextDeadline() + stall;
		this.node.engine.onTimer(this.harness.now);
		assertThat(this.node.stalls).isOne();
		assertThat(timeOfDeath() - start).isEqualTo(timeoutNanos(3) + stall);
	}

	/**
	 * Checks that the suspicion lasts for its maximum. The witnesses are silent, because
	 * it would otherwise start again. So the node asks six more of them.
	 */
	private void assertEndsUnconfirmed(long startNanos) {
		this.peers.forEach((peer) -> peer.testifies = false);
		assertThat(timeOfDeath() - startNanos).isEqualTo(timeoutNanos(0) + 6 * this.times.witnessNanos());
		assertThat(((MemberEvent.Failed) lastEvent()).confirmations()).isZero();
	}

	/** Accuses a member with all expected confirmations. */
	private void accuse(TestPeer suspect) {
		accuseByThisNode(suspect);
		for (int i = 0; i < 3; i++) {
			this.peers.get(i).accuse(this.node, suspect);
		}
	}

	/**
	 * Makes the node itself the first accuser, so that the suspicion ends exactly at its
	 * timeout.
	 */
	private void accuseByThisNode(TestPeer suspect) {
		this.peers.get(0)
			.tell(this.node, (packet) -> packet.accusation(suspect.id.value(), 1, suspect.startId, 0,
					this.node.id().value(), MemberRecord.USUAL_PAUSE_MILLIS + MARGIN_MILLIS, false));
	}

	private long timeoutNanos(int confirmations) {
		return (confirmations > 0) ? this.times.minNanos(PEERS + 2) : this.times.maxNanos(PEERS + 2);
	}

	private List<TestPeer> witnessesAsked() {
		return this.peers.stream()
			.flatMap((peer) -> peer.inbox.stream()
				.filter((packet) -> packet.tells("witnessRequest"))
				.map((packet) -> peer))
			.toList();
	}

	@Test
	void allMembersDetectACrashWithinHalfAMinute() {
		EngineHarness world = new EngineHarness(31);
		List<Node> nodes = world.cluster(6, (config) -> config);
		world.run(3 * EngineHarness.SECOND);
		Node crashed = nodes.get(5);
		world.crash(crashed);
		List<Node> others = nodes.subList(0, 5);
		assertThat(world.runUntil(
				() -> others.stream().allMatch((node) -> node.stateOf(crashed.id()) == MemberState.FAILED),
				30 * EngineHarness.SECOND))
			.isTrue();
		for (Node node : others) {
			assertThat(node.events).filteredOn((event) -> event instanceof MemberEvent.Failed).hasSize(1);
			assertThat(node.events).filteredOn((event) -> event instanceof MemberEvent.Suspected).hasSize(1);
			assertThat(node.engine.view().size()).isEqualTo(5);
		}
		assertThat(EngineHarness.agree(others, 5)).isTrue();
	}

	@Test
	void aHelperThatGotNoAnswerEitherConfirmsTheAccusationInTheSamePacket() {
		EngineHarness world = new EngineHarness(34);
		List<Node> nodes = world.cluster(6, (config) -> config);
		world.run(3 * EngineHarness.SECOND);
		String accusation = "accusation " + nodes.get(5).id().value() + " 1 ";
		world.crash(nodes.get(5));
		assertThat(world.runUntil(() -> world.sent.stream().anyMatch((packet) -> packet.tells(accusation)),
				30 * EngineHarness.SECOND))
			.isTrue();
		EngineHarness.Packet first = world.sent.stream()
			.filter((packet) -> packet.tells(accusation))
			.findFirst()
			.orElseThrow();
		assertThat(first.lines()).filteredOn((line) -> line.startsWith(accusation))
			.as("the accusations of the prober and of a helper")
			.hasSize(2)
			.doesNotHaveDuplicates();
	}

	@Test
	void aProberWhoseHelpersAnswerKeepsItsLocalHealth() {
		EngineHarness world = new EngineHarness(32);
		List<Node> nodes = world.cluster(5, (config) -> config);
		world.crash(nodes.get(4));
		assertThat(
				world.runUntil(
						() -> nodes.subList(0, 4)
							.stream()
							.allMatch((node) -> node.counters.probes(ProbeOutcome.TIMEOUT) > 0
									|| node.stateOf(nodes.get(4).id()) == MemberState.FAILED),
						60 * EngineHarness.SECOND))
			.isTrue();
		assertThat(nodes.subList(0, 4)).allSatisfy((node) -> assertThat(node.engine.localHealth()).isZero());
		assertThat(world.sent).filteredOn((packet) -> packet.tells("nack ")).isNotEmpty();
	}

	@Test
	void aMemberThatOnlyHelpersReachIsNotAccused() {
		EngineHarness world = new EngineHarness(33);
		List<Node> nodes = world.cluster(4, (config) -> config);
		world.run(2 * EngineHarness.SECOND);
		Node one = nodes.get(1);
		Node two = nodes.get(2);
		world.delivers = (packet) -> !(packet.from().equals(one.address) && packet.to().equals(two.address))
				&& !(packet.from().equals(two.address) && packet.to().equals(one.address));
		world.run(30 * EngineHarness.SECOND);
		assertThat(nodes)
			.allSatisfy((node) -> assertThat(node.events).noneMatch((event) -> event instanceof MemberEvent.Suspected));
		assertThat(one.counters.probes(ProbeOutcome.INDIRECT)).isPositive();
	}

	private void start() {
		this.node.join();
		this.subject.answersPings = false;
		this.subject.introduce(this.node);
		for (int i = 0; i < PEERS; i++) {
			TestPeer peer = this.harness.peer("peer" + i);
			peer.testifies = true;
			this.peers.add(peer);
			peer.introduce(this.node);
		}
		// The subject is silent for longer than its tolerated pause.
		this.harness.run(3 * EngineHarness.SECOND);
	}

	private ClusterEvent lastEvent() {
		return this.node.events.get(this.node.events.size() - 1);
	}

	private long timeOfDeath() {
		assertThat(this.harness.runUntil(() -> this.node.stateOf(this.subject.id) == MemberState.FAILED,
				60 * EngineHarness.SECOND))
			.isTrue();
		return this.harness.now;
	}

}
