package io.gossip.internal.feature.jobs;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

import io.gossip.diagnostics.JobStatus;
import io.gossip.internal.support.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * Derives the status of jobs from their records and owners. Any thread may use it.
 *
 * @param scheduler the time
 * @param owners their owners and records
 * @param jobs the jobs that the application has declared
 * @param pauses their pauses
 */
public record JobOverview(Scheduler scheduler, JobOwners owners, JobDeclarations jobs, JobPauses pauses) {

	/** Returns the jobs that any instance of this node's service declares. */
	public List<JobStatus> all() {
		return Stream.concat(this.jobs.names().stream(), this.owners.declaredByOthers())
			.distinct()
			.sorted()
			.map(this::statusOf)
			.toList();
	}

	/** Returns one of {@link #all()}. */
	public Optional<JobStatus> find(String name) {
		JobOwners.Placement placement = this.owners.placementOf(name);
		boolean isDeclared = this.jobs.names().contains(name)
				|| (placement != null && placement.allTerms().findAny().isPresent());
		return isDeclared ? Optional.of(statusOf(name)) : Optional.empty();
	}

	private JobStatus statusOf(String job) {
		JobOwners.Placement placement = this.owners.placementOf(job);
		JobRecord scheduled = this.owners.recordOf(job);
		JobPause state = this.pauses.of(job);
		JobStatus.Pause pause = state.active();
		String schedule = scheduleOf(job, placement);
		if (scheduled == null || placement == null) {
			return new JobStatus(job, null, false, null, null, Duration.ZERO, schedule, null, pause);
		}
		JobRecord last = lastRun(scheduled);
		boolean isRunning = placement.isRunning(last);
		Instant deadline = deadlineOf(scheduled, placement);
		Instant due = scheduled.dueTime(placement.isRunning(scheduled));
		boolean isSkipped = pause != null || (due != null && !due.isAfter(state.skippedUntil()));
		return new JobStatus(job, placement.owner(), placement.awaitsInitialDelay(), last.toRun(isRunning),
				isSkipped ? null : due, (deadline != null) ? since(deadline) : Duration.ZERO, schedule,
				isRunning ? since(last.started()) : null, pause);
	}

	private Duration since(Instant time) {
		Instant now = this.scheduler.now();
		return time.isBefore(now) ? Duration.between(time, now) : Duration.ZERO;
	}

	/** The schedule of the owner applies, and can differ during a deployment. */
	private @Nullable String scheduleOf(String job, JobOwners.@Nullable Placement placement) {
		JobTerms terms = (placement != null) ? placement.terms().get(placement.assignee()) : null;
		return (terms != null) ? terms.schedule() : this.jobs.scheduleOf(job);
	}

	boolean isRunning(String job) {
		return find(job).map(JobStatus::runningFor).isPresent();
	}

	/** Returns the record of the run that began last, which may have been requested. */
	public JobRecord lastRun(JobRecord scheduled) {
		return scheduled.orLater(this.owners.recordOf(JobRecord.requestId(scheduled.job())));
	}

	/** Returns from when a job is overdue, or null if no run is expected. */
	public @Nullable Instant deadlineOf(JobRecord scheduled, JobOwners.Placement placement) {
		JobPause pause = this.pauses.of(scheduled.job());
		if (pause.isActive() || placement.awaitsInitialDelay()) {
			return null;
		}
		Instant due = scheduled.dueTime(placement.isRunning(scheduled));
		JobRecord last = lastRun(scheduled);
		Instant deadline = placement.isRunning(last) ? this.jobs.deadlineOf(last, due) : due;
		return (deadline != null && deadline.isBefore(pause.skippedUntil())) ? pause.skippedUntil() : deadline;
	}

}
