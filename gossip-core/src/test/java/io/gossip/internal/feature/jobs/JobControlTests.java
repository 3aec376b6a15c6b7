package io.gossip.internal.feature.jobs;

import java.io.IOException;
import java.lang.ref.Reference;
import java.lang.reflect.UndeclaredThrowableException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.gossip.ClusterJobs;
import io.gossip.GossipCluster;
import io.gossip.GossipException;
import io.gossip.config.InstanceStatus;
import io.gossip.config.Settings;
import io.gossip.diagnostics.JobStatus;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.feature.ownership.Fleet;
import io.gossip.micrometer.GossipMetrics;
import io.gossip.simulator.SimulatedNode;
import io.gossip.testing.CapturedLog;
import io.gossip.testing.Sweep;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

/**
 * An operator can stop, pause, explain and repeat a job, also through crashes and
 * deployments.
 */
class JobControlTests {

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private static final Timetable EVERY_MINUTE = Timetable
		.of((time) -> time.truncatedTo(ChronoUnit.MINUTES).plus(MINUTE));

	private static final Timetable NEXT_YEAR = Timetable.of((time) -> time.plus(Duration.ofDays(365)));

	private final List<Instant> times = new ArrayList<>();

	/** The runs that go on until a test completes them. */
	private final List<CompletableFuture<Void>> held = new ArrayList<>();

	private boolean isHeld;

	private Fleet fleet;

	private static Instant minute(double minutes) {
		return Fleet.EPOCH.plusMillis(Math.round(60_000 * minutes));
	}

	private CompletionStage<?> run(Instant time) {
		this.times.add(time);
		if (!this.isHeld) {
			return CompletableFuture.completedStage(null);
		}
		this.held.add(new CompletableFuture<>());
		return this.held.get(this.held.size() - 1);
	}

	private void release() {
		this.isHeld = false;
		this.held.forEach((run) -> run.complete(null));
	}

	private void start(int instances, Timetable timetable, Duration timeout) {
		this.fleet = new Fleet((node) -> {
			NodeJobs jobs = (NodeJobs) node.cluster().jobs();
			((timeout != null) ? jobs.withTimeout(timeout) : jobs).declare("job", Duration.ZERO, timetable, this::run);
		});
		this.fleet.start(instances);
	}

	private static JobStatus statusAt(SimulatedNode node) {
		return node.gossipNode().diagnostics().job("job").orElseThrow();
	}

	private List<JobStatus> statuses() {
		return this.fleet.instances.stream().map(JobControlTests::statusAt).toList();
	}

	private SimulatedNode owner() {
		return this.fleet.instances.stream()
			.filter((node) -> node.cluster().localMember().equals(statusAt(node).owner()))
			.findFirst()
			.orElseThrow();
	}

	/** Returns the jobs of an instance that is not the owner. */
	private ClusterJobs other() {
		return this.fleet.instances.stream()
			.filter((node) -> !node.cluster().localMember().equals(statusAt(node).owner()))
			.findFirst()
			.orElseThrow()
			.cluster()
			.jobs();
	}

	private void crashAndDeploy() {
		this.fleet.crash(owner());
		this.fleet.start(1).deploy();
	}

	private static long failuresAt(SimulatedNode node) {
		return Counters.of(node.gossipNode().diagnostics()).jobs().get("job").failures().get();
	}

	@Test
	void aRunThatIgnoresItsTimeoutFailsAtOnceAndHoldsBackTheNextOneThroughAHandover() {
		this.isHeld = true;
		start(3, EVERY_MINUTE, Duration.ofSeconds(30));
		SimulatedNode first = owner();
		this.fleet.runUntil(minute(1.45));
		assertThat(this.fleet.warnings()).isEmpty();
		this.fleet.runUntil(minute(1.55));
		assertThat(failuresAt(first)).isOne();
		assertThat(this.fleet.warnings()).singleElement()
			.asString()
			.contains("job 'job' goes on after its timeout of 30s");
		first.gossipNode().setInstanceStatus(InstanceStatus.OUT_OF_SERVICE);
		this.fleet.runUntil(minute(3.5));
		assertThat(this.times).containsExactly(minute(1));
		assertThat(statuses()).allSatisfy((job) -> {
			assertThat(job.lastRun().outcome()).isEqualTo(JobStatus.Outcome.FAILED);
			assertThat(job.lastRun().failure()).isEqualTo("timeout of 30s");
			assertThat(job.runningFor().toMinutes()).isEqualTo(2);
		});

		release();
		this.fleet.run(5);
		assertThat(this.times).containsExactly(minute(1), minute(3));
		assertThat(failuresAt(first)).isOne();
		assertThat(this.fleet.warnings()).isEmpty();
	}

