package io.gossip.internal.protocol.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

import io.gossip.NodePhase;
import io.gossip.config.AdvancedSettings;
import io.gossip.internal.counters.Counter;
import io.gossip.internal.protocol.UnreachableReason;
import io.gossip.internal.protocol.wire.PacketEncoder;
import io.gossip.internal.protocol.wire.SnapshotShare;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Whom a joiner asks for its shares. The peers answer only when the test says so. */
class ChoiceOfHelpersTests {

	private static final int SHARES = 16;

	private static final Pattern REQUEST = Pattern.compile("join (\\S+) (\\w+) .*index=(\\d+).*");

	private final EngineHarness harness = new EngineHarness(3);

	private final TestPeer seed = this.harness.peer("seed");

	private final List<TestPeer> members = new ArrayList<>();

	private Node joiner;

	/** Starts a joiner, and returns its request to the seed node. */
	private Request start(int memberCount, int timeoutMillis) {
		IntStream.range(0, memberCount).forEach((i) -> this.members.add(this.harness.peer("member" + i)));
		this.joiner = this.harness.node("joiner",
				(config) -> config.set(AdvancedSettings.JOIN_ATTEMPT_TIMEOUT, Duration.ofMillis(timeoutMillis)));
		this.joiner.join(List.of(this.seed.address));
		return requestsWithin(5).get(0);
	}

	private Request start(int memberCount) {
		return start(memberCount, 3000);
	}

	@Test
	void eachMemberIsAskedForOneShareAtATime() {
		answer(start(3));
		assertThat(requestsWithin(490)).map(Request::to).containsExactlyInAnyOrderElementsOf(this.members);
	}

	@Test
	void afterHalfASecondAnIdleMemberThatHasSentAShareIsPreferred() {
		answer(start(100));
		Request answered = requestsWithin(10).get(0);
		answer(answered);
		assertThat(requestsWithin(480)).isEmpty();
		assertThat(requestsWithin(20)).hasSize(SHARES - 2)
			.allMatch(Request::isReferred)
			.map(Request::to)
			.startsWith(this.seed, answered.to)
			.doesNotHaveDuplicates();
	}

	@Test
	void aLateJoinerAsksOnlyMembersThatHaveSentAShareAsSeedsAndWaitsLonger() {
		answer(start(100, 10_000));
		assertThat(requestsWithin(2190)).isNotEmpty().allMatch(Request::isReferred);
		assertThat(requestsWithin(2200)).singleElement().matches((each) -> each.to == this.seed && !each.isReferred);
	}

	@Test
	void aSeedIsAskedAgainAsSoonAsAReferralStaysSilent() {
		refuse(start(4));
		assertThat(requestsWithin(540)).map(Request::to).singleElement().isIn(this.members);
		assertThat(requestsWithin(70)).map(Request::to).contains(this.seed);
	}

	@Test
	void aBusySeedIsLeftAloneWhileItsReferralsAnswer() {
		refuse(start(4));
		for (int i = 0; i < 10; i++) {
			List<Request> requests = requestsWithin(110);
			assertThat(requests).map(Request::to).singleElement().isIn(this.members);
			refuse(requests.get(0));
		}
	}

	@Test
	void aHelperThatHasBecomeUnreachableIsNoLongerPreferred() {
		answer(start(100));
		this.joiner.engine.onUnreachable(this.harness.now, this.seed.address, UnreachableReason.REFUSED);
		assertThat(requestsWithin(2300)).map(Request::to).doesNotContain(this.seed);
		assertThat(requestsWithin(500)).as("although it is late")
			.map(Request::to)
			.isNotEmpty()
			.isSubsetOf(this.members);
	}

