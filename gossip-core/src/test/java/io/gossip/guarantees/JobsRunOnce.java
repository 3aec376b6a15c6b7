package io.gossip.guarantees;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

import io.gossip.GossipException;
import io.gossip.NodeEvent;
import io.gossip.internal.feature.jobs.NodeJobs;
import io.gossip.internal.feature.jobs.Timetable;
import org.jspecify.annotations.Nullable;

/**
 * In deployments and crashes, a scheduled job never overlaps itself and no scheduled time
 * stays unserved. Only a crash, a stall or a partition causes a repeated run. A time is
 * served when a run for it or for a later time finishes, and a shutdown that gives up
 * leaves its run unfinished. A fixed delay and an initial delay are kept, and a request
 * causes one extra run unless its job moves. No run begins during a confirmed pause.
 */
final class JobsRunOnce implements Guarantee {

	private static final Instant EPOCH = Instant.parse("2026-01-01T00:00:00Z");

	/** The clocks are up to this much fast or slow. */
	private static final int SKEW_MILLIS = 1000;

	/** How long an owner may need to begin a run, including the error of its clock. */
	private static final Duration PROMPT = Duration.ofSeconds(3);

	/** How many members of other services keep the records of a service. */
	private static final int BACKUPS = 3;

	private static final Duration FIXED_DELAY = Duration.ofSeconds(9);

	private static final Duration INITIAL_DELAY = Duration.ofSeconds(12);

	private final Experiment experiment;

	private final Plan plan;

	private final History history;

	private final NoKeyIsOrphaned owners;

	private final List<Job> jobs = new ArrayList<>();

	JobsRunOnce(Experiment experiment, NoKeyIsOrphaned owners) {
		this.experiment = experiment;
		this.plan = experiment.plan;
		this.history = experiment.history;
		this.owners = owners;
		for (String service : this.plan.sizes().keySet()) {
			this.jobs.add(new Job(service, "frequent", 7, 0.1, 1));
			this.jobs.add(new Job(service, "long", 20, 2.0 * this.plan.settlingTime().toSeconds(), 1));
			this.jobs.add(new Job(service, "rare", 90, 3, 1));
			this.jobs.add(new Job(service, "canary", 45, 3, 2));
			this.jobs.add(new PollingJob(service));
			this.jobs.add(new ControlledJob(service));
		}
	}

	@Override
	public void observe(Instance instance) {
		instance.node.setClockOffset(Duration.ofMillis(this.experiment.random.nextInt(-SKEW_MILLIS, SKEW_MILLIS + 1)));
		for (Job job : this.jobs) {
			if (job.isDeclaredBy(instance)) {
				job.declare(instance);
				instance.repeat(300, () -> job.request(instance));
			}
		}
	}

	@Override
	public @Nullable String violation() {
		return this.jobs.stream().map(Job::violation).filter(Objects::nonNull).findFirst().orElse(null);
	}

	private Duration now() {
		return this.experiment.world.now();
	}

	/** Returns whether instances have had reason to give each other up since a time. */
	private boolean wasDividedSince(Duration time) {
		Duration within = now().minus(time);
		return this.history.isRecent(History.Kind.PAUSE, within.plus(this.plan.detection()))
				|| this.history.isRecent(History.Kind.SPLIT, within.plus(this.plan.settlingTime()))
				|| Stream.of(History.Kind.PARTITION, History.Kind.PARTIAL_PARTITION)
					.anyMatch((kind) -> this.history.isRecent(kind, within.plus(this.plan.healing())));
	}

	private class Job {

		private final String service;

		private final String name;

		private final int periodSeconds;

		private final double maxSeconds;

		/** One in this many instances declares the job. */
		private final int oneIn;

		private final List<Run> running = new ArrayList<>();

		/** The scheduled run for the latest time. */
		private @Nullable Run latest;

		/** When the requests were made that may still cause a run. */
		private final Deque<Duration> openRequests = new ArrayDeque<>();

		/** When the request was made whose run is owed, or null. */
		private @Nullable Duration requested;

		private Instant served = EPOCH;

		/** When the job last ran, or could not. */
		private Duration excused = Duration.ZERO;

		/** When the cluster last lost its memory. */
		private Duration founded = Duration.ZERO;

		private Job(String service, String name, int periodSeconds, double maxSeconds, int oneIn) {
			this.service = service;
			this.name = name;
			this.periodSeconds = periodSeconds;
			this.maxSeconds = maxSeconds;
			this.oneIn = oneIn;
		}

