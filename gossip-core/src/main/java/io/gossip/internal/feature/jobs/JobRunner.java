package io.gossip.internal.feature.jobs;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;

import io.gossip.GossipException;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.feature.jobs.JobDeclarations.Declaration;
import io.gossip.internal.support.Scheduler;
import io.gossip.internal.support.Warning;
import io.gossip.internal.support.Warnings;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides when the jobs that this node owns have to run, and hands those runs to
 * {@code JobRuns}. Each start of the node creates a new runner.
 *
 * <p>
 * A job's <em>lane</em> executes the application's code for that job, one task at a time.
 * A schedule is such code, so each decision takes three steps on two threads:
 * <ol>
 * <li>On the node thread, {@link #check} finds the jobs that need a decision. These are
 * the jobs without a {@link JobRecord}, and the idle jobs that this node owns whose
 * record has changed or whose next time has come.
 * <li>In the lane, {@code evaluate} asks the {@link Timetable} for the next record.
 * <li>On the node thread, {@code apply} declares the job, begins a run, abandons an
 * interrupted run or corrects the next time. It discards the result if the record or the
 * pause has changed meanwhile, the job was withdrawn, or the node is no longer a member.
 * </ol>
 *
 * <p>
 * A job is <em>pending</em> from the first step until the third, and {@link #check} skips
 * it, so that it has at most one evaluation at a time. It stays pending for ten more
 * seconds if its schedule throws or its first record is refused because the clock was set
 * back. Otherwise the job is <em>running</em> or <em>idle</em>, which the {@link JobHost}
 * knows.
 *
 * <p>
 * A run that was requested by hand needs no evaluation, and begins in the first step. No
 * run begins while the job is paused, or while another instance knows a later pause or
 * resumption.
 */
public final class JobRunner {

	private static final Logger LOGGER = LoggerFactory.getLogger("io.gossip.ownership");

	/**
	 * The greatest age of the time in a new declaration. A job whose record has expired
	 * is declared again, and the new record must not be expired too.
	 */
	private static final Duration MAX_DECLARED = Duration.ofDays(1);

	private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(10);

	private final JobDeclarations jobs;

	private final JobHost host;

	private final Scheduler scheduler;

	private final Warnings warnings;

	private final Counters counters;

	private final Instant started;

	private final JobRuns runs;

	private final Map<Declaration, Plan> plans = new LinkedHashMap<>();

	public JobRunner(JobDeclarations jobs, JobHost host, Scheduler scheduler, Warnings warnings, Counters counters) {
		this.jobs = jobs;
		this.host = host;
		this.scheduler = scheduler;
		this.warnings = warnings;
		this.counters = counters;
		this.started = this.scheduler.now();
		this.runs = new JobRuns(host, scheduler, warnings, counters);
	}

	/**
	 * Begins whatever is due.
	 * @param runner the name of this member
	 */
	public void check(String runner) {
		this.plans.keySet().removeIf((job) -> !this.jobs.isDeclared(job));
		for (Declaration job : this.jobs.declarations()) {
			Plan plan = this.plans.computeIfAbsent(job, (absent) -> new Plan());
			JobRecord last = this.host.recordOf(job.name());
			if (plan.isPending) {
				continue;
			}
			if (last == null) {
				evaluateSoon(job, plan, null, JobPause.NEVER, runner);
			}
			else if (this.host.owns(job.name()) && !this.host.isRunning(job.name())) {
				serve(job, plan, last, runner);
			}
		}
	}

	/**
	 * Begins a requested run of an idle job, or has its schedule evaluated. The two take
	 * turns, so that neither starves the other. The records of runs that their instance
	 * did not finish are corrected first.
	 */
	private void serve(Declaration job, Plan plan, JobRecord last, String runner) {
		abandonInterruptedRequest(job);
		JobPause pause = this.host.pauseOf(job.name());
		if (pause == null || endTimedOutRun(job.name()) || endTimedOutRun(JobRecord.requestId(job.name()))) {
			return;
		}
		if (pause.isActive()) {
			if (last.stage() == JobRecord.Stage.RUNNING) {
				evaluateSoon(job, plan, last, pause, runner);
			}
			return;
		}
		Instant now = this.scheduler.now();
		boolean mayBeDue = !last.equals(plan.checked) || (last.next() != null && !last.next().isAfter(now));
		JobRequest request = (plan.isTurnOfRequests || !mayBeDue) ? this.host.oldestRequest(job.name()) : null;
		if (request != null) {
			plan.isTurnOfRequests = false;
			JobRecord previous = this.host.recordOf(JobRecord.requestId(job.name()));
			// A stall may have ended the ownership since it was checked.
			if (this.runs.begin(job, last, JobRecord.requested(last, previous, request.time(), now, runner))) {
				this.host.removeRequest(request);
			}
		}
		else if (mayBeDue) {
			plan.isTurnOfRequests = true;
			evaluateSoon(job, plan, last, pause, runner);
		}
	}

	private void evaluateSoon(Declaration job, Plan plan, @Nullable JobRecord last, JobPause pause, String runner) {
		plan.isPending = true;
		job.lane().execute(() -> evaluate(job, plan, last, pause, runner));
	}

	/**
	 * Records that a timed-out run is no longer executing, and returns whether that was
	 * necessary. It is necessary if the process ended before the job returned.
	 */
	private boolean endTimedOutRun(String id) {
		JobRecord run = this.host.recordOf(id);
		if (run == null || !run.details().isGoingOn()) {
			return false;
		}
		this.host.write(run.failedBy(run.details().failure(), /* isGoingOn= */ false));
		return true;
	}

	private void abandonInterruptedRequest(Declaration job) {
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

	/** See {@link JobRuns#onStopRequested}. */
	public void onStopRequested() {
		this.runs.onStopRequested();
	}

	/**
	 * Computes the job's next record, and passes it to the node thread. Runs in the job's
	 * lane.
	 */
	private void evaluate(Declaration job, Plan plan, @Nullable JobRecord last, JobPause pause, String runner) {
		Instant now = this.scheduler.now();
		Instant declared = Collections.max(List.of(job.declared(), this.started, now.minus(MAX_DECLARED)));
		try {
			JobRecord next = (last != null) ? job.timetable().advance(last, declared, pause, now, runner)
					: JobRecord.declared(job.name(), declared, runner, job.timetable().first(declared));
			this.scheduler.execute(() -> apply(job, plan, last, pause, next));
		}
		catch (Throwable ex) {
			this.scheduler.schedule(RETRY_NANOS, () -> plan.isPending = false);
			// The lane logs it like the exception of a listener.
			throw new GossipException("Cannot compute the next time of " + job, ex);
		}
	}

	/** Acts on the result of an evaluation, unless it is outdated. */
	private void apply(Declaration job, Plan plan, @Nullable JobRecord last, JobPause pause, JobRecord next) {
		plan.isPending = false;
		this.host.updateSoon();
		if (!this.host.isMember() || !this.jobs.isDeclared(job) || !Objects.equals(last, this.host.recordOf(job.name()))
				|| (last != null && !pause.equals(this.host.pauseOf(job.name())))) {
			return;
		}
		if (last == null) {
			declare(plan, next);
		}
		else if (next.stage() == JobRecord.Stage.RUNNING) {
			this.runs.begin(job, last, next);
		}
		else if (next.stage() != last.stage()) {
			abandon(job, pause, last, next);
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
			// The table has refused the record, because the clock was set back.
			plan.isPending = true;
			this.scheduler.schedule(RETRY_NANOS, () -> plan.isPending = false);
		}
	}

	private void abandon(Declaration job, JobPause pause, JobRecord last, JobRecord abandoned) {
		if (!this.host.owns(job.name())) {
			return;
		}
		this.host.write(abandoned);
		this.counters.countJobFailure(job.name());
		if (pause.isActive()
				|| (abandoned.time().isAfter(last.time()) && !abandoned.time().isAfter(pause.skippedUntil()))) {
			LOGGER.info("The run of {}, which {} did not finish, is not repeated, because of a pause", job,
					abandoned.runner());
		}
		else {
			this.warnings.raise(Warning.JOB_ABANDONED, job.name(),
					"The run of " + job + " was interrupted " + abandoned.attempt() + " times, last at "
							+ abandoned.runner()
							+ ", so the job now waits for its next time. Check whether it crashes its process, or makes"
							+ " its liveness probe fail.");
		}
	}

	private static final class Plan {

		/** The last record that was found to match this node's schedule. */
		private @Nullable JobRecord checked;

		/** Whether the schedule is being evaluated, or that has just failed. */
		private boolean isPending;

		private boolean isTurnOfRequests;

	}

}
