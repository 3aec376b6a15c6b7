package io.gossip.internal.feature.jobs;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.gossip.ClusterJobs;
import io.gossip.GossipException;
import io.gossip.Member;
import io.gossip.Subscription;
import io.gossip.config.GossipConfig;
import io.gossip.config.InstanceStatus;
import io.gossip.config.Settings;
import io.gossip.diagnostics.JobStatus;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.feature.ownership.Fleet;
import io.gossip.micrometer.GossipMetrics;
import io.gossip.simulator.SimulatedNode;
import io.gossip.testing.CapturedLog;
import io.gossip.testing.Sweep;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.contentOf;
import static org.assertj.core.api.Assertions.tuple;

/** Each scheduled time runs once per service, through deployments and crashes. */
class ScheduledJobsTests {

	private static final Duration MINUTE = Duration.ofMinutes(1);

	private static final Duration HOUR = Duration.ofHours(1);

	/** Long intervals let hours pass quickly. */
	private static final BiConsumer<SimulatedNode, GossipConfig.Builder> CALM = (node, config) -> config
		.set(Settings.PROBE_INTERVAL, Duration.ofSeconds(10));

	private final List<Run> runs = new ArrayList<>();

	private Fleet fleet;

	private static Function<Instant, Instant> every(Duration period, Duration offset) {
		return (time) -> Fleet.EPOCH.plus(offset)
			.plus(period.multipliedBy(
					Math.floorDiv(Duration.between(Fleet.EPOCH.plus(offset), time).toNanos(), period.toNanos()) + 1));
	}

	private static Instant minute(double minutes) {
		return Fleet.EPOCH.plusMillis(Math.round(60_000 * minutes));
	}

	private Consumer<Instant> recording(String job, SimulatedNode node) {
		return (time) -> this.runs.add(new Run(job, time, node, this.fleet.now()));
	}

	private Consumer<SimulatedNode> job(Duration period, Duration offset) {
		return (node) -> node.cluster().jobs().schedule("job", every(period, offset), recording("job", node));
	}

	private Consumer<SimulatedNode> jobEveryMinute() {
		return job(MINUTE, Duration.ZERO);
	}

	/**
	 * Declares a job that runs every ten minutes, from minute 1, until its instance ends.
	 */
	private Consumer<SimulatedNode> endlessJob() {
		return (node) -> ((NodeJobs) node.cluster().jobs()).declare("job", Duration.ZERO,
				Timetable.of(every(Duration.ofMinutes(10), MINUTE)), (time) -> {
					recording("job", node).accept(time);
					return new CompletableFuture<>();
				});
	}

	private List<Instant> times() {
		return this.runs.stream().map(Run::time).toList();
	}

	private static JobStatus statusAt(SimulatedNode node) {
		return node.gossipNode().diagnostics().jobs().get(0);
	}

	private SimulatedNode owner() {
		return this.fleet.instances.stream()
			.filter((node) -> node.cluster().localMember().equals(statusAt(node).owner()))
			.findFirst()
			.orElseThrow();
	}

	@Test
	void twentyFrequentJobsRunOnceAndOnTimeThroughRollingDeployments() {
		this.fleet = new Fleet((node) -> IntStream.range(0, 20)
			.forEach((i) -> node.cluster()
				.jobs()
				.schedule("job-" + i, every(Duration.ofSeconds(5), Duration.ZERO), recording("job-" + i, node))));
		this.fleet.start(3).runUntil(minute(0.99));
		this.runs.clear();
		IntStream.range(0, 5).forEach((i) -> this.fleet.deploy());
		this.fleet.runUntil(minute(2.99));
		assertThat(this.runs).hasSize(20 * 24)
			.allMatch((run) -> Duration.between(run.time, run.started).toMillis() < 200)
			.extracting(Run::job, Run::time)
			.doesNotHaveDuplicates();
		assertThat(this.fleet.warnings()).isEmpty();
	}

	@Test
	void aRunChangesNoViewHashAndCausesNoEvent() {
		this.fleet = new Fleet(jobEveryMinute());
		SimulatedNode node = this.fleet.start(3).get(0);
		long hash = node.view().hash();
		List<Object> events = new ArrayList<>();
		for (SimulatedNode each : this.fleet.world.nodes()) {
			each.cluster().subscribe(events::add);
			each.cluster().values().subscribe(events::add);
		}
		this.fleet.runUntil(minute(3.5));
		assertThat(times()).containsExactly(minute(1), minute(2), minute(3));
		assertThat(node.view().hash()).isEqualTo(hash);
		assertThat(events).isEmpty();
		assertThat(node.cluster().values().all()).isEmpty();
	}

	@Test
	void aTimeThatFallsIntoACrashIsMadeUp() {
		this.fleet = new Fleet(jobEveryMinute());
		this.fleet.start(3).runUntil(minute(0.99));
		this.fleet.crash(owner());
		this.fleet.run(7);
		assertThat(times()).containsExactly(minute(1));
	}

