package io.gossip.boot.discovery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntFunction;

import io.gossip.ClusterEvent;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.ServiceMetadata;
import io.gossip.boot.discovery.OutlierDetector.Failure;
import io.gossip.diagnostics.NodeStatus;
import io.gossip.node.GossipNode;
import io.gossip.simulator.LinkProfile;
import io.gossip.simulator.Partition;
import io.gossip.simulator.SimulatedNode;
import io.gossip.simulator.Simulation;
import io.gossip.spi.NodeServices;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.MethodBeforeAdvice;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.target.SingletonTargetSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests in virtual time which instances a caller avoids when calls do not return. The
 * nodes are real. A call takes a given time, and returns only once both sides are
 * running.
 */
class FreezeDetectorTests {

	private static final Duration QUICK = Duration.ofMillis(5);

	private static final Duration SECOND = Duration.ofSeconds(1);

	private static final Duration TEN_SECONDS = Duration.ofSeconds(10);

	private final Simulation world = Simulation.builder().nodes(5).build();

	private final SimulatedNode caller = this.world.node(0);

	private final SimulatedNode first = this.world.node(1);

	private final Map<Member, SimulatedNode> instances = new LinkedHashMap<>();

	private final List<Member> changed = new ArrayList<>();

	private final OutlierDetector outliers;

	private IntFunction<Duration> latencyOfFirst = (call) -> QUICK;

	private Duration callInterval = Duration.ofMillis(10);

	private int turn;

	private int callsToFirst;

	private int pings;

	FreezeDetectorTests() {
		GossipNode node = this.caller.gossipNode();
		ProxyFactory counting = new ProxyFactory(NodeServices.class, new SingletonTargetSource(node.services()));
		counting.addAdvice((MethodBeforeAdvice) (method, arguments,
				target) -> this.pings += method.getName().equals("ping") ? 1 : 0);
		this.outliers = new OutlierDetector(node.cluster()::probe, node.cluster()::view,
				(NodeServices) counting.getProxy());
		this.outliers.onChange(this.changed::add);
		this.world.startConverged();
		this.world.nodes().subList(1, 5).forEach((each) -> this.instances.put(memberOf(each), each));
	}

	@ParameterizedTest
	@CsvSource({ "10, 8", "200, 1" })
	void aFrozenInstanceGetsAHandfulOfCallsAndIsBackAsSoonAsItsNodeAnswers(int intervalMillis, int maxLost) {
		this.callInterval = Duration.ofMillis(intervalMillis);
		warmUp();
		// Only the node's answer can then show that the instance is back.
		this.latencyOfFirst = (call) -> TEN_SECONDS;
		this.first.pause();
		call(Duration.ofMillis(1800));
		assertThat(this.callsToFirst).isBetween(1, maxLost);
		assertThat(avoided()).containsExactly(this.first);

		this.first.resume();
		this.world.run(Duration.ofMillis(10));
		assertThat(avoided()).isEmpty();
		assertThat(this.changed).containsExactly(memberOf(this.first), memberOf(this.first));
	}

	@Test
	void aShortFreezeCausesNoSuspicionEventOrWarning() {
		warmUp();
		List<ClusterEvent> events = new ArrayList<>();
		this.caller.cluster().subscribe(events::add);
		for (int i = 0; i < 5; i++) {
			this.first.pause(SECOND);
			call(TEN_SECONDS);
		}
		NodeStatus status = this.caller.gossipNode().diagnostics().status();
		assertThat(this.changed).hasSize(10);
		assertThat(events).isEmpty();
		assertThat(status.suspicions()).isZero();
		assertThat(status.warnings()).isEmpty();
	}

	@Test
	void thePingsEndWhenTheFailureDetectorTakesOver() {
		warmUp();
		this.first.vanish();
		call(TEN_SECONDS);
		assertThat(this.caller.stateOf(this.first)).isEqualTo(MemberState.FAILED);
		assertThat(this.pings).isBetween(3, 12);
	}

	@ParameterizedTest
	@CsvSource({ "5, 10", "5, 1000", "400, 10", "400, 1000", "3000, 1000" })
	void nobodyIsPingedWhileCallsTakeAsLongAsUsual(int latencyMillis, int intervalMillis) {
		this.latencyOfFirst = (call) -> Duration.ofMillis(latencyMillis + call % 3 * latencyMillis / 4);
		this.callInterval = Duration.ofMillis(intervalMillis);
		warmUp();
		call(Duration.ofSeconds(30));
		assertThat(this.pings).isZero();
	}

	@Test
	void anInstanceThatServesSlowRequestsLosesNoCallsAndGetsAtMostTenPingsASecond() {
		warmUp();
		this.latencyOfFirst = (call) -> TEN_SECONDS;
		call(TEN_SECONDS);
		assertThat(this.changed).isEmpty();
		assertThat(this.callsToFirst).isEqualTo(250);
		assertThat(this.pings).isBetween(1, 100);
	}

