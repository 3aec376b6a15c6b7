package io.gossip.boot.discovery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.random.RandomGenerator;

import io.gossip.Member;
import io.gossip.ServiceMetadata;
import io.gossip.simulator.SimulatedNode;
import io.gossip.simulator.Simulation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests in virtual time which of three instances a caller ejects if it never learns that
 * a call has failed, because its calls are cancelled. The nodes are real, and well.
 */
class HungInstanceTests {

	private static final Duration QUICK = Duration.ofMillis(5);

	private static final Duration NEVER = Duration.ofDays(1);

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private final Simulation world = Simulation.builder().nodes(4).build();

	private final SimulatedNode caller = this.world.node(0);

	private final OutlierDetector outliers = OutlierDetector.of(this.caller.gossipNode());

	private final RandomGenerator random = new SplittableRandom(1);

	private final Set<Member> everEjected = new HashSet<>();

	private final List<Member> instances = new ArrayList<>();

	private final Member first;

	private Duration interval = Duration.ofMillis(50);

	private int turn;

	HungInstanceTests() {
		this.world.startConverged();
		this.world.nodes().subList(1, 4).forEach((node) -> this.instances.add(join(node, "quotes")));
		this.first = this.instances.get(0);
		this.outliers.onChange((member) -> this.everEjected.addAll(this.outliers.ejected()));
	}

	@ParameterizedTest
	@ValueSource(ints = { 2, 50, 1000 })
	void aHungInstanceIsEjectedAfterAboutTenSecondsAndIsBackWhenItAnswers(int intervalMillis) {
		this.interval = Duration.ofMillis(intervalMillis);
		call(Duration.ofSeconds(3), (member) -> QUICK);
		call(Duration.ofSeconds(9), this::firstHangs);
		assertThat(this.everEjected).isEmpty();
		call(Duration.ofSeconds(3), this::firstHangs);
		assertThat(this.outliers.ejected()).containsExactly(this.first);
		assertThat(call(MINUTE, this::firstHangs)).as("trial calls").isBetween(4, 9);
		assertThat(warnings()).singleElement().asString().contains("has not answered any call");

		call(Duration.ofSeconds(15), (member) -> QUICK);
		assertThat(this.outliers.withoutEjected(this.instances)).isEqualTo(this.instances);
		assertThat(warnings()).isEmpty();
		assertThat(this.everEjected).containsExactly(this.first);
	}

	@Test
	void anInstanceThatHasNeverAnsweredIsEjected() {
		call(Duration.ofSeconds(12), this::firstHangs);
		assertThat(this.outliers.ejected()).containsExactly(this.first);
	}

	@Test
	void anInstanceThatDeregistersIsNoLongerReportedAsEjected() {
		call(Duration.ofSeconds(12), this::firstHangs);
		assertThat(this.outliers.ejected()).containsExactly(this.first);
		this.world.node(1).gossipNode().services().putLibraryMetadata(ServiceMetadata.UNREGISTERED, "true");
		this.world.run(Duration.ofSeconds(2));
		assertThat(this.outliers.ejected()).isEmpty();
	}

	@Test
	void aHungInstanceOfASlowServiceIsEjectedLater() {
		Duration slow = Duration.ofSeconds(8);
		call(MINUTE, (member) -> slow);
		call(Duration.ofSeconds(30), (member) -> member.equals(this.first) ? NEVER : slow);
		assertThat(this.everEjected).isEmpty();
		call(Duration.ofSeconds(15), (member) -> member.equals(this.first) ? NEVER : slow);
		assertThat(this.everEjected).containsExactly(this.first);
	}

	@Test
	void oneOfTwoHungInstancesKeepsItsCalls() {
		call(MINUTE, (member) -> member.equals(this.instances.get(2)) ? QUICK : NEVER);
		assertThat(this.outliers.ejected()).hasSize(2);
		assertThat(this.outliers.regularlyCalled(this.instances)).hasSize(2);
	}

