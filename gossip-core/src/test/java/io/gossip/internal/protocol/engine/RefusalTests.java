package io.gossip.internal.protocol.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.gossip.MemberState;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.protocol.UnreachableReason;
import io.gossip.internal.protocol.suspicion.SuspicionTimes;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class RefusalTests {

	private static final int PEERS = 8;

	private final EngineHarness harness = new EngineHarness(91);

	private final SuspicionTimes times = new SuspicionTimes(
			SuspicionTests.withRareProbes(GossipConfig.builder()).build());

	private final List<TestPeer> peers = new ArrayList<>();

	private final TestPeer subject = this.harness.peer("subject");

	private final Node node = this.harness.node("node", SuspicionTests::withRareProbes);

	@Test
	void twoAccusersThatWereRefusedShortenTheSuspicionToTheTimeThatARumorTakes() {
		start(this.node);
		refuse(this.node, this.peers.get(0));
		this.harness.run(100 * EngineHarness.MILLI);
		long confirmed = this.harness.now;
		refuse(this.node, this.peers.get(1));
		long witnesses = 2 * this.times.witnessNanos();
		assertThat(timeOfDeath(this.node) - confirmed)
			.isLessThanOrEqualTo(Math.max(this.times.spreadNanos(PEERS + 2), witnesses));
	}

	@Test
	void oneAccuserThatWasRefusedIsNotEnoughHoweverOftenItRepeatsIt() {
		start(this.node);
		for (int i = 0; i < 5; i++) {
			refuse(this.node, this.peers.get(0));
			this.harness.run(100 * EngineHarness.MILLI);
		}
		this.harness.run(this.times.maxNanos(PEERS + 2));
		assertThat(this.node.stateOf(this.subject.id)).isEqualTo(MemberState.SUSPECT);
	}

	@Test
	void anAccuserThatIsRefusedLaterStillCounts() {
		start(this.node);
		this.peers.get(0).accuse(this.node, this.subject);
		this.peers.get(1).accuse(this.node, this.subject);
		refuse(this.node, this.peers.get(1));
		refuse(this.node, this.peers.get(0));
		long confirmed = this.harness.now;
		assertThat(timeOfDeath(this.node) - confirmed).isLessThan(this.times.minNanos(PEERS + 2));
	}

	/** An accuser that was refused a stream has not waited for an answer. */
	@Test
	void aSuspicionThatBeganWithARefusalLastsTwoProbeIntervalsLonger() {
		start(this.node);
		long start = this.harness.now;
		refuse(this.node, this.peers.get(0));
		this.peers.subList(1, 4).forEach((peer) -> peer.accuse(this.node, this.subject));
		long twoIntervals = 240 * EngineHarness.SECOND;
		assertThat(timeOfDeath(this.node) - start - twoIntervals).isBetween(this.times.minNanos(PEERS + 2),
				this.times.minNanos(PEERS + 2) + 2 * EngineHarness.SECOND);
	}

	@Test
	void refusalsAreSpreadWithTheirOriginalAccuser() {
		start(this.node);
		refuse(this.node, this.peers.get(0));
		this.harness.run(3 * EngineHarness.SECOND);
		String news = "refusal " + this.subject.id.value() + " 1 " + this.subject.instance + " ";
		List<String> heard = this.peers.stream()
			.flatMap((peer) -> peer.inbox.stream())
			.flatMap((packet) -> packet.lines().stream())
			.filter((line) -> line.startsWith("refusal "))
			.toList();
		assertThat(heard).hasSizeGreaterThan(3)
			.allMatch((line) -> line.startsWith(news) && line.endsWith(" " + this.peers.get(0).id.value()));
	}

	@Test
	void afterARefutationRefusalsAreIgnoredUntilTheMemberRestarts() {
		start(this.node);
		refuse(this.node, this.peers.get(0));
		this.subject.incarnation = 2;
		this.peers.get(3).claim(this.node, this.subject, MemberState.ALIVE, 2, 0);
		assertThat(this.node.stateOf(this.subject.id)).isEqualTo(MemberState.ALIVE);
		long start = this.harness.now;
		refuse(this.node, this.peers.get(0));
		refuse(this.node, this.peers.get(1));
		this.harness.run(this.times.minNanos(PEERS + 2));
		assertThat(this.node.stateOf(this.subject.id)).isEqualTo(MemberState.SUSPECT);
		this.subject.instance++;
		this.subject.incarnation = 3;
		this.subject.introduce(this.node);
		this.harness.run(5 * EngineHarness.MILLI);
		refuse(this.node, this.peers.get(0));
		refuse(this.node, this.peers.get(1));
		long confirmed = this.harness.now;
		assertThat(confirmed).isGreaterThan(start);
		assertThat(timeOfDeath(this.node) - confirmed).isLessThan(this.times.minNanos(PEERS + 2));
	}

	@Test
	void aSignOfLifeCancelsTheRefusals() {
		start(this.node);
		refuse(this.node, this.peers.get(0));
		refuse(this.node, this.peers.get(1));
		this.harness.run(5 * EngineHarness.MILLI);
		this.subject.tell(this.node, (packet) -> packet.ping(7));
		long alive = this.harness.now;
		assertThat(timeOfDeath(this.node) - alive).isGreaterThan(this.times.minNanos(PEERS + 2));
	}

	@Test
	void aProberWhoseTargetRefusesAccusesItWithinOneInterval() {
		Node prober = this.harness.node("prober");
		start(prober);
		long pinged = pinged(prober);
		streamPing(prober);
		prober.engine.onUnreachable(this.harness.now, this.subject.address, UnreachableReason.REFUSED);
		assertThat(this.harness.runUntil(() -> prober.stateOf(this.subject.id) == MemberState.SUSPECT,
				EngineHarness.SECOND))
			.isTrue();
		// One ping timeout until the stream is tried, and another one for an answer.
		assertThat(this.harness.now - pinged).isLessThanOrEqualTo(EngineHarness.SECOND);
		assertThat(prober.engine.localHealth()).as("a refusal does not harm the prober's local health").isZero();
		this.harness.run(10 * EngineHarness.MILLI);
		assertThat(prober.sent()).anyMatch((packet) -> packet.tells("refusal "))
			.noneMatch((packet) -> packet.tells("liveness " + this.subject.id.value() + " SUSPECT"));
	}

	@Test
	void anAnswerInTheRoundOverridesTheRefusal() {
		Node prober = this.harness.node("prober");
		start(prober);
		pinged(prober);
		streamPing(prober);
		prober.engine.onUnreachable(this.harness.now, this.subject.address, UnreachableReason.REFUSED);
		this.harness.run(50 * EngineHarness.MILLI);
		this.subject.answersPings = true;
		this.subject.tell(prober, (packet) -> packet.ping(5));
		this.harness.run(300 * EngineHarness.MILLI);
		assertThat(prober.sent()).noneMatch((packet) -> packet.tells("refusal "));
	}

	@Test
	void otherStreamFailuresAreNoEvidenceButABrokenStreamIsRetriedOnce() {
		Node prober = this.harness.node("prober");
		start(prober);
		pinged(prober);
		streamPing(prober);
		for (int i = 0; i < 3; i++) {
			for (UnreachableReason why : UnreachableReason.values()) {
				if (why != UnreachableReason.REFUSED) {
					prober.engine.onUnreachable(this.harness.now, this.subject.address, why);
				}
			}
		}
		assertThat(streamPings(prober)).isEqualTo(2);
		this.harness.run(2 * EngineHarness.SECOND);
		assertThat(prober.sent()).noneMatch((packet) -> packet.tells("refusal "));
	}

	@Test
	void theWatchersOfAMemberPingItOverAStreamAtOnce() {
		int tried = 0;
		for (int i = 0; i < 12; i++) {
			EngineHarness world = new EngineHarness(i);
			Node ward = world.node("ward" + i, (config) -> config.set(Settings.PROBE_INTERVAL, Duration.ofMinutes(10)));
			ward.join();
			TestPeer gone = world.peer("gone");
			gone.answersPings = false;
			gone.introduce(ward);
			TestPeer accuser = world.peer("accuser");
			accuser.introduce(ward);
			world.run(5 * EngineHarness.MILLI);
			accuser.tell(ward, (packet) -> packet.refusal(gone.id.value(), 1, gone.instance, 0, accuser.id.value()));
			tried += (int) ward.sent()
				.stream()
				.filter((packet) -> packet.isFrame() && packet.to().equals(gone.address) && packet.tells("ping "))
				.count();
		}
		assertThat(tried).as("in a cluster of three every member watches all others").isEqualTo(12);
	}

	private void start(Node observer) {
		observer.join();
		this.subject.answersPings = false;
		this.subject.introduce(observer);
		for (int i = 0; i < PEERS; i++) {
			TestPeer peer = this.harness.peer("peer" + i);
			peer.testifies = true;
			this.peers.add(peer);
			peer.introduce(observer);
		}
		// A packet from the same millisecond as an accusation would count as received
		// after it.
		this.harness.run(5 * EngineHarness.MILLI);
	}

	private void refuse(Node observer, TestPeer accuser) {
		accuser.tell(observer, (packet) -> packet.refusal(this.subject.id.value(), this.subject.incarnation,
				this.subject.instance, 0, accuser.id.value()));
	}

	private long timeOfDeath(Node observer) {
		assertThat(this.harness.runUntil(() -> observer.stateOf(this.subject.id) == MemberState.FAILED,
				600 * EngineHarness.SECOND))
			.isTrue();
		return this.harness.now;
	}

	private long pinged(Node prober) {
		assertThat(this.harness.runUntil(
				() -> this.subject.inbox.stream().anyMatch((packet) -> !packet.isFrame() && packet.tells("ping ")),
				60 * EngineHarness.SECOND))
			.isTrue();
		assertThat(prober.stateOf(this.subject.id)).isEqualTo(MemberState.ALIVE);
		return this.harness.now;
	}

	private void streamPing(Node prober) {
		assertThat(this.harness.runUntil(() -> streamPings(prober) > 0, 60 * EngineHarness.SECOND)).isTrue();
	}

	private long streamPings(Node prober) {
		return prober.sent()
			.stream()
			.filter((packet) -> packet.isFrame() && packet.to().equals(this.subject.address) && packet.tells("ping "))
			.count();
	}

}