		private boolean isDeclaredBy(Instance instance) {
			return instance.service.equals(this.service) && instance.node.index() % this.oneIn == 0;
		}

		private Instant next(Instant time) {
			return EPOCH
				.plusSeconds((Math.floorDiv(time.getEpochSecond() - EPOCH.getEpochSecond(), this.periodSeconds) + 1)
						* this.periodSeconds);
		}

		void declare(Instance instance) {
			// Only the current time is not a whole second.
			((NodeJobs) instance.cluster.jobs()).declare(this.name, Duration.ZERO, Timetable.of(this::next),
					(time) -> begin(new Run(instance, time, time.getNano() != 0)));
		}

		private void request(Instance instance) {
			JobsRunOnce.this.history.log(instance, "requests " + this.name);
			this.openRequests.add(now());
			this.requested = now();
			instance.cluster.jobs().runNowAsync(this.name);
		}

		CompletionStage<?> begin(Run run) {
			JobsRunOnce.this.history.log(run.instance, "runs " + run);
			dropInterrupted();
			for (Run other : this.running) {
				if (!other.isGivenUp() && !wasDividedSince(other.started)) {
					JobsRunOnce.this.experiment.fail(run + " overlaps " + other);
				}
			}
			if (run.isRequested) {
				onRequestedRun(run);
			}
			else {
				onScheduledRun(run, this.latest);
			}
			this.running.add(run);
			JobsRunOnce.this.experiment.world.after(JobsRunOnce.this.experiment.upTo(this.maxSeconds), run::finish);
			return run.done;
		}

		private void onRequestedRun(Run run) {
			this.requested = null;
			if (wasDividedSince(now())) {
				return;
			}
			if (this.openRequests.poll() == null) {
				JobsRunOnce.this.experiment.fail("nobody has asked for " + run);
			}
			// The run serves all requests that have had the time to arrive.
			this.openRequests.removeIf((time) -> now().minus(time).compareTo(PROMPT) > 0);
		}

		void onScheduledRun(Run run, @Nullable Run last) {
			if (last != null && !run.time.isAfter(last.time)) {
				checkRepetition(run, last);
			}
			if (last != null && last.mayBeUnfinished()) {
				run.earlierCrashes = last.crashes();
			}
			if (last == null || !run.time.isBefore(last.time)) {
				this.latest = run;
			}
		}

		boolean mayBeForgotten(Run run) {
			return wasDividedSince(run.started) || this.founded.compareTo(run.started) >= 0;
		}

		private void checkRepetition(Run run, Run last) {
			run.repetitions = last.repetitions + (last.isStopped ? 0 : 1);
			if (mayBeForgotten(last)) {
				return;
			}
			if (!last.mayBeUnfinished() || run.repetitions > 1) {
				JobsRunOnce.this.experiment.fail(run + " repeats " + last + " without a reason");
			}
		}

		private void dropInterrupted() {
			this.running.forEach((run) -> run.isStopped |= run.instance.isStopping() || run.isGivenUp());
			this.running.stream().filter(Run::isInterrupted).toList().forEach(Run::finish);
		}

		@Nullable String violation() {
			dropInterrupted();
			List<Instance> instances = JobsRunOnce.this.experiment.running(this.service);
			if (mayHaveLostAllKeepers(instances) || Stream.of(History.Kind.FOUNDING, History.Kind.ALONE)
				.anyMatch((kind) -> JobsRunOnce.this.history.isRecent(kind, Duration.ZERO))) {
				this.founded = now();
			}
			// Nothing is owed by a cluster that has never seen the job or has lost its
			// memory, nor after two crashes in a row.
			boolean isOwed = this.latest != null && !mayBeForgotten(this.latest) && this.latest.crashes() <= 1;
			Duration due = due(isOwed ? this.latest : null, this.excused);
			boolean isUnowned = isMoving(instances) || instances.stream()
				.noneMatch((each) -> canOwn(each) && JobsRunOnce.this.owners.isEligible(each, instances));
			if (isUnowned || !this.running.isEmpty()) {
				this.excused = now();
			}
			if (isUnowned || wasDividedSince(now())) {
				this.requested = null;
			}
			this.openRequests.removeIf(this::isLate);
			if (this.requested != null && isLate(this.requested)) {
				return "the request for " + this.name + "/" + this.service + " is not served";
			}
			return isLate(due)
					? "the time " + due.toSeconds() + " s of " + this.name + "/" + this.service + " is not served"
					: null;
		}