	@Test
	void aRunThatHasTimedOutIsNotRepeatedAfterACrashOrADeployment() {
		this.isHeld = true;
		start(3, Timetable.ofRate(Duration.ofHours(1)), Duration.ofSeconds(30));
		this.fleet.run(40);
		crashAndDeploy();
		assertThat(this.times).hasSize(1);
		assertThat(statuses()).extracting((job) -> job.lastRun().failure(), JobStatus::runningFor, JobStatus::schedule)
			.containsOnly(tuple("timeout of 30s", null, "fixed rate 1h, timeout 30s"));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void theLogAndTheFailureSayHowARunHasEndedAfterItsTimeout(boolean isCompleted) {
		this.isHeld = true;
		start(2, EVERY_MINUTE, Duration.ofSeconds(10));
		this.fleet.runUntil(minute(1.5));
		try (CapturedLog log = new CapturedLog()) {
			if (!isCompleted) {
				this.held.get(0).completeExceptionally(new IllegalStateException("the late cause"));
			}
			release();
			this.fleet.run(1);
			assertThat(log.text()).contains(isCompleted ? "has completed after 29" : "the late cause");
		}
		assertThat(statuses()).extracting((job) -> job.lastRun().failure())
			.containsOnly("timeout of 10s" + (isCompleted ? ", but completed after all" : ""));
		assertThat(failuresAt(owner())).isOne();
	}

	@Test
	void aFailureStaysThroughRequestedScheduledAndRepeatedRunsUntilOneSucceeds() {
		this.isHeld = true;
		start(3, EVERY_MINUTE, null);
		this.fleet.runUntil(minute(1.1));
		assertThatLastRunIs(JobStatus.Outcome.RUNNING, null);
		this.held.get(0).completeExceptionally(new IOException());
		other().runNow("job");
		this.fleet.run(1);
		assertThatLastRunIs(JobStatus.Outcome.RUNNING, "java.io.IOException");
		this.held.get(1).completeExceptionally(new IllegalStateException());
		this.fleet.runUntil(minute(2.1));
		assertThatLastRunIs(JobStatus.Outcome.RUNNING, "java.lang.IllegalStateException");
		this.fleet.crash(owner());
		this.fleet.runUntil(minute(2.9));
		assertThat(this.times).endsWith(minute(2), minute(2));
		assertThatLastRunIs(JobStatus.Outcome.RUNNING, "java.lang.IllegalStateException");
		this.held.get(3).complete(null);
		this.fleet.run(1);
		assertThatLastRunIs(JobStatus.Outcome.SUCCEEDED, null);
		this.fleet.runUntil(minute(3.1));
		assertThatLastRunIs(JobStatus.Outcome.RUNNING, null);
	}

	@Test
	void aJobStaysFailedDuringTheRunAfterAnAbandonedOne() {
		this.isHeld = true;
		start(3, NEXT_YEAR, null);
		other().runNow("job");
		this.fleet.run(1);
		this.fleet.crash(owner());
		this.fleet.run(40);
		assertThatLastRunIs(JobStatus.Outcome.ABANDONED, null);
		other().runNow("job");
		this.fleet.run(1);
		assertThatLastRunIs(JobStatus.Outcome.RUNNING, "abandoned");
	}

	private void assertThatLastRunIs(JobStatus.Outcome outcome, String failure) {
		assertThat(statuses()).extracting((job) -> job.lastRun().outcome(), (job) -> job.lastRun().failure())
			.containsOnly(tuple(outcome, failure));
	}

	@Test
	void aSecondPauseKeepsTheTimeInstanceAndUserOfTheFirstAndTheGaugeCountsFromThere() {
		start(2, EVERY_MINUTE, null);
		MeterRegistry registry = new SimpleMeterRegistry();
		GossipMetrics metrics = new GossipMetrics(this.fleet.get(1).gossipNode());
		metrics.bindTo(registry);
		Gauge paused = registry.get("gossip.jobs.paused").gauge();
		assertThat(paused.value()).isZero();
		this.fleet.get(0).gossipNode().services().setJobPaused("job", true, "first");
		JobStatus.Pause pause = statusAt(this.fleet.get(0)).pause();
		assertThat(paused.value()).isOne();
		this.fleet.run(100);
		assertThat(this.fleet.get(1).gossipNode().services().setJobPaused("job", true, "second").isConfirmed())
			.isTrue();
		assertThat(statuses()).extracting(JobStatus::pause).containsOnly(pause);
		assertThat(paused.value()).isBetween(100.0, 101.0);
		other().resume("job");
		assertThat(paused.value()).isZero();
		Reference.reachabilityFence(metrics);
	}

	@Test
	void aFixedDelayCountsFromWhenARunReturnsAfterItsTimeout() {
		this.isHeld = true;
		start(2, Timetable.ofDelay(MINUTE), Duration.ofSeconds(30));
		this.fleet.runUntil(minute(5));
		release();
		this.fleet.runUntil(minute(6.5));
		assertThat(this.times).hasSize(2).last().isEqualTo(minute(6));
	}

	@Test
	void runsWithinTheirTimeoutAreNotAffectedByIt() {
		start(2, EVERY_MINUTE, Duration.ofSeconds(1));
		this.fleet.runUntil(minute(3.5));
		assertThat(this.times).hasSize(3);
		assertThat(failuresAt(owner())).isZero();
		assertThat(this.fleet.warnings()).isEmpty();
		assertThatIllegalArgumentException()
			.isThrownBy(() -> other().withTimeout(Duration.ofMillis(10)).scheduleAtFixedRate("b", MINUTE, this::run))
			.withMessageContaining("timeout of the job 'b' is 10 ms");
	}

	@Test
	void everyInstanceShowsHowLongARunHasLastedAlsoAfterACrash() {
		this.isHeld = true;
		start(3, Timetable.ofDelay(Duration.ofSeconds(5)), null);
		this.fleet.crash(owner());
		this.fleet.run(1);
		assertThat(statuses()).extracting(JobStatus::runningFor).containsOnlyNulls();
		this.fleet.start(1).run(180);
		for (SimulatedNode node : this.fleet.instances) {
			MeterRegistry registry = new SimpleMeterRegistry();
			GossipMetrics metrics = new GossipMetrics(node.gossipNode());
			metrics.bindTo(registry);
			assertThat(registry.get("gossip.jobs.running").gauge().value()).isBetween(180.0, 190.0);
		}
		assertThat(other().runNow("job", null).mustWait()).isTrue();
		release();
		this.fleet.run(1);
		assertThat(other().runNow("job", null).mustWait()).isFalse();
	}

	@Test
	void theClassOfAnExceptionOutlastsTheInstancesThatKnewIt(@TempDir Path directory) {
		this.fleet = new Fleet((node, config) -> config.set(Settings.STATE_DIRECTORY, directory),
				(node) -> node.cluster().jobs().scheduleAtFixedRate("job", Duration.ofHours(1), (time) -> {
					throw new UndeclaredThrowableException(new IOException("password"));
				}));
		this.fleet.start(3);
		String instance = owner().name();
		crashAndDeploy();
		this.fleet.instances.forEach(SimulatedNode::crash);
		this.fleet.gateway().restart();
		this.fleet.run(5);
		this.fleet.instances.forEach(SimulatedNode::restart);
		this.fleet.run(30);
		assertThat(statuses()).extracting((job) -> job.lastRun().failure(), (job) -> job.lastRun().instance())
			.containsOnly(tuple("java.io.IOException", instance));
	}

	@Test
	void eachGivenTimeRunsOnceAndTheLastIsShownWhileTheScheduleStays() {
		start(3, Timetable.ofRate(Duration.ofHours(1)), null);
		Instant next = statusAt(owner()).nextTime();
		this.times.clear();
		this.isHeld = true;
		Stream.of(-1, -5, -9, -5).forEach((time) -> other().runNow("job", minute(time)));
		release();
		this.fleet.run(1);
		crashAndDeploy();
		assertThat(this.times).containsExactly(minute(-1), minute(-5), minute(-9));
		assertThat(statuses()).extracting((job) -> job.lastRun().scheduledTime(), JobStatus::nextTime)
			.containsOnly(tuple(minute(-9), next));
	}

	@Test
	void aFutureTimeAndTooManyRequestsAreRefused() {
		this.isHeld = true;
		start(2, Timetable.ofRate(Duration.ofHours(1)), null);
		assertThatIllegalArgumentException().isThrownBy(() -> other().runNow("job", minute(9)))
			.withMessageContaining("in the future");
		IntStream.range(0, 100).forEach((i) -> other().runNow("job", minute(-i)));
		assertThatExceptionOfType(GossipException.LimitReached.class).isThrownBy(() -> other().runNow("job"))
			.withMessageContaining("100 requests");
		SimulatedNode old = owner();
		this.fleet.instances.remove(old);
		old.leave();
		this.fleet.run(1);
		release();
		this.fleet.run(10);
		assertThat(this.times.subList(1, this.times.size()))
			.containsExactlyElementsOf(IntStream.range(0, 100).mapToObj((i) -> minute(-i)).toList());
	}

	@Test
	void noAcceptedRequestIsLostOrDoubledInDeployments() {
		this.fleet = new Fleet(
				(node) -> ((NodeJobs) node.cluster().jobs()).declare("job", Duration.ZERO, NEXT_YEAR, (time) -> {
					this.times.add(time);
					CompletableFuture<Void> done = new CompletableFuture<>();
					this.fleet.world.after(Duration.ofMillis(300), () -> done.complete(null));
					return done;
				}));
		this.fleet.start(2);
		List<Instant> accepted = new ArrayList<>();
		for (int round = 0; round < 20; round++) {
			this.fleet.add();
			SimulatedNode old = this.fleet.instances.remove(0);
			for (int i = 0; i < 12; i++) {
				if (i == 6) {
					old.leave();
				}
				accepted.add(minute(-accepted.size()));
				this.fleet.get(0).cluster().jobs().runNow("job", accepted.get(accepted.size() - 1));
				this.fleet.run(0.001 * round);
			}
			this.fleet.run(6);
			assertThat(Fleet.warningsOf(old)).isEmpty();
		}
		assertThat(this.times).containsExactlyInAnyOrderElementsOf(accepted);
		assertThat(this.fleet.warnings()).isEmpty();
	}

	@Test
	void aRequestWithoutASuccessorIsAWarning() {
		this.isHeld = true;
		start(1, Timetable.ofRate(Duration.ofHours(1)), null);
		this.fleet.get(0).cluster().jobs().runNow("job", minute(-1));
		try (CapturedLog log = new CapturedLog()) {
			this.fleet.stop(this.fleet.get(0));
			assertThat(log.linesWith("no successor")).singleElement()
				.asString()
				.contains("WARN", minute(-1).toString());
		}
	}

	@Test
	void aPauseOutlastsCrashesAndDeploymentsAndTheResumedJobWaitsForItsNextTime() {
		start(3, EVERY_MINUTE, null);
		List<Object> changes = new ArrayList<>();
		this.fleet.gateway().cluster().values().subscribe(changes::add);
		this.fleet.runUntil(minute(1.5));
		assertThat(this.fleet.get(0).gossipNode().services().setJobPaused("job", true, "operator"))
			.satisfies((result) -> assertThat(result.problem()).isNull())
			.returns(true, ClusterJobs.PauseResult::isConfirmed);
		String instance = this.fleet.get(0).name();
		crashAndDeploy();
		this.fleet.runUntil(minute(20.5));
		assertThat(statuses()).allSatisfy((job) -> {
			assertThat(job.pause()).isEqualTo(new JobStatus.Pause(minute(1.5), instance, "operator"));
			assertThat(job.overdue()).isZero();
			assertThat(job.owner()).isNotNull();
		});
		assertThatIllegalStateException().isThrownBy(() -> other().runNow("job"))
			.withMessageContainingAll("paused since " + minute(1.5), "'operator'");

		assertThat(other().resume("job")).extracting("isConfirmed", "problem", "skippedTime")
			.containsExactly(true, null, minute(20));
		this.fleet.crash(owner());
		this.fleet.runUntil(minute(21.5));
		other().runNow("job", minute(20));
		this.fleet.run(1);
		assertThat(this.times).containsExactly(minute(1), minute(21), minute(20));
		assertThat(this.fleet.warnings()).isEmpty();
		assertThat(changes).isEmpty();
		assertThat(this.fleet.gateway().cluster().values().entries()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aRateKeepsItsPhaseAndADelayBeginsAgainAfterAPause(boolean isRate) {
		start(2, isRate ? Timetable.ofRate(MINUTE) : Timetable.ofDelay(MINUTE), null);
		other().pause("job");
		Instant first = this.times.get(0);
		this.fleet.runUntil(first.plusSeconds(200));
		assertThat(other().resume("job").skippedTime()).isCloseTo(first.plusSeconds(isRate ? 180 : 60),
				within(1, ChronoUnit.SECONDS));
		this.fleet.run(65);
		assertThat(this.times).hasSize(2);
		assertThat(this.times.get(1)).isCloseTo(first.plusSeconds(isRate ? 240 : 260), within(1, ChronoUnit.SECONDS));
	}

	@Test
	void noRunBeginsAfterAPauseHasReturnedWheneverItIsMade() {
		start(3, Timetable.ofRate(Duration.ofMillis(100)), null);
		int rounds = Sweep.Cases.size(25, 100);
		for (int i = 0; i < rounds; i++) {
			other().resume("job");
			this.fleet.run(0.2);
			this.fleet.runUntil(statusAt(owner()).nextTime().plusMillis(95).plusNanos(i * 10_000_000L / rounds));
			this.fleet.get(i % 3).cluster().jobs().pause("job");
			int runs = this.times.size();
			SimulatedNode owner = owner();
			owner.gossipNode().setInstanceStatus(InstanceStatus.OUT_OF_SERVICE);
			this.fleet.run(1);
			owner.gossipNode().setInstanceStatus(InstanceStatus.UP);
			this.fleet.run(1);
			assertThat(this.times).hasSize(runs);
		}
		assertThat(this.times).hasSizeGreaterThan(2 * rounds);
	}

	@Test
	void aPauseLetsTheCurrentRunFinishAndDropsWaitingRequests() {
		this.isHeld = true;
		start(2, Timetable.ofRate(Duration.ofHours(1)), null);
		other().runNow("job");
		other().pause("job");
		release();
		assertThat(other().resume("job").skippedTime()).isNull();
		this.fleet.run(5);
		assertThat(this.times).hasSize(1);
		assertThat(statusAt(owner()).lastRun().outcome()).isEqualTo(JobStatus.Outcome.SUCCEEDED);
	}

	@Test
	void aRunThatACrashInterruptsDuringAPauseCountsAsSkipped() {
		this.isHeld = true;
		start(3, Timetable.ofRate(Duration.ofHours(1)), null);
		other().pause("job");
		JobStatus.Pause first = statusAt(owner()).pause();
		this.fleet.crash(owner());
		this.fleet.run(20);
		other().pause("job");
		assertThat(statusAt(owner()).pause().since()).isEqualTo(first.since());
		assertThat(other().resume("job").skippedTime()).isEqualTo(this.times.get(0));
		this.fleet.run(20);
		assertThat(this.times).hasSize(1);
		assertThat(this.fleet.warnings()).isEmpty();
	}

	@Test
	void aPauseThatTheOwnerDoesNotConfirmSaysSoAndTakesEffectLater() {
		this.fleet = new Fleet((node, config) -> config.set(Settings.TOLERATED_PAUSE, MINUTE),
				(node) -> ((NodeJobs) node.cluster().jobs()).declare("job", Duration.ZERO, EVERY_MINUTE, this::run));
		this.fleet.start(2);
		ClusterJobs jobs = other();
		SimulatedNode owner = owner();
		owner.pause(Duration.ofSeconds(15));
		assertThatExceptionOfType(GossipException.class).isThrownBy(() -> jobs.pause("job"))
			.withMessageContaining(owner.name() + ", has not answered");
		this.fleet.runUntil(minute(3));
		assertThat(this.times).isEmpty();
	}

	@Test
	void aPauseBelongsToOneServiceAndFitsAnyNameAndAFullMap() {
		String name = "\u6f22".repeat(200);
		Consumer<SimulatedNode> application = (node) -> ((NodeJobs) node.cluster().jobs()).declare(name, Duration.ZERO,
				EVERY_MINUTE, this::run);
		this.fleet = new Fleet(application);
		application.accept(this.fleet.gateway());
		GossipCluster cluster = this.fleet.start(2).get(0).cluster();
		assertThatExceptionOfType(GossipException.LimitReached.class).isThrownBy(
				() -> IntStream.range(0, 200).forEach((i) -> cluster.values().put("key-" + i, "x".repeat(400))));
		assertThatExceptionOfType(GossipException.LimitReached.class)
			.isThrownBy(() -> IntStream.range(0, 200).forEach((i) -> cluster.values().put("small-" + i, "")));
		cluster.jobs().pause(name);
		this.fleet.runUntil(minute(2.5));
		assertThat(this.times).containsExactly(minute(1), minute(2));
		assertThat(this.fleet.gateway().gossipNode().diagnostics().job(name).orElseThrow().pause()).isNull();
	}

	@Test
	void pausesTakeNoRoomFromTheApplicationsValues() {
		this.fleet = new Fleet((node) -> IntStream.range(0, 300)
			.forEach((i) -> node.cluster().jobs().scheduleAtFixedRate("job-" + i, Duration.ofDays(1), this::run)));
		GossipCluster cluster = this.fleet.start(1).get(0).cluster();
		IntStream.range(0, 300).forEach((i) -> cluster.jobs().pause("job-" + i));
		IntStream.range(0, 110).forEach((i) -> cluster.values().put("key-" + i, "x".repeat(400)));
		assertThat(this.fleet.warnings()).isEmpty();
	}

	@Test
	void aJobCanBePausedBeforeItHasAnOwner() {
		this.fleet = new Fleet((node) -> node.cluster().jobs().scheduleAtFixedRate("job", MINUTE, MINUTE, this::run));
		assertThat(this.fleet.start(2).get(0).cluster().jobs().pause("job").isConfirmed()).isTrue();
		this.fleet.run(120);
		assertThat(this.times).isEmpty();
	}

	@Test
	void aRunFromBeforeAPauseThatCrashesAfterItMakesUpNoSkippedTime() {
		this.isHeld = true;
		start(3, EVERY_MINUTE, null);
		this.fleet.runUntil(minute(1.1));
		other().pause("job");
		this.fleet.runUntil(minute(3.1));
		assertThat(other().resume("job").skippedTime()).isEqualTo(minute(3));
		this.fleet.crash(owner());
		this.fleet.runUntil(minute(4.1));
		assertThat(this.times).containsExactly(minute(1), minute(4));
		assertThat(this.fleet.warnings()).isEmpty();
	}

	@Test
	void aSkippedTimeIsNamedAlthoughTheRecordFromBeforeThePauseIsLost() {
		JobRecord declared = JobRecord.declared("job", minute(3.2), "a", minute(4));
		assertThat(EVERY_MINUTE.latestSkipped(declared, minute(1.5), minute(3.5))).isEqualTo(minute(3));
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aRequestOutlastsAStallAndWaitsForASuccessorThatStartsLate(boolean isStall) {
		this.isHeld = true;
		start(1, Timetable.ofRate(Duration.ofHours(1)), null);
		SimulatedNode first = this.fleet.get(0);
		first.cluster().jobs().runNow("job", minute(-1));
		if (isStall) {
			first.pause(Duration.ofSeconds(15));
		}
		else {
			first.leave();
			this.fleet.run(5);
			this.fleet.add();
		}
		this.fleet.run(17);
		release();
		this.fleet.run(20);
		assertThat(this.times).hasSize(2).endsWith(minute(-1));
	}

	@Test
	void aResumptionThatFailsInTheCalendarLeavesTheJobPaused() {
		AtomicBoolean isDown = new AtomicBoolean();
		start(2, Timetable.of((time) -> {
			if (isDown.get()) {
				throw new IllegalStateException("The holidays are unavailable");
			}
			return time.truncatedTo(ChronoUnit.MINUTES).plus(MINUTE);
		}), null);
		other().pause("job");
		this.fleet.runUntil(minute(2.5));
		isDown.set(true);
		assertThatIllegalStateException().isThrownBy(() -> other().resume("job")).withMessageContaining("holidays");
		isDown.set(false);
		this.fleet.runUntil(minute(3.5));
		assertThat(this.times).isEmpty();
		assertThat(other().resume("job").skippedTime()).isEqualTo(minute(3));
	}

	@Test
	void resumingAJobThatIsNotPausedSkipsNothing() {
		start(2, EVERY_MINUTE, null);
		this.fleet.runUntil(minute(0.99));
		this.fleet.crash(owner());
		this.fleet.run(2);
		assertThat(this.fleet.get(0).cluster().jobs().resume("job").skippedTime()).isNull();
		this.fleet.run(10);
		assertThat(this.times).containsExactly(minute(1));
	}

}