	/** Each share takes longer than the timeout, and all take twenty times as long. */
	@Test
	void anAttemptDoesNotEndWhileSharesKeepArriving() {
		int sequence = start(3).sequence;
		for (int frame = 0; frame < 2 * SHARES; frame++) {
			this.harness.run(2 * EngineHarness.SECOND);
			sendFrame(new Request(this.seed, sequence, false, frame / 2), /* isLast= */ frame % 2 == 1);
		}
		assertJoinedAtTheFirstAttempt();
	}

	@ParameterizedTest
	@ValueSource(ints = { 200, 3000 })
	void aJoinerThatReachesOnlyItsSeedGetsAllSharesFromIt(int timeoutMillis) {
		answer(start(100, timeoutMillis));
		for (int i = 0; i < 400; i++) {
			requestsWithin(10).stream().filter((request) -> request.to == this.seed).forEach(this::answer);
		}
		assertJoinedAtTheFirstAttempt();
	}

	/** Each share arrives just after its attempt has failed. */
	@Test
	void aJoinerOnABadLinkKeepsItsSharesAcrossFailedAttempts() {
		int sequence = start(3).sequence;
		for (int share = 0; share < SHARES; share++) {
			this.harness.run(3100 * EngineHarness.MILLI);
			assertThat(this.joiner.count(Counter.JOIN_ATTEMPTS)).isEqualTo(share + 1);
			answer(new Request(this.seed, sequence, false, share));
		}
		assertThat(this.joiner.engine.phase()).isEqualTo(NodePhase.JOINED);
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, SHARES })
	void aRestartedSoleSeedServesNobodyUntilItHasAllItsShares(int count) {
		this.joiner = this.harness.cluster(1, (config) -> config).get(0);
		this.seed.introduce(this.joiner);
		this.joiner.engine.catchUp(this.harness.now);
		int sequence = requestsWithin(5).get(0).sequence;
		TestPeer asker = this.harness.peer("asker");
		for (int share = 0; share < SHARES; share++) {
			answer(new Request(this.seed, sequence, false, share));
			asker.tellByConnection(this.joiner, (packet) -> {
				packet.join(5, false, 1, new SnapshotShare(0, count));
				asker.record(packet);
			});
			assertThat(asker.hear((share < SHARES - 1) ? "busy" : "snapshot")).hasSize(1);
		}
	}

	private void assertJoinedAtTheFirstAttempt() {
		assertThat(this.joiner.count(Counter.JOIN_ATTEMPTS)).as("failed attempts").isZero();
		assertThat(this.joiner.engine.phase()).isEqualTo(NodePhase.JOINED);
	}

	private List<Request> requestsWithin(int millis) {
		this.harness.run(millis * EngineHarness.MILLI);
		List<Request> requests = new ArrayList<>();
		for (EngineHarness.Packet packet : this.joiner.sent()) {
			packet.lines()
				.stream()
				.map(REQUEST::matcher)
				.filter(Matcher::matches)
				.forEach((join) -> requests
					.add(new Request(this.harness.peers.get(packet.to()), Integer.parseInt(join.group(1)),
							Boolean.parseBoolean(join.group(2)), Integer.parseInt(join.group(3)))));
		}
		this.harness.sent.clear();
		return requests;
	}

	private void answer(Request request) {
		sendFrame(request, /* isLast= */ true);
	}

	private void sendFrame(Request request, boolean isLast) {
		sendWithMembers(request.to, (packet) -> {
			packet.snapshot(request.sequence, new SnapshotShare(request.share, SHARES));
			if (isLast) {
				packet.markLast();
			}
		});
	}

	private void refuse(Request request) {
		sendWithMembers(request.to, (packet) -> packet.busy(request.sequence));
	}

	private void sendWithMembers(TestPeer sender, Consumer<PacketEncoder> message) {
		sender.tellByConnection(this.joiner, (packet) -> {
			packet.markSecondHand();
			message.accept(packet);
			this.members.forEach((member) -> member.record(packet, 60_000));
		});
	}

	private record Request(TestPeer to, int sequence, boolean isReferred, int share) {
	}

}