		/** A former backup may then be left with a record that lacks the last runs. */
		private boolean mayHaveLostAllKeepers(List<Instance> instances) {
			return instances.isEmpty() && JobsRunOnce.this.history.recent(History.Kind.CRASH, Duration.ZERO)
				.filter((crash) -> !crash.instance().service.equals(this.service))
				.count() >= BACKUPS;
		}

		private boolean isLate(Duration due) {
			return now().minus(Collections.max(List.of(due, this.excused))).compareTo(PROMPT) > 0;
		}

		/** Returns when the next run is due after the last one, if that counts. */
		Duration due(@Nullable Run last, Duration idleSince) {
			if (last == null) {
				this.served = Collections.max(List.of(this.served, EPOCH.plus(idleSince).plusMillis(SKEW_MILLIS)));
			}
			return Duration.between(EPOCH, next(this.served));
		}

		boolean canOwn(Instance instance) {
			return isDeclaredBy(instance);
		}

		boolean isMoving(List<Instance> instances) {
			return JobsRunOnce.this.owners.isMoving(this.service);
		}

		final class Run {

			private final CompletableFuture<Void> done = new CompletableFuture<>();

			private final Instance instance;

			private final int process;

			private final Instant time;

			private final boolean isRequested;

			private final Duration started = now();

			/** How often the time has been repeated, other than after a stop. */
			private int repetitions;

			/** How many crashes may have interrupted the runs that this one makes up. */
			private int earlierCrashes;

			private boolean isStopped;

			private @Nullable Duration ended;

			private Run(Instance instance, Instant time, boolean isRequested) {
				this.instance = instance;
				this.process = instance.process();
				this.time = time;
				this.isRequested = isRequested;
			}

			private boolean isInterrupted() {
				return this.instance.process() != this.process;
			}

			private boolean isGivenUp() {
				Duration end = (this.ended != null) ? this.ended : now();
				return JobsRunOnce.this.history.recent(History.Kind.GIVING_UP, now().minus(this.started))
					.anyMatch((stop) -> stop.instance() == this.instance && stop.start().compareTo(end) <= 0);
			}

			private boolean mayBeUnfinished() {
				return isGivenUp() || mayHaveCrashed();
			}

			private int crashes() {
				return this.earlierCrashes + (mayHaveCrashed() ? 1 : 0);
			}

			/** An instance may crash before the news of a finished run has left it. */
			private boolean mayHaveCrashed() {
				return JobsRunOnce.this.history.recent(History.Kind.CRASH, now().minus(this.started))
					.anyMatch((crash) -> crash.instance() == this.instance
							&& (this.ended == null || crash.start().compareTo(this.ended.plusSeconds(1)) <= 0));
			}

			private void finish() {
				if (!Job.this.running.remove(this)) {
					return;
				}
				this.ended = now();
				// A short run can begin and end between two checks.
				Job.this.excused = this.ended;
				boolean isFinished = !isInterrupted() && !isGivenUp();
				JobsRunOnce.this.history.log(this.instance, (isFinished ? "finishes " : "does not finish ") + this);
				if (isFinished && !this.isRequested && this.time.isAfter(Job.this.served)) {
					Job.this.served = this.time;
				}
				this.done.complete(null);
			}

			@Override
			public String toString() {
				return Job.this.name + (this.isRequested ? " on request at " : " for ")
						+ Duration.between(EPOCH, this.time).toSeconds() + " s on " + this.instance;
			}

		}

	}

	/**
	 * A job that an operator pauses and resumes, and whose longer runs ignore their
	 * timeout.
	 */
	private final class ControlledJob extends Job {

		private static final String NAME = "controlled";

		/** When the pause was requested that has been confirmed, or null. */
		private @Nullable Duration paused;

		/** Since when no pause can be in force, or null. */
		private @Nullable Duration resumed = Duration.ZERO;

		private ControlledJob(String service) {
			super(service, NAME, 11, 15, 1);
			operateLater();
		}

		@Override
		void declare(Instance instance) {
			((NodeJobs) instance.cluster.jobs()).withTimeout(Duration.ofSeconds(4))
				.declare(NAME, Duration.ZERO, Timetable.of(super::next),
						(time) -> begin(new Run(instance, time, time.getNano() != 0)));
		}