	@Test
	void otherServicesRememberAJobWhileAllItsInstancesAreDownAndOneRunMakesUpAllTimes() {
		this.fleet = new Fleet(
				(node, config) -> config.set(Settings.SERVICE, (node.index() == 2) ? "quotes" : "orders"),
				jobEveryMinute());
		this.fleet.start(1).runUntil(minute(1.5));
		this.fleet.crash(this.fleet.get(0));
		this.fleet.run(10);
		SimulatedNode quotes = this.fleet.world.addNode();
		quotes.cluster();
		quotes.start();
		this.fleet.run(10);
		this.fleet.gateway().restart();
		this.fleet.runUntil(minute(5.5));
		this.fleet.start(1).runUntil(minute(6.5));
		assertThat(times()).containsExactly(minute(1), minute(5), minute(6));
	}

	@Test
	void instancesWithoutJobsRememberThoseOfAWorkerThroughTheirOwnDeployment() {
		Consumer<SimulatedNode> worker = (
				node) -> node.cluster().jobs().scheduleAtFixedRate("job", HOUR, recording("job", node));
		this.fleet = new Fleet(worker);
		this.fleet.start(1).release((node) -> {
		});
		this.fleet.start(2).stop(this.fleet.get(0));
		this.fleet.deploy();
		this.fleet.gateway().restart();
		this.fleet.run(30);
		this.fleet.deploy();
		this.fleet.release(worker);
		this.fleet.start(1);
		assertThat(this.runs).hasSize(1);
	}

	@Test
	void theLastHolderOfARecordPassesItOnAlthoughAVanishedInstanceStillSeemsAlive() {
		this.fleet = new Fleet(
				(node, config) -> config.set(Settings.SERVICE, (node.index() == 2) ? "quotes" : "orders"),
				(node) -> node.cluster().jobs().scheduleAtFixedRate("job", HOUR, recording("job", node)));
		this.fleet.start(1).instances.remove(0).vanish();
		SimulatedNode quotes = this.fleet.world.addNode();
		quotes.cluster();
		quotes.start();
		this.fleet.run(0.1);
		this.fleet.gateway().leave();
		this.fleet.run(30);
		this.fleet.gateway().start();
		this.fleet.run(30);
		this.fleet.start(1);
		assertThat(this.runs).hasSize(1);
	}

	@Test
	void aJobThatIsDeclaredLongAfterTheStartAsksTheBackupsFirst() {
		this.fleet = new Fleet((node) -> node.cluster().ownership());
		for (int i = 0; i < 2; i++) {
			SimulatedNode node = this.fleet.start(1).get(0);
			node.cluster().jobs().scheduleAtFixedRate("job", HOUR, recording("job", node));
			this.fleet.run(1);
			this.fleet.stop(node);
		}
		assertThat(this.runs).hasSize(1);
	}

	@Test
	void aVeryFrequentJobCausesNoWarning() {
		this.fleet = new Fleet(job(Duration.ofMillis(200), Duration.ZERO));
		this.fleet.start(2).run(40);
		assertThat(this.fleet.warnings()).isEmpty();
	}

	@Test
	void aJobThatKillsItsProcessOnlyAfterItsPeriodIsAbandonedToo() {
		this.fleet = new Fleet((node) -> node.cluster()
			.jobs()
			.schedule("job", every(MINUTE, Duration.ZERO), recording("job", node).andThen((time) -> {
				Fleet.block(node, 65);
				this.fleet.crash(node);
			})));
		this.fleet.start(3).runUntil(minute(3.9));
		assertThat(times()).containsExactly(minute(1), minute(2));
		assertThat(statusAt(owner()).nextTime()).isEqualTo(minute(4));
	}

	@Test
	void aJobThatOutlastsItsPeriodNeitherOverlapsNorPilesUpNorDelaysAnother() {
		this.fleet = new Fleet((node) -> {
			node.cluster().jobs().schedule("quick", every(MINUTE, Duration.ZERO), recording("quick", node));
			node.cluster()
				.jobs()
				.schedule("slow", every(MINUTE, Duration.ZERO),
						recording("slow", node).andThen((time) -> Fleet.block(node, time.equals(minute(1)) ? 150 : 1)));
		});
		this.fleet.start(1).runUntil(minute(4.5));
		assertThat(this.runs).filteredOn(Run::job, "slow")
			.extracting(Run::time, (run) -> run.started.truncatedTo(ChronoUnit.SECONDS))
			.containsExactly(tuple(minute(1), minute(1)), tuple(minute(3), minute(3.5)), tuple(minute(4), minute(4)));
		assertThat(this.runs).filteredOn(Run::job, "quick")
			.hasSize(4)
			.allMatch((run) -> Duration.between(run.time, run.started).toMillis() < 100);
	}

	@Test
	void aJobThatKillsItsProcessIsRepeatedOnlyOnce() {
		this.fleet = new Fleet((node) -> node.cluster()
			.jobs()
			.schedule("job", every(Duration.ofMinutes(10), MINUTE),
					recording("job", node).andThen((time) -> this.fleet.crash(node))));
		this.fleet.start(4).runUntil(minute(5));
		assertThat(times()).containsExactly(minute(1), minute(1));
		assertThat(statusAt(owner()).lastRun().outcome()).isEqualTo(JobStatus.Outcome.ABANDONED);
		assertThat(statusAt(owner()).nextTime()).isEqualTo(minute(11));
		assertThat(Fleet.warningsOf(owner()))
			.anyMatch((text) -> text.contains("job 'job'") && text.contains("2 times"));
	}

