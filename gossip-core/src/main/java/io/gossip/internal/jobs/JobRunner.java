package io.gossip.internal.jobs;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

import io.gossip.GossipException;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.support.Scheduler;
import io.gossip.internal.support.Warning;
import io.gossip.internal.support.Warnings;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the scheduled jobs that this node owns, during one of its runs. The node thread
 * decides, and each job's lane evaluates its schedule and runs it.
 */
public final class JobRunner {

	private static final Logger LOGGER = LoggerFactory.getLogger("io.gossip.ownership");

	/** How long a run waits for its record to reach the peers and the disk. */
	private static final Duration RECORD_TIMEOUT = Duration.ofSeconds(1);

	/** A run that begins later than this is logged as made up. */
	private static final Duration PUNCTUAL = Duration.ofSeconds(1);

	/** A job whose record has expired is declared again, but not with an expired date. */
	private static final Duration MAX_DECLARED = Duration.ofDays(1);

	private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);

	private final NodeJobs jobs;

	private final JobHost host;

	private final Scheduler scheduler;

	private final Warnings warnings;

	private final Counters counters;

	private final Instant started;

	private final Map<NodeJobs.Declaration, Plan> plans = new LinkedHashMap<>();

	/** The records of the runs that are going on here. */
	private final List<JobRecord> unfinished = new ArrayList<>();

	public JobRunner(NodeJobs jobs, JobHost host, Scheduler scheduler, Warnings warnings, Counters counters) {
		this.jobs = jobs;
		this.host = host;
		this.scheduler = scheduler;
		this.warnings = warnings;
		this.counters = counters;
		this.started = this.scheduler.now();
	}

	/**
	 * Begins whatever is due.
	 * @param runner the name of this member
	 */
	public void check(String runner) {
		this.plans.keySet().removeIf((job) -> !this.jobs.isDeclared(job));
		for (NodeJobs.Declaration job : this.jobs.declarations()) {
			Plan plan = this.plans.computeIfAbsent(job, (absent) -> new Plan());
			JobRecord last = this.host.recordOf(job.name());
			if (plan.isPending) {
				continue;
			}
			if (last == null) {
				evaluateSoon(job, plan, null, runner);
			}
			else if (this.host.owns(job.name()) && !this.host.isRunning(job.name())) {
				serve(job, plan, last, runner);
			}
		}
	}

	/** The schedule and requests take turns, so that neither starves the other. */
	private void serve(NodeJobs.Declaration job, Plan plan, JobRecord last, String runner) {
		abandonInterruptedRequest(job);
		Instant now = this.scheduler.now();
		boolean mayBeDue = !last.equals(plan.checked) || (last.next() != null && !last.next().isAfter(now));
		if ((plan.isTurnOfRequests || !mayBeDue) && this.host.takeRequest(job.name())) {
			plan.isTurnOfRequests = false;
			begin(job, last, JobRecord.requested(last, now, runner));
		}
		else if (mayBeDue) {
			plan.isTurnOfRequests = true;
			evaluateSoon(job, plan, last, runner);
		}
	}

	private void evaluateSoon(NodeJobs.Declaration job, Plan plan, @Nullable JobRecord last, String runner) {
		plan.isPending = true;
		job.lane().execute(() -> evaluate(job, plan, last, runner));
	}

	private void abandonInterruptedRequest(NodeJobs.Declaration job) {
		JobRecord run = this.host.recordOf(JobRecord.requestId(job.name()));
		if (run != null && run.stage() == JobRecord.Stage.RUNNING) {
			LOGGER.info("The requested run of {}, which {} did not finish, is not repeated", job, run.runner());
			this.host.write(run.ended(JobRecord.Stage.ABANDONED, run.time(), Duration.ZERO));
			this.counters.countJobFailure(job.name());
		}
	}

	/** Returns the time until the next run, or a limit if that is shorter. */
	public long nanosUntilDue(long limitNanos) {
		Instant now = this.scheduler.now();
		long nanos = limitNanos;
		for (Plan plan : this.plans.values()) {
			Instant next = (plan.checked != null) ? plan.checked.next() : null;
			if (next != null && next.isAfter(now) && next.isBefore(now.plusNanos(nanos))) {
				nanos = Duration.between(now, next).toNanos();
			}
		}
		return nanos;
	}

	/**
	 * Records that an interruption of the current runs is not a crash. That cannot wait
	 * for the interruption, because the process may be killed when its grace period ends.
	 */
	public void onStopRequested() {
		this.unfinished.stream()
			.filter((running) -> !running.isRequested())
			.forEach((running) -> this.host.write(running.stopping()));
	}

	/** Runs in the job's lane. */
	private void evaluate(NodeJobs.Declaration job, Plan plan, @Nullable JobRecord last, String runner) {
		Instant now = this.scheduler.now();
		Instant declared = Collections.max(List.of(job.declared(), this.started, now.minus(MAX_DECLARED)));
		try {
			JobRecord next = (last != null) ? job.timetable().advance(last, declared, now, runner)
					: JobRecord.declared(job.name(), declared, runner, job.timetable().first(declared));
			this.scheduler.execute(() -> apply(job, plan, last, next));
		}
		catch (Throwable ex) {
			this.scheduler.schedule(RETRY_NANOS, () -> plan.isPending = false);
			// The lane logs it like the exception of a listener.
			throw new GossipException("Cannot compute the next time of " + job, ex);
		}
	}

	private void apply(NodeJobs.Declaration job, Plan plan, @Nullable JobRecord last, JobRecord next) {
		plan.isPending = false;
		this.host.updateSoon();
		if (!this.host.isMember() || !this.jobs.isDeclared(job)
				|| !Objects.equals(last, this.host.recordOf(job.name()))) {
			return;
		}
		if (last == null) {
			declare(plan, next);
		}
		else if (next.stage() == JobRecord.Stage.RUNNING) {
			begin(job, last, next);
		}
		else if (next.stage() != last.stage()) {
			abandon(job, next);
		}
		else {
			plan.checked = next;
			if (!next.equals(last)) {
				this.host.write(next);
			}
		}
	}

	private void declare(Plan plan, JobRecord declared) {
		this.host.write(declared);
		if (this.host.recordOf(declared.job()) == null) {
			// The memory has refused the record, because the clock was set back.
			plan.isPending = true;
			this.scheduler.schedule(RETRY_NANOS, () -> plan.isPending = false);
		}
	}

	private void abandon(NodeJobs.Declaration job, JobRecord abandoned) {
		if (this.host.owns(job.name())) {
			this.host.write(abandoned);
			this.counters.countJobFailure(job.name());
			this.warnings.raise(Warning.JOB_ABANDONED, job.name(),
					"The run of " + job + " was interrupted " + abandoned.attempt() + " times, last at "
							+ abandoned.runner()
							+ ", so the job now waits for its next time. Check whether it crashes its process, or makes"
							+ " its liveness probe fail.");
		}
	}

	/** The record is written first, because the job may end this process at once. */
	private void begin(NodeJobs.Declaration job, JobRecord last, JobRecord running) {
		JobHost.Permit permit = this.host.tryBegin(job.name());
		if (permit == null) {
			return;
		}
		this.counters.countJobRun(job.name(), running.isRequested() ? 0 : logLateness(job, last, running));
		this.unfinished.add(running);
		var unused = this.host.writeDurably(running, RECORD_TIMEOUT).thenRun(() -> {
			if (this.host.isMember() && !permit.isInterrupted()) {
				job.lane().execute(() -> execute(job, running, permit));
			}
			else {
				finish(running, null, permit);
			}
		});
	}

	/**
	 * Returns by how many nanoseconds a run is late, counted from the first time owed.
	 */
	private long logLateness(NodeJobs.Declaration job, JobRecord last, JobRecord running) {
		boolean isRepeated = last.stage() == JobRecord.Stage.RUNNING;
		Instant owed = isRepeated ? last.time() : last.next();
		if (owed == null || owed.isAfter(running.time()) || job.timetable().isFirstAtOnce(last)) {
			owed = running.time();
		}
		Duration lateness = Duration.between(owed, running.started());
		String later = owed.equals(running.time()) ? "" : ", together with all runs up to " + running.time();
		Instant time = owed.truncatedTo(ChronoUnit.MILLIS);
		if (isRepeated) {
			LOGGER.info("Repeating the run of {} for {}, which {} did not finish{}", job, time, last.runner(), later);
		}
		else if (lateness.compareTo(PUNCTUAL) > 0 || !later.isEmpty()) {
			LOGGER.info("Making up the run of {} for {}, {} ms late{}", job, time, lateness.toMillis(), later);
		}
		return TimeUnit.NANOSECONDS.convert(lateness);
	}

	/** Runs in the job's lane. */
	private void execute(NodeJobs.Declaration job, JobRecord running, JobHost.Permit permit) {
		long startNanos = this.scheduler.nanoTime();
		CompletionStage<?> stage;
		try {
			stage = permit.run(() -> job.task().apply(running.time()));
		}
		catch (Throwable ex) {
			stage = CompletableFuture.failedStage(ex);
		}
		var unused = stage.whenComplete((result, failure) -> {
			Duration duration = Duration.ofNanos(this.scheduler.nanoTime() - startNanos);
			// An interrupted run stays unfinished in the record, so that it is repeated.
			boolean isFinished = !permit.isInterrupted();
			JobRecord ended = running.ended((failure != null) ? JobRecord.Stage.FAILED : JobRecord.Stage.SUCCEEDED,
					this.scheduler.now(), duration.truncatedTo(ChronoUnit.MILLIS));
			JobRecord complete = running.isRequested() ? ended : job.timetable().onEnded(ended);
			this.scheduler.execute(() -> finish(running, isFinished ? complete : null, permit));
			if (failure != null && isFinished) {
				LOGGER.error("The run of {} for {} has failed. The job runs again at its next time", job,
						running.time(), failure);
			}
			else if (running.isRequested() && isFinished) {
				LOGGER.info("The requested run of {} has succeeded after {} ms", job, duration.toMillis());
			}
		});
	}

	private void finish(JobRecord running, @Nullable JobRecord ended, JobHost.Permit permit) {
		this.unfinished.remove(running);
		if (ended != null && this.host.isMember()) {
			this.host.write(ended);
		}
		if (ended != null && ended.stage() == JobRecord.Stage.FAILED) {
			this.counters.countJobFailure(ended.job());
		}
		permit.end();
	}

	private static final class Plan {

		/** The last record that was found to match this node's schedule. */
		private @Nullable JobRecord checked;

		/** Whether the schedule is being evaluated, or that has just failed. */
		private boolean isPending;

		private boolean isTurnOfRequests;

	}

}