		/** The changes are further apart than the clocks, which order them. */
		private void operateLater() {
			Experiment world = JobsRunOnce.this.experiment;
			world.world.after(world.upTo(40).plus(PROMPT), () -> {
				List<Instance> members = world.running(super.service).stream().filter(Instance::isMember).toList();
				if (!members.isEmpty()) {
					operate(members.get(world.random.nextInt(members.size())), this.resumed != null);
				}
				operateLater();
			});
		}

		private void operate(Instance instance, boolean isPaused) {
			JobsRunOnce.this.history.log(instance, (isPaused ? "pauses " : "resumes ") + NAME);
			Duration asked = now();
			this.paused = null;
			this.resumed = null;
			try {
				boolean isConfirmed = instance.node.gossipNode()
					.services()
					.setJobPaused(NAME, isPaused, null)
					.isConfirmed();
				this.paused = (isConfirmed && isPaused) ? asked : null;
				this.resumed = (isConfirmed && !isPaused && !wasDividedSince(asked)) ? now() : null;
			}
			catch (GossipException | IllegalStateException ex) {
				JobsRunOnce.this.history.log(instance, "fails to: " + ex.getMessage());
			}
		}

		@Override
		CompletionStage<?> begin(Run run) {
			if (this.paused != null && !wasDividedSince(this.paused) && super.founded.compareTo(this.paused) < 0) {
				JobsRunOnce.this.experiment.fail(run + " begins during a pause");
			}
			return super.begin(run);
		}

		/**
		 * Nothing is owed until a period has passed since the last pause, or if its end
		 * may be forgotten.
		 */
		@Override
		boolean isMoving(List<Instance> instances) {
			return super.isMoving(instances) || this.resumed == null || now().minus(this.resumed).toSeconds() < 13
					|| wasDividedSince(this.resumed) || super.founded.compareTo(this.resumed) > 0;
		}

	}

	/** A job with a fixed delay and an initial delay. */
	private final class PollingJob extends Job {

		private static final String NAME = "polling";

		private final Map<Instance, Duration> joined = new HashMap<>();

		private PollingJob(String service) {
			super(service, NAME, 0, 12, 1);
		}

		@Override
		void declare(Instance instance) {
			instance.cluster.subscribe(NodeEvent.PhaseChanged.class, (change) -> this.joined.put(instance, now()));
			((NodeJobs) instance.cluster.jobs()).declare(NAME, INITIAL_DELAY, Timetable.ofDelay(FIXED_DELAY),
					(time) -> begin(new Run(instance, time, hasNextTime(instance))));
		}

		/** During a scheduled run, the next time is not known yet. */
		private boolean hasNextTime(Instance instance) {
			return instance.node.gossipNode()
				.diagnostics()
				.jobs()
				.stream()
				.anyMatch((job) -> job.name().equals(NAME) && job.nextTime() != null);
		}

		@Override
		void onScheduledRun(Run run, @Nullable Run last) {
			if (run.instance.uptime().compareTo(INITIAL_DELAY) < 0) {
				JobsRunOnce.this.experiment.fail(run + " begins within the initial delay");
			}
			if (last != null && last.ended != null && !last.mayBeUnfinished() && !mayBeForgotten(last)) {
				Duration pause = now().minus(last.ended)
					.plusMillis((run.instance != last.instance) ? 2 * SKEW_MILLIS : 0);
				if (pause.compareTo(FIXED_DELAY) < 0) {
					JobsRunOnce.this.experiment.fail(run + " begins too soon after " + last);
				}
			}
			super.onScheduledRun(run, last);
		}

		@Override
		Duration due(@Nullable Run last, Duration idleSince) {
			return ((last != null && last.ended != null) ? last.ended : idleSince).plus(FIXED_DELAY)
				.plusMillis(SKEW_MILLIS);
		}

		@Override
		boolean canOwn(Instance instance) {
			return !sinceInitialDelay(instance).isNegative();
		}

		@Override
		boolean isMoving(List<Instance> instances) {
			return super.isMoving(instances) || instances.stream()
				.anyMatch((each) -> canOwn(each) && sinceInitialDelay(each).compareTo(PROMPT) < 0);
		}

		private Duration sinceInitialDelay(Instance instance) {
			return now().minus(this.joined.getOrDefault(instance, now())).minus(INITIAL_DELAY);
		}

	}

}