	@Test
	void aRunThatReturnsBecauseItWasInterruptedIsRepeated() {
		CompletableFuture<Void> returned = new CompletableFuture<>();
		this.fleet = new Fleet((node) -> ((NodeJobs) node.cluster().jobs()).declare("job", Duration.ZERO,
				Timetable.of(every(HOUR, MINUTE)), (time) -> {
					recording("job", node).accept(time);
					return returned;
				}));
		this.fleet.start(2).runUntil(minute(1.1));
		SimulatedNode owner = owner();
		owner.gossipNode().drainAsync(Duration.ofSeconds(1));
		this.fleet.run(1.1);
		returned.complete(null);
		this.fleet.run(1);
		this.fleet.stop(owner);
		this.fleet.run(10);
		assertThat(times()).containsExactly(minute(1), minute(1));
	}

	@Test
	void aRunThatAShutdownGaveUpOnIsRepeated() {
		this.fleet = new Fleet(endlessJob());
		this.fleet.start(2).runUntil(minute(1.1));
		this.fleet.stop(owner());
		this.fleet.run(1);
		assertThat(statusAt(this.fleet.get(0)).lastRun().outcome()).isEqualTo(JobStatus.Outcome.INTERRUPTED);
		this.fleet.run(5);
		assertThat(times()).containsExactly(minute(1), minute(1));
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void requestedStopsLeaveARunItsRepetitionAfterACrash(boolean isKilledWhileWaiting) {
		this.fleet = new Fleet(endlessJob());
		this.fleet.start(6).runUntil(minute(1.1));
		for (int i = 0; i < 3; i++) {
			SimulatedNode owner = owner();
			if (isKilledWhileWaiting) {
				owner.leave();
				this.fleet.run(10);
				this.fleet.crash(owner);
			}
			else {
				this.fleet.stop(owner);
			}
			this.fleet.run(10);
		}
		for (int i = 0; i < 2; i++) {
			this.fleet.crash(owner());
			this.fleet.run(10);
		}
		assertThat(times()).hasSize(5).containsOnly(minute(1));
		assertThat(statusAt(owner()).lastRun().outcome()).isEqualTo(JobStatus.Outcome.ABANDONED);
	}

	@Test
	void aJobThatGetsEveryInstanceStoppedIsAbandonedInTheEnd() {
		this.fleet = new Fleet(endlessJob());
		this.fleet.start(2).runUntil(minute(1.1));
		for (int i = 0; i < 16; i++) {
			this.fleet.stop(this.runs.get(i).node);
			this.fleet.start(1);
		}
		assertThat(this.runs).hasSize(16);
		assertThat(this.fleet.warnings()).singleElement().asString().contains("interrupted 16 times", "liveness");
	}

	@Test
	void aJobThatHangsIsNamedOnceItsNextTimeIsOverdue() {
		this.fleet = new Fleet(endlessJob());
		this.fleet.start(2).runUntil(minute(11.4));
		assertThat(this.fleet.warnings()).isEmpty();
		this.fleet.runUntil(minute(12));
		assertThat(this.fleet.warnings()).singleElement()
			.asString()
			.contains("job 'job'", "still going on", "waits for")
			.doesNotContain("restart");
		assertThat(this.fleet.instances).allMatch((node) -> statusAt(node).overdue().equals(MINUTE));
	}

	@Test
	void aHandoverThatWaitsForAsLongAsTheJobUsuallyTakesIsNoWarning() {
		this.fleet = new Fleet(lasting(120, Duration.ZERO, Timetable.of(every(Duration.ofMinutes(5), MINUTE))));
		this.fleet.start(2).runUntil(minute(6.1));
		owner().gossipNode().setInstanceStatus(InstanceStatus.OUT_OF_SERVICE);
		this.fleet.runUntil(minute(7.9));
		assertThat(this.fleet.warnings()).isEmpty();
		this.fleet.runUntil(minute(9));
		assertThat(times()).containsExactly(minute(1), minute(6));
	}

	@Test
	void aScaleUpDuringAnUnusuallyLongRunIsNoWarningUntilTheJobIsOverdue() {
		this.fleet = new Fleet((node) -> ((NodeJobs) node.cluster().jobs()).declare("job", Duration.ZERO,
				Timetable.of(every(Duration.ofMinutes(5), MINUTE)),
				(time) -> time.equals(minute(1)) ? CompletableFuture.completedStage(null) : new CompletableFuture<>()));
		this.fleet.start(1).runUntil(minute(6.1));
		// The job moves whether or not its hash prefers the new instance.
		this.fleet.start(1).get(0).gossipNode().setInstanceStatus(InstanceStatus.OUT_OF_SERVICE);
		this.fleet.runUntil(minute(11));
		assertThat(this.fleet.warnings()).isEmpty();
		this.fleet.runUntil(minute(12));
		assertThat(this.fleet.warnings()).singleElement()
			.asString()
			.contains("job 'job'", "still going on at " + this.fleet.get(0).name());
	}

	@Test
	void aTimeThatAnotherInstanceServedWhileTheScheduleWasBeingEvaluatedDoesNotRunAgain() {
		List<SimulatedNode> slow = new ArrayList<>();
		this.fleet = new Fleet((node) -> node.cluster().jobs().schedule("job", (time) -> {
			if (slow.remove(node)) {
				node.gossipNode().setInstanceStatus(InstanceStatus.OUT_OF_SERVICE);
				Fleet.block(node, 3);
				node.gossipNode().setInstanceStatus(InstanceStatus.UP);
				Fleet.block(node, 3);
			}
			return every(HOUR, MINUTE).apply(time);
		}, recording("job", node)));
		this.fleet.start(2).runUntil(minute(0.9));
		slow.add(owner());
		this.fleet.runUntil(minute(2));
		assertThat(this.runs).singleElement().matches((run) -> run.node != owner());
	}

	@Test
	void theRecordOfARunIsOnTheDiskBeforeTheRunBegins(@TempDir Path directory) {
		Supplier<String> disk = () -> contentOf(
				directory.toFile().listFiles((folder, name) -> name.endsWith("jobs"))[0], StandardCharsets.ISO_8859_1);
		List<String> atTheStart = new ArrayList<>();
		this.fleet = new Fleet(
				(node, config) -> config.set(Settings.NODE_NAME, node.name()).set(Settings.STATE_DIRECTORY, directory),
				(node) -> ((NodeJobs) node.cluster().jobs()).declare("job", Duration.ZERO,
						Timetable.of(every(HOUR, MINUTE)), (time) -> {
							atTheStart.add(disk.get());
							return new CompletableFuture<>();
						}));
		this.fleet.start(1).runUntil(minute(1).minusMillis(20));
		String before = disk.get();
		// The record of the run has to wait for the pause after this write.
		this.fleet.get(0).cluster().values().put("flag", "on");
		this.fleet.run(10);
		assertThat(atTheStart).containsExactly(disk.get()).doesNotContain(before);
	}

	@Test
	void aLongRateRunsAtOnceAndThenOncePerPeriodDespiteTwoDeploymentsInEach() {
		this.fleet = new Fleet(CALM,
				(node) -> node.cluster().jobs().scheduleAtFixedRate("job", HOUR, recording("job", node)));
		this.fleet.start(2);
		for (int i = 0; i < 4; i++) {
			this.fleet.deploy();
			this.fleet.world.run(Duration.ofMinutes(30));
		}
		Instant first = times().get(0);
		assertThat(first).isBefore(minute(1));
		assertThat(times()).containsExactly(first, first.plus(HOUR), first.plus(HOUR).plus(HOUR));
	}

	@ParameterizedTest
	@ValueSource(ints = { -2, 2 })
	void aSuccessorWithAnotherClockNeitherRepeatsNorSkipsATime(int offsetSeconds) {
		this.fleet = new Fleet(jobEveryMinute());
		this.fleet.start(2);
		SimulatedNode old = owner();
		old.setClockOffset(Duration.ofSeconds(offsetSeconds));
		this.fleet.runUntil(minute(1).minusSeconds(offsetSeconds / 2));
		this.fleet.stop(old);
		this.fleet.runUntil(minute(2.5));
		assertThat(times()).containsExactly(minute(1), minute(2));
	}

	@Test
	void aClockThatWasFarAheadIsReportedAndDoesNotStopTheJob() {
		this.fleet = new Fleet(jobEveryMinute());
		this.fleet.start(2);
		SimulatedNode wrong = owner();
		wrong.setClockOffset(Duration.ofDays(3));
		this.fleet.run(1);
		assertThat(this.fleet.warnings()).singleElement().asString().contains("clock of " + wrong.name());
		wrong.setClockOffset(Duration.ZERO);
		this.runs.clear();
		this.fleet.runUntil(minute(2.5));
		assertThat(times()).containsExactly(minute(1), minute(2));
	}

	@Test
	void aJobThatHasBeenForgottenDuringAMonthOutOfServiceRunsAgain() {
		this.fleet = new Fleet(jobEveryMinute());
		SimulatedNode node = this.fleet.start(1).get(0);
		node.gossipNode().setInstanceStatus(InstanceStatus.OUT_OF_SERVICE);
		this.fleet.world.nodes().forEach((each) -> each.setClockOffset(Duration.ofDays(40)));
		node.gossipNode().setInstanceStatus(InstanceStatus.UP);
		this.fleet.run(1);
		assertThat(this.runs).hasSize(1);
	}

	@ParameterizedTest
	@Sweep(sample = "5,65", rest = { "40,40", "1,61" })
	void aChangedScheduleAppliesFromTheDeploymentOn(int newMinute, int expectedMinute) {
		this.fleet = new Fleet(CALM, job(HOUR, Duration.ofMinutes(3)));
		this.fleet.start(2).runUntil(minute(10));
		this.fleet.release(job(HOUR, Duration.ofMinutes(newMinute)));
		this.fleet.deploy();
		assertThat(this.fleet.instances).allMatch((node) -> statusAt(node).nextTime().equals(minute(expectedMinute)));
		this.fleet.runUntil(minute(70));
		assertThat(times()).containsExactly(minute(3), minute(expectedMinute));
	}

	@Test
	void aChangedRateCountsFromTheLastRun() {
		this.fleet = new Fleet(
				(node) -> node.cluster().jobs().scheduleAtFixedRate("job", HOUR, recording("job", node)));
		this.fleet.start(1);
		this.fleet.release((node) -> node.cluster().jobs().scheduleAtFixedRate("job", MINUTE, recording("job", node)));
		this.fleet.deploy();
		this.fleet.run(60);
		assertThat(times()).containsExactly(times().get(0), times().get(0).plus(MINUTE));
	}

	@Test
	void aJobThatThrowsIsLoggedAndCountedAndRunsAgainAtItsNextTime() {
		this.fleet = new Fleet((node) -> node.cluster()
			.jobs()
			.schedule("job", every(MINUTE, Duration.ZERO), recording("job", node).andThen((time) -> {
				throw new StackOverflowError("thrown by the test");
			})));
		SimulatedNode node = this.fleet.start(1).get(0);
		MeterRegistry registry = new SimpleMeterRegistry();
		GossipMetrics metrics = new GossipMetrics(node.gossipNode());
		metrics.bindTo(registry);
		try (CapturedLog log = new CapturedLog()) {
			this.fleet.runUntil(minute(2.5));
			assertThat(log.linesWith("has failed. The job runs again")).hasSize(2);
		}
		assertThat(times()).containsExactly(minute(1), minute(2));
		assertThat(statusAt(node).lastRun().outcome()).isEqualTo(JobStatus.Outcome.FAILED);
		assertThat(Stream.of("runs", "failures")).allSatisfy((meter) -> assertThat(registry.get("gossip.jobs." + meter)
			.tags("name", "job", "gossip.service", "orders")
			.functionCounter()
			.count()).isEqualTo(2));
		assertThat(registry.get("gossip.jobs.lateness").timer().count()).isEqualTo(2);
		assertThat(registry.get("gossip.jobs.overdue").gauge().value()).isZero();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void onlyAStateDirectoryRemembersThroughARestartOfAllMembers(boolean hasDirectory, @TempDir Path directory) {
		this.fleet = new Fleet(
				(node, config) -> config.set(Settings.NODE_NAME, node.name())
					.set(Settings.STATE_DIRECTORY, hasDirectory ? directory : null),
				jobEveryMinute().andThen(
						(node) -> node.cluster().jobs().scheduleAtFixedRate("rate", HOUR, recording("rate", node))));
		this.fleet.start(2).runUntil(minute(1.5));
		this.fleet.world.nodes().forEach(SimulatedNode::crash);
		this.runs.clear();
		this.fleet.runUntil(minute(3.1));
		this.fleet.world.nodes().forEach(SimulatedNode::start);
		this.fleet.runUntil(minute(3.9));
		assertThat(this.runs).extracting(Run::job).containsExactly(hasDirectory ? "job" : "rate");
	}

	@Test
	void aJobGoesOnlyToInstancesThatDeclareItAndIsShownOnAllOthers() {
		this.fleet = new Fleet((node, config) -> config.set(Settings.QUORUM, 2), (node) -> {
			if (node.index() == 1) {
				node.cluster().ownership();
			}
		}).start(2);
		this.fleet.release((node) -> IntStream.range(0, 40)
			.forEach((i) -> node.cluster()
				.jobs()
				.schedule("job-" + i, every(MINUTE, Duration.ZERO), recording("job-" + i, node))));
		SimulatedNode canary = this.fleet.add();
		this.fleet.runUntil(minute(1.5));
		assertThat(this.runs).hasSize(40).allMatch((run) -> run.node == canary);
		assertThat(IntStream.range(0, 40)).allMatch((i) -> this.fleet.get(0).cluster().ownership().owns("job-" + i));
		assertThat(this.fleet.instances)
			.allSatisfy((node) -> assertThat(node.gossipNode().diagnostics().jobs()).hasSize(40)
				.extracting(JobStatus::owner, (job) -> job.lastRun().scheduledTime(), (job) -> job.lastRun().outcome(),
						(job) -> job.lastRun().instance(), JobStatus::nextTime)
				.containsOnly(tuple(canary.cluster().localMember(), minute(1), JobStatus.Outcome.SUCCEEDED,
						canary.name(), minute(2))));
		assertThat(this.fleet.gateway().gossipNode().diagnostics().jobs()).isEmpty();
	}

	@Test
	void aJobWhoseOnlyInstanceIsOutOfServiceIsNamed() {
		this.fleet = new Fleet((node) -> node.cluster().ownership()).start(1);
		this.fleet.release(jobEveryMinute());
		SimulatedNode worker = this.fleet.start(1).get(1);
		worker.gossipNode().setInstanceStatus(InstanceStatus.OUT_OF_SERVICE);
		this.fleet.runUntil(minute(1.6));
		assertThat(this.fleet.warnings()).singleElement().asString().contains("job 'job'", "no instance that declares");
	}

	@Test
	void aWithdrawnJobMovesToAnotherInstance() {
		Map<SimulatedNode, Subscription> declarations = new HashMap<>();
		this.fleet = new Fleet((node) -> declarations.put(node,
				node.cluster().jobs().schedule("job", every(MINUTE, Duration.ZERO), recording("job", node))));
		this.fleet.start(2);
		SimulatedNode old = owner();
		declarations.get(old).close();
		this.fleet.runUntil(minute(1.5));
		assertThat(this.runs).singleElement().matches((run) -> run.node != old);
	}

	@Test
	void bothSidesOfAPartitionRunAJobAndAgreeAgainAfterwards() {
		this.fleet = new Fleet(jobEveryMinute());
		this.fleet.start(2).runUntil(minute(1.1));
		this.fleet.world.isolate(this.fleet.get(0));
		this.fleet.runUntil(minute(3.1));
		this.fleet.world.healAll();
		this.fleet.runUntil(minute(5.5));
		assertThat(times()).containsSubsequence(minute(3), minute(3)).endsWith(minute(3), minute(4), minute(5));
	}

	@Test
	void invalidDeclarationsAreRefused() {
		this.fleet = new Fleet(jobEveryMinute());
		ClusterJobs jobs = this.fleet.add().cluster().jobs();
		Consumer<Instant> job = recording("other", null);
		assertThatIllegalArgumentException().isThrownBy(() -> jobs.scheduleAtFixedRate("job", HOUR, job))
			.withMessageContaining("already is a job named 'job'");
		assertThatIllegalArgumentException().isThrownBy(() -> jobs.scheduleAtFixedRate("", HOUR, job));
		assertThatIllegalArgumentException().isThrownBy(() -> jobs.scheduleAtFixedRate("other", Duration.ZERO, job));
		assertThatIllegalArgumentException()
			.isThrownBy(() -> jobs.scheduleWithFixedDelay("other", Duration.ofDays(36_526), job))
			.withMessageContainingAll("job 'other'", "more than a century");
		jobs.scheduleWithFixedDelay("rare", Duration.ofDays(36_525), job);
		assertThatIllegalArgumentException().isThrownBy(() -> jobs.schedule("other", (time) -> time, job))
			.withMessageContaining("must be later");
	}

	/** Declares a job whose runs take some seconds. */
	private Consumer<SimulatedNode> lasting(int seconds, Duration initialDelay, Timetable timetable) {
		return (node) -> ((NodeJobs) node.cluster().jobs()).declare("job", initialDelay, timetable, (time) -> {
			CompletableFuture<Void> done = new CompletableFuture<>();
			recording("job", node).accept(time);
			this.fleet.world.after(Duration.ofSeconds(seconds), () -> done.complete(null));
			return done;
		});
	}

	private List<Long> secondsBetweenStarts() {
		return IntStream.range(1, this.runs.size())
			.mapToObj((i) -> Duration.between(this.runs.get(i - 1).started, this.runs.get(i).started).toSeconds())
			.toList();
	}

	@Test
	void aFixedDelayCountsFromTheEndOfTheLastRunOnAnyInstance() {
		this.fleet = new Fleet(lasting(20, Duration.ZERO, Timetable.ofDelay(MINUTE)));
		this.fleet.start(2).deploy();
		this.fleet.runUntil(minute(2.5));
		this.fleet.crash(owner());
		this.fleet.runUntil(minute(4));
		assertThat(secondsBetweenStarts()).containsExactly(80L, 80L);
		assertThat(this.runs).extracting(Run::node).doesNotHaveDuplicates();
	}

	@Test
	void aFixedDelayAlsoFollowsAFailedRun() {
		this.fleet = new Fleet((node) -> node.cluster()
			.jobs()
			.scheduleWithFixedDelay("job", MINUTE, recording("job", node).andThen((time) -> {
				Fleet.block(node, 2);
				throw new IllegalStateException("thrown by the test");
			})));
		this.fleet.start(1).runUntil(minute(2));
		assertThat(secondsBetweenStarts()).containsExactly(62L);
	}

	@Test
	void aFixedDelayAlsoFollowsAnAbandonedRun() {
		this.fleet = new Fleet(lasting(3600, Duration.ZERO, Timetable.ofDelay(MINUTE)));
		this.fleet.start(3);
		for (int i = 0; i < 2; i++) {
			this.fleet.run(90);
			this.fleet.crash(owner());
		}
		this.fleet.run(60);
		assertThat(times()).containsExactly(times().get(0), times().get(0));
		this.fleet.run(10);
		assertThat(times()).hasSize(3);
		this.fleet.run(12 * 60);
		assertThat(this.fleet.warnings()).as("the abandoned run is no measure of a usual one")
			.anyMatch((text) -> text.contains("still going on"));
	}

	@Test
	void aRunThatOutlastsItsFixedDelayIsOverdueOnlyAfterTenMinutes() {
		this.fleet = new Fleet(lasting(3600, Duration.ZERO, Timetable.ofDelay(Duration.ofSeconds(1))));
		this.fleet.start(2).runUntil(minute(10));
		assertThat(statusAt(owner())).extracting(JobStatus::nextTime, JobStatus::overdue)
			.containsExactly(null, Duration.ZERO);
		assertThat(this.fleet.warnings()).isEmpty();
		this.fleet.runUntil(minute(12));
		assertThat(statusAt(owner()).overdue()).isGreaterThan(MINUTE);
		assertThat(this.fleet.warnings()).singleElement().asString().contains("job 'job'", "still going on");
	}

	@Test
	void aRequestedRunMayOutlastAFixedDelayToo() {
		this.fleet = new Fleet((node) -> ((NodeJobs) node.cluster().jobs()).declare("job", Duration.ZERO,
				Timetable.ofDelay(MINUTE), (time) -> {
					recording("job", node).accept(time);
					return (this.runs.size() == 1) ? CompletableFuture.completedStage(null) : new CompletableFuture<>();
				}));
		runNow(this.fleet.start(1).get(0));
		this.fleet.runUntil(minute(5));
		assertThat(this.runs).hasSize(2);
		assertThat(this.fleet.warnings()).isEmpty();
	}

	@Test
	void aRareJobWhoseScheduleEndsHasNoNextTimeOnAnyInstance() {
		this.fleet = new Fleet(job(Duration.ofDays(90), MINUTE));
		this.fleet.start(2).runUntil(minute(2));
		assertThat(this.runs).hasSize(1);
		this.fleet.world.nodes().forEach((each) -> each.setClockOffset(Duration.ofDays(40)));
		AtomicInteger evaluations = new AtomicInteger();
		this.fleet.release((node) -> {
			node.setClockOffset(Duration.ofDays(40));
			// The limit ends a loop in which no virtual time passes.
			node.cluster()
				.jobs()
				.schedule("job", (time) -> (evaluations.incrementAndGet() < 1000) ? null : Instant.EPOCH,
						recording("job", node));
		});
		this.fleet.deploy();
		this.fleet.run(60);
		assertThat(evaluations).hasValueLessThan(20);
		assertThat(this.fleet.instances).allMatch((node) -> statusAt(node).nextTime() == null);
	}

	@Test
	void aRareJobThatChangesToAFixedDelayHasItsRunRecorded() {
		this.fleet = new Fleet(lasting(1, Duration.ZERO, Timetable.ofRate(Duration.ofDays(90))));
		this.fleet.start(1).stop(this.fleet.get(0));
		this.fleet.gateway().setClockOffset(Duration.ofDays(40));
		this.fleet.release(lasting(60, Duration.ZERO, Timetable.ofDelay(HOUR))
			.andThen((node) -> node.setClockOffset(Duration.ofDays(40))));
		this.fleet.start(1);
		assertThat(statusAt(owner()).lastRun().outcome()).isEqualTo(JobStatus.Outcome.RUNNING);
	}

	@Test
	void anOlderInstanceKeepsAJobDuringTheInitialDelayOfNewOnes() {
		this.fleet = new Fleet((node) -> node.cluster()
			.jobs()
			.scheduleWithFixedDelay("job", MINUTE, Duration.ofSeconds(5), recording("job", node)));
		SimulatedNode old = this.fleet.add();
		this.fleet.run(59);
		assertThat(this.runs).isEmpty();
		this.fleet.start(8).run(49);
		assertThat(this.runs).hasSize(12).allMatch((run) -> run.node == old);
	}

	@Test
	void aJobThatWaitsForAnInitialDelayIsNotOverdueAndCausesNoWarning() {
		this.fleet = new Fleet((node) -> node.cluster()
			.jobs()
			.scheduleAtFixedRate("job", Duration.ofMinutes(3), MINUTE, recording("job", node)));
		this.fleet.start(1).runUntil(minute(4));
		this.fleet.start(1).get(0).gossipNode().setInstanceStatus(InstanceStatus.OUT_OF_SERVICE);
		this.fleet.runUntil(minute(6.9));
		assertThat(this.fleet.warnings()).isEmpty();
		assertThat(this.fleet.instances).map(ScheduledJobsTests::statusAt)
			.allMatch((job) -> job.awaitsInitialDelay() && job.overdue().isZero());
		assertThatExceptionOfType(GossipException.class).isThrownBy(() -> runNow(this.fleet.get(1)))
			.withMessageContainingAll("no owner", "initial delay");
		this.fleet.runUntil(minute(7.1));
		assertThat(this.runs).extracting(Run::node).isEqualTo(this.fleet.instances);
	}

	private static Member runNow(SimulatedNode node) {
		return node.cluster().jobs().runNow("job");
	}

	static Stream<Timetable> hourlySchedules() {
		return Stream.of(Timetable.of(every(HOUR, Duration.ZERO)), Timetable.ofRate(HOUR), Timetable.ofDelay(HOUR));
	}

	@ParameterizedTest
	@MethodSource("hourlySchedules")
	void anyInstanceCanRequestARunWhichIsShownEverywhereAndLeavesTheScheduleAlone(Timetable timetable) {
		this.fleet = new Fleet((node, config) -> config.set(Settings.OWNERSHIP_ENABLED, node.index() != 3),
				lasting(1, Duration.ZERO, timetable));
		this.fleet.start(3);
		Instant next = statusAt(owner()).nextTime();
		for (SimulatedNode node : this.fleet.instances) {
			this.runs.clear();
			Instant now = this.fleet.now();
			assertThat(runNow(node)).isEqualTo(owner().cluster().localMember());
			this.fleet.run(5);
			assertThat(this.runs).extracting(Run::node).containsExactly(owner());
			assertThat(times().get(0)).isBetween(now, now.plusMillis(100));
			assertThat(this.fleet.instances).map(ScheduledJobsTests::statusAt)
				.extracting(JobStatus::nextTime, (job) -> job.lastRun().scheduledTime(),
						(job) -> job.lastRun().outcome())
				.containsOnly(tuple(next, times().get(0), JobStatus.Outcome.SUCCEEDED));
		}
	}

	@Test
	void requestsWaitForTheCurrentRunAndBecomeOneAndATimeThatFallsIntoItIsMadeUp() {
		this.fleet = new Fleet(lasting(35, Duration.ZERO, Timetable.of(every(MINUTE, Duration.ZERO))));
		this.fleet.start(3).runUntil(minute(1.1));
		this.fleet.instances.forEach(ScheduledJobsTests::runNow);
		this.fleet.runUntil(minute(3.5));
		assertThat(times()).map((time) -> Duration.between(Fleet.EPOCH, time).toSeconds())
			.containsExactly(60L, 95L, 120L, 180L);
		assertThat(secondsBetweenStarts()).startsWith(35L, 35L);
	}

	@Test
	void constantRequestsAndAScheduleThatIsAlwaysDueTakeTurns() {
		this.fleet = new Fleet(lasting(3, Duration.ZERO, Timetable.of(every(Duration.ofSeconds(1), Duration.ZERO))));
		this.fleet.start(1);
		this.runs.clear();
		for (int i = 0; i < 15; i++) {
			runNow(owner());
			this.fleet.run(1);
		}
		assertThat(times()).map((time) -> time.getNano() == 0).containsSequence(false, true, false, true);
	}

	@Test
	void aSuccessorWaitsForARequestedRunAndTakesOverAWaitingRequest() {
		this.fleet = new Fleet(lasting(20, Duration.ZERO, Timetable.of(every(HOUR, MINUTE))));
		this.fleet.start(2).runUntil(minute(0.9));
		SimulatedNode old = owner();
		runNow(old);
		this.fleet.run(1);
		runNow(old);
		old.gossipNode().setInstanceStatus(InstanceStatus.OUT_OF_SERVICE);
		this.fleet.run(60);
		old.gossipNode().setInstanceStatus(InstanceStatus.UP);
		this.fleet.run(10);
		assertThat(secondsBetweenStarts()).containsExactly(20L, 20L);
		assertThat(this.runs.subList(1, 3)).extracting(Run::node).doesNotContain(old);
	}

	@Test
	void aRequestedRunIsNotRepeatedAfterACrash() {
		this.fleet = new Fleet(endlessJob());
		runNow(this.fleet.start(2).get(0));
		this.fleet.run(1);
		this.fleet.crash(owner());
		this.fleet.run(20);
		assertThat(this.runs).hasSize(1);
		assertThat(statusAt(owner()).lastRun().outcome()).isEqualTo(JobStatus.Outcome.ABANDONED);
		assertThat(Counters.of(owner().gossipNode().diagnostics()).jobs().get("job").failures()).hasValue(1);
	}

	@Test
	void aRequestedRunThatHangsIsNamedAsTheCauseOfAnOverdueJob() {
		this.fleet = new Fleet(endlessJob());
		runNow(this.fleet.start(1).get(0));
		this.fleet.runUntil(minute(2));
		assertThat(this.fleet.warnings()).singleElement().asString().contains(times().get(0) + " is still going on");
	}

	@Test
	void aRequestThatCannotBeServedSaysWhy() {
		this.fleet = new Fleet(jobEveryMinute());
		this.fleet.start(2);
		SimulatedNode owner = owner();
		this.fleet.instances.remove(owner);
		SimulatedNode node = this.fleet.get(0);
		assertThatIllegalArgumentException().isThrownBy(() -> node.cluster().jobs().runNow("other"))
			.withMessageContainingAll("no job named 'other'", "[job]");
		owner.vanish();
		assertThatExceptionOfType(GossipException.class).isThrownBy(() -> runNow(node))
			.withMessageContaining(owner.name() + ", has not confirmed");
		node.gossipNode().setInstanceStatus(InstanceStatus.OUT_OF_SERVICE);
		this.fleet.run(30);
		assertThatExceptionOfType(GossipException.class).isThrownBy(() -> runNow(node))
			.withMessageContainingAll("no owner", "out of service");
		this.fleet.stop(node);
		assertThatIllegalStateException().isThrownBy(() -> runNow(node)).withMessageContaining("has left");
	}

	private record Run(String job, Instant time, SimulatedNode node, Instant started) {

	}

}