	@ParameterizedTest
	@CsvSource({ "50, 15, 15", "50, 12, 30", "1000, 12, 30", "4000, 12, 30", "50, 600, 600" })
	void aServiceThatBecomesSlowEverywhereLosesNoInstance(int intervalMillis, int minSeconds, int maxSeconds) {
		this.interval = Duration.ofMillis(intervalMillis);
		call(MINUTE, (member) -> QUICK);
		// The first instance is affected a little earlier than the others.
		call(Duration.ofSeconds(1), (member) -> member.equals(this.first) ? Duration.ofSeconds(minSeconds) : QUICK);
		call(Duration.ofMinutes(3),
				(member) -> Duration.ofMillis(this.random.nextInt(1000 * minSeconds, 1000 * maxSeconds + 1)));
		assertThat(this.everEjected).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "50, 0.1", "50, 0.5", "200, 0.3" })
	void longPollsAndCancelledCallsBesideAnsweredOnesEjectNobody(int intervalMillis, double share) {
		this.interval = Duration.ofMillis(intervalMillis);
		call(Duration.ofMinutes(5),
				(member) -> (this.random.nextDouble() >= share) ? QUICK : this.random.nextBoolean() ? MINUTE : NEVER);
		assertThat(this.everEjected).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(ints = { 1000, 3000 })
	void threeLongPollsInARowEjectNobodyAtALowRate(int intervalMillis) {
		this.interval = Duration.ofMillis(intervalMillis);
		call(MINUTE, (member) -> Duration.ofSeconds(30));
		call(Duration.ofMinutes(20), (member) -> (this.random.nextDouble() < 0.3) ? Duration.ofSeconds(30) : QUICK);
		assertThat(this.everEjected).isEmpty();
	}

	@Test
	void anInstanceThatLeavesASlowServiceDoesNotMakeTheOthersLookHung() {
		call(MINUTE, (member) -> QUICK);
		call(Duration.ofSeconds(1), (member) -> member.equals(this.first) ? QUICK : MINUTE);
		call(Duration.ofSeconds(5), (member) -> MINUTE);
		this.world.node(1).gossipNode().leave();
		this.instances.remove(this.first);
		call(MINUTE, (member) -> MINUTE);
		assertThat(this.everEjected).isEmpty();
	}

	@Test
	void theAnswerToACallFromBeforeASlowdownProvesNothing() {
		start(this.instances.get(1), Duration.ofMillis(600));
		call(Duration.ofMillis(500), (member) -> MINUTE);
		this.world.run(Duration.ofSeconds(30));
		assertThat(this.everEjected).isEmpty();
	}

	@Test
	void aCallThatWasCancelledLongAgoDoesNotMakeNewOnesOverdue() {
		Duration slow = Duration.ofSeconds(2);
		start(this.first, NEVER);
		this.world.run(QUICK);
		start(this.instances.get(1), QUICK);
		this.world.run(MINUTE);
		start(this.first, slow);
		start(this.first, slow);
		this.world.run(MINUTE);
		assertThat(this.everEjected).isEmpty();
	}

	@Test
	void theAnswersOfAnotherServiceProveNothing() {
		this.instances.set(2, join(this.world.node(3), "orders"));
		call(MINUTE, (member) -> member.equals(this.instances.get(2)) ? QUICK : NEVER);
		assertThat(this.everEjected).isEmpty();
	}

	@Test
	void callsThatWereLostInAnOutageDoNotCountAfterIt() {
		this.world.node(1).pause(Duration.ofSeconds(20));
		call(Duration.ofSeconds(2), this::firstHangs);
		this.world.run(MINUTE);
		assertThat(this.everEjected).isEmpty();
	}

	private Duration firstHangs(Member member) {
		return member.equals(this.first) ? NEVER : QUICK;
	}

	/** Calls the instances in turn, and returns how many calls the first has got. */
	private int call(Duration duration, Function<Member, Duration> latency) {
		int callsToFirst = 0;
		for (long left = duration.dividedBy(this.interval); left > 0; left--) {
			List<Member> targets = this.outliers.withoutEjected(this.instances);
			Member target = targets.get(this.turn++ % targets.size());
			callsToFirst += target.equals(this.first) ? 1 : 0;
			start(target, latency.apply(target));
			this.world.run(this.interval);
		}
		return callsToFirst;
	}

	private void start(Member target, Duration latency) {
		Object call = new Object();
		this.outliers.onStart(target, call);
		this.world.after(latency, () -> this.outliers.onAnswer(target, call));
	}

	private Member join(SimulatedNode node, String service) {
		node.gossipNode().services().updateLibraryMetadata((entries) -> {
			entries.put(ServiceMetadata.SERVICE, service);
			entries.put(ServiceMetadata.HTTP_PORT, "80");
		});
		this.world.run(Duration.ofSeconds(2));
		return this.caller.view().find(node.id()).orElseThrow().member();
	}

	private List<String> warnings() {
		return this.caller.gossipNode().diagnostics().status().warnings();
	}

}
