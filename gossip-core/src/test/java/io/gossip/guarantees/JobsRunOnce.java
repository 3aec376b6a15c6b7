package io.gossip.guarantees;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Stream;

import io.gossip.internal.jobs.NodeJobs;
import org.jspecify.annotations.Nullable;

/**
 * In deployments and crashes, a scheduled job never overlaps itself and no scheduled time
 * stays unserved. Only a crash, a stall or a partition causes a repeated run. A time is
 * served when a run for it or for a later time finishes, and a shutdown that gives up
 * leaves its run unfinished.
 */
final class JobsRunOnce implements Guarantee {

	private static final Instant EPOCH = Instant.parse("2026-01-01T00:00:00Z");

	/** The clocks are up to this much fast or slow. */
	private static final int SKEW_MILLIS = 1000;

	/** How long an owner may need to begin a run, including the error of its clock. */
	private static final Duration PROMPT = Duration.ofSeconds(3);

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
		}
	}

	@Override
	public void observe(Instance instance) {
		instance.node.setClockOffset(Duration.ofMillis(this.experiment.random.nextInt(-SKEW_MILLIS, SKEW_MILLIS + 1)));
		for (Job job : this.jobs) {
			if (job.isDeclaredBy(instance)) {
				((NodeJobs) instance.cluster.jobs()).scheduleAsync(job.name, job::next,
						(time) -> job.begin(instance, time));
			}
		}
	}

	@Override
	public @Nullable String violation() {
		return this.jobs.stream().map(Job::findUnservedTime).filter(Objects::nonNull).findFirst().orElse(null);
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

	private final class Job {

		private final String service;

		private final String name;

		private final int periodSeconds;

		private final double secondsMax;

		/** One in this many instances declares the job. */
		private final int oneIn;

		private final List<Run> running = new ArrayList<>();

		private @Nullable Run latest;

		private Instant served = EPOCH;

		/** When the job last ran, or could not. */
		private Duration excused = Duration.ZERO;

		/** When the cluster last lost its memory. */
		private Duration founded = Duration.ZERO;

		private Job(String service, String name, int periodSeconds, double secondsMax, int oneIn) {
			this.service = service;
			this.name = name;
			this.periodSeconds = periodSeconds;
			this.secondsMax = secondsMax;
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

		private CompletionStage<?> begin(Instance instance, Instant time) {
			Run run = new Run(instance, time);
			JobsRunOnce.this.history.log(instance, "runs " + run);
			dropInterrupted();
			for (Run other : this.running) {
				if (!other.isGivenUp() && !wasDividedSince(other.started)) {
					JobsRunOnce.this.experiment.fail(run + " overlaps " + other);
				}
			}
			Run last = this.latest;
			if (last != null && !time.isAfter(last.time)) {
				checkRepetition(run, last);
			}
			if (last != null && last.mayBeUnfinished()) {
				run.earlierCrashes = last.crashes();
			}
			if (last == null || !time.isBefore(last.time)) {
				this.latest = run;
			}
			this.running.add(run);
			JobsRunOnce.this.experiment.world.after(JobsRunOnce.this.experiment.upTo(this.secondsMax), run::finish);
			return run.done;
		}

		private void checkRepetition(Run run, Run last) {
			run.repetitions = last.repetitions + (last.isStopped ? 0 : 1);
			if (wasDividedSince(last.started) || this.founded.compareTo(last.started) >= 0) {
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

		private @Nullable String findUnservedTime() {
			dropInterrupted();
			List<Instance> instances = JobsRunOnce.this.experiment.running(this.service);
			if (Stream.of(History.Kind.FOUNDING, History.Kind.ALONE)
				.anyMatch((kind) -> JobsRunOnce.this.history.isRecent(kind, Duration.ZERO))) {
				this.founded = now();
			}
			// Nothing is owed by a cluster that has never seen the job or has lost its
			// memory, nor after two crashes in a row.
			if (this.latest == null || this.founded.compareTo(this.latest.started) >= 0
					|| wasDividedSince(this.latest.started) || this.latest.crashes() > 1) {
				Instant lastTime = EPOCH.plus(this.excused).plusMillis(SKEW_MILLIS);
				this.served = lastTime.isAfter(this.served) ? lastTime : this.served;
			}
			Duration due = Duration.between(EPOCH, next(this.served));
			if (!this.running.isEmpty() || JobsRunOnce.this.owners.isMoving(this.service) || instances.stream()
				.noneMatch((each) -> isDeclaredBy(each) && JobsRunOnce.this.owners.isEligible(each, instances))) {
				this.excused = now();
			}
			return (now().minus(Collections.max(List.of(due, this.excused))).compareTo(PROMPT) > 0)
					? "the time " + due.toSeconds() + " s of " + this.name + "/" + this.service + " is not served"
					: null;
		}

		private final class Run {

			private final CompletableFuture<Void> done = new CompletableFuture<>();

			private final Instance instance;

			private final int process;

			private final Instant time;

			private final Duration started = now();

			/** How often the time has been repeated, other than after a stop. */
			private int repetitions;

			/** How many crashes may have interrupted the runs that this one makes up. */
			private int earlierCrashes;

			private boolean isStopped;

			private @Nullable Duration ended;

			private Run(Instance instance, Instant time) {
				this.instance = instance;
				this.process = instance.process();
				this.time = time;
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
				boolean isFinished = !isInterrupted() && !isGivenUp();
				JobsRunOnce.this.history.log(this.instance, (isFinished ? "finishes " : "does not finish ") + this);
				if (isFinished && this.time.isAfter(Job.this.served)) {
					Job.this.served = this.time;
				}
				this.done.complete(null);
			}

			@Override
			public String toString() {
				return Job.this.name + " for " + Duration.between(EPOCH, this.time).toSeconds() + " s on "
						+ this.instance;
			}

		}

	}

}