	@Test
	void aLongPollOrACancelledCallCostsOnePing() {
		warmUp();
		this.world.run(SECOND);
		this.outliers.onStart(memberOf(this.first), "never ends");
		this.world.run(Duration.ofMinutes(2));
		assertThat(this.changed).isEmpty();
		assertThat(this.pings).isOne();
	}

	@ParameterizedTest
	@ValueSource(ints = { 3, 10 })
	void longPollsAmongQuickCallsDoNotHideAFreeze(int period) {
		this.latencyOfFirst = (call) -> (call % period == 1) ? TEN_SECONDS : QUICK;
		call(Duration.ofSeconds(35));
		this.first.pause();
		call(Duration.ofMillis(400));
		assertThat(avoided()).containsExactly(this.first);
	}

	@Test
	void aPauseOfTheCallerIsNoFreezeWheneverItBegins() {
		this.world.linkFrom(this.first, LinkProfile.ofLatency(Duration.ofMillis(10)));
		warmUp();
		for (int millis = 0; millis < 300; millis += 5) {
			this.outliers.onStart(memberOf(this.first), "slow");
			this.world.run(Duration.ofMillis(millis));
			this.caller.pause(SECOND);
			this.world.run(SECOND.multipliedBy(3));
		}
		assertThat(this.pings).isGreaterThanOrEqualTo(60);
		assertThat(this.changed).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(ints = { 40, 150, 300 })
	void aDistantInstanceIsNotFrozen(int oneWayMillis) {
		moveFirstToAServiceOfItsOwn();
		LinkProfile far = LinkProfile.ofLatency(Duration.ofMillis(oneWayMillis));
		this.world.linkFrom(this.first, far);
		this.world.linkTo(this.first, far);
		this.latencyOfFirst = (call) -> QUICK.plusMillis(2L * oneWayMillis);
		warmUp();
		this.latencyOfFirst = (call) -> Duration.ofMinutes(1);
		call(Duration.ofSeconds(30));
		assertThat(this.pings).isPositive();
		assertThat(this.changed).isEmpty();
	}

	@Test
	void oneLostPingCostsNoCalls() {
		warmUp();
		this.latencyOfFirst = (call) -> TEN_SECONDS;
		Partition cut = this.world.isolate(this.first);
		for (int i = 0; i < 100 && this.pings == 0; i++) {
			call(this.callInterval);
		}
		assertThat(this.pings).isOne();
		cut.heal();
		call(SECOND);
		assertThat(this.changed).isEmpty();
	}

	@Test
	void anUnansweredPingIsRepeatedUntilTheNetworkIsBack() {
		warmUp();
		this.latencyOfFirst = (call) -> TEN_SECONDS;
		Partition cut = this.world.isolate(this.first);
		call(SECOND);
		assertThat(avoided()).containsExactly(this.first);
		cut.heal();
		call(Duration.ofMillis(300));
		assertThat(avoided()).isEmpty();
	}

	@Test
	void thePingPassesWhereUdpIsBlocked() {
		this.world.blockUdp((from, to) -> true);
		warmUp();
		this.latencyOfFirst = (call) -> TEN_SECONDS;
		call(TEN_SECONDS);
		assertThat(this.pings).isPositive();
		assertThat(this.changed).isEmpty();
	}

	@Test
	void aCallerThatHasLeftAvoidsNobodyBecauseItCannotAsk() {
		warmUp();
		this.caller.gossipNode().leave();
		this.latencyOfFirst = (call) -> TEN_SECONDS;
		call(SECOND);
		assertThat(this.pings).isPositive();
		assertThat(this.changed).isEmpty();
	}

	@Test
	void togetherWithEjectionAtMostHalfOfAServiceIsAvoided() {
		warmUp();
		this.world.run(SECOND);
		failThreeCalls(this.world.node(4));
		this.world.nodes().subList(1, 4).forEach(SimulatedNode::pause);
		call(Duration.ofMillis(500));
		assertThat(avoided()).hasSize(2).contains(this.world.node(4));
	}

	@Test
	void callsThatTimedOutDuringAFreezeDoNotKeepTheInstanceEjected() {
		warmUp();
		this.latencyOfFirst = (call) -> TEN_SECONDS;
		this.first.pause(SECOND);
		call(Duration.ofMillis(900));
		failThreeCalls(this.first);
		call(Duration.ofMillis(120));
		assertThat(avoided()).isEmpty();
	}

	@Test
	void aFreezeDoesNotEndAnEjectionThatBeganBeforeIt() {
		warmUp();
		this.world.run(SECOND);
		this.latencyOfFirst = (call) -> TEN_SECONDS;
		failThreeCalls(this.first);
		call(Duration.ofMillis(900));
		this.first.pause(Duration.ofMillis(600));
		call(SECOND);
		assertThat(this.pings).isGreaterThan(2);
		assertThat(this.callsToFirst).as("the trial call").isOne();
	}

	@Test
	void anInstanceThatOnlyTheCallerCannotPingGetsItsCallsBackAndIsWatchedAgainAfterTheRepair() {
		moveFirstToAServiceOfItsOwn();
		warmUp();
		Set<SimulatedNode> pair = Set.of(this.caller, this.first);
		Partition cut = this.world.partitionPairs((from, to) -> pair.contains(from) && pair.contains(to));
		this.latencyOfFirst = (call) -> Duration.ofHours(1);
		call(TEN_SECONDS);
		this.callsToFirst = 0;
		call(TEN_SECONDS);
		assertThat(this.callsToFirst).isEqualTo(250);
		assertThat(this.pings).isEqualTo(12);

		cut.heal();
		call(Duration.ofMinutes(1));
		this.first.pause();
		call(SECOND);
		assertThat(avoided()).containsExactly(this.first);
	}

	@ParameterizedTest
	@ValueSource(ints = { 40, 100 })
	void theLatencyOfCallsIsNotTakenForDistance(int latencyMillis) {
		this.latencyOfFirst = (call) -> Duration.ofMillis(latencyMillis);
		warmUp();
		this.first.pause();
		call(Duration.ofMillis(450));
		assertThat(avoided()).containsExactly(this.first);
	}

	@Test
	void anAnsweredCallEndsAFreezeAlthoughThePingsAreLost() {
		warmUp();
		this.latencyOfFirst = (call) -> SECOND;
		this.world.isolate(this.first);
		call(Duration.ofMillis(900));
		assertThat(avoided()).containsExactly(this.first);
		this.world.run(Duration.ofMillis(200));
		assertThat(avoided()).isEmpty();
	}

	@Test
	void theProcessThatReplacesAFrozenOneGetsCallsAtOnce() {
		warmUp();
		this.latencyOfFirst = (call) -> TEN_SECONDS;
		Member frozen = memberOf(this.first);
		this.first.vanish();
		call(Duration.ofMillis(500));
		assertThat(this.outliers.isFrozen(frozen)).isTrue();
		this.first.restartElsewhere();
		assertThat(this.world.runUntil((now) -> memberOf(this.first).startId() != frozen.startId(), TEN_SECONDS))
			.isTrue();
		assertThat(this.outliers.isFrozen(memberOf(this.first))).isFalse();
	}

	/** No other instance then shows that its calls hang, which would eject it. */
	private void moveFirstToAServiceOfItsOwn() {
		this.first.gossipNode().services().putLibraryMetadata(ServiceMetadata.SERVICE, "reports");
		this.world.run(SECOND);
		this.instances.remove(memberOf(this.first));
		this.instances.put(memberOf(this.first), this.first);
	}

	private void failThreeCalls(SimulatedNode node) {
		for (int i = 0; i < Callee.MAX_UNANSWERED; i++) {
			this.outliers.onFailure(memberOf(node), "call", Failure.SILENT);
		}
	}

	private void warmUp() {
		call(TEN_SECONDS);
		this.callsToFirst = 0;
		this.pings = 0;
	}

	/** Calls the instances in turn for some time. */
	private void call(Duration duration) {
		for (long left = duration.dividedBy(this.callInterval); left > 0; left--) {
			List<Member> targets = targets();
			Member target = targets.get(this.turn++ % targets.size());
			Object call = new Object();
			this.outliers.onStart(target, call);
			answerAfter(target.id().equals(this.first.id()) ? this.latencyOfFirst.apply(this.callsToFirst++) : QUICK,
					target, call);
			this.world.run(this.callInterval);
		}
	}

	private void answerAfter(Duration delay, Member target, Object call) {
		this.world.after(delay, () -> {
			if (this.instances.get(target).isResponsive() && this.caller.isResponsive()) {
				this.outliers.onAnswer(target, call);
			}
			else {
				answerAfter(Duration.ofMillis(50), target, call);
			}
		});
	}

	private List<Member> targets() {
		return this.outliers.withoutEjected(List.copyOf(this.instances.keySet()));
	}

	private List<SimulatedNode> avoided() {
		Map<Member, SimulatedNode> avoided = new LinkedHashMap<>(this.instances);
		targets().forEach(avoided::remove);
		return List.copyOf(avoided.values());
	}

	private Member memberOf(SimulatedNode node) {
		return this.caller.view().find(node.id()).orElseThrow().member();
	}

}
