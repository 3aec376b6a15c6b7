package io.gossip.internal.ownership;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

import io.gossip.diagnostics.JobStatus;
import io.gossip.internal.jobs.JobDeclarations;
import io.gossip.internal.jobs.JobPause;
import io.gossip.internal.jobs.JobRecord;
import io.gossip.internal.support.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * Derives the status of jobs from their records and owners. Any thread may use it.
 *
 * @param scheduler the time
 * @param work has the assignment and the records
 * @param jobs the jobs that the application has declared
 * @param pauses their pauses
 */
public record JobOverview(Scheduler scheduler, RunningWork work, JobDeclarations jobs, JobPauses pauses) {

	/** Returns the jobs that any instance of this node's service declares. */
	public List<JobStatus> all() {
		Assignment assignment = this.work.assignment();
		Set<Key> declared = new TreeSet<>(this.jobs.names().stream().map(Key::ofJob).toList());
		if (assignment != null) {
			assignment.rivals().forEach((rival) -> declared.addAll(rival.statement().scopes()));
		}
		return declared.stream().filter(Key::isJob).map((job) -> statusOf(job, assignment)).toList();
	}

	/** Returns one of {@link #all()}. */
	public Optional<JobStatus> find(String name) {
		Key job = Key.ofJob(name);
		Assignment assignment = this.work.assignment();
		boolean isDeclared = this.jobs.names().contains(name) || (assignment != null
				&& assignment.rivals().stream().anyMatch((rival) -> rival.statement().scopes().contains(job)));
		return isDeclared ? Optional.of(statusOf(job, assignment)) : Optional.empty();
	}

	private JobStatus statusOf(Key job, @Nullable Assignment assignment) {
		JobRecord scheduled = this.work.recordOf(job.name());
		JobPause state = this.pauses.of(job.name());
		JobStatus.Pause pause = state.active();
		String schedule = scheduleOf(job, assignment);
		if (scheduled == null || assignment == null) {
			return new JobStatus(job.name(), null, false, null, null, Duration.ZERO, schedule, null, pause);
		}
		JobRecord last = lastRun(scheduled);
		boolean isRunning = assignment.isRunning(last);
		Instant deadline = deadlineOf(scheduled, assignment);
		Instant due = scheduled.dueTime(assignment.isRunning(scheduled));
		boolean isSkipped = pause != null || (due != null && !due.isAfter(state.skippedUntil()));
		return new JobStatus(job.name(), assignment.ownerOf(job), assignment.awaitsInitialDelay(job),
				last.toRun(isRunning), isSkipped ? null : due, (deadline != null) ? since(deadline) : Duration.ZERO,
				schedule, isRunning ? since(last.started()) : null, pause);
	}

	private Duration since(Instant time) {
		Instant now = this.scheduler.now();
		return time.isBefore(now) ? Duration.between(time, now) : Duration.ZERO;
	}

	/** The schedule of the owner applies, and can differ during a deployment. */
	private @Nullable String scheduleOf(Key job, @Nullable Assignment assignment) {
		Statement owner = (assignment != null) ? assignment.statementOf(assignment.assignee(job)) : null;
		JobTerms terms = (owner != null) ? owner.terms().get(job.name()) : null;
		return (terms != null) ? terms.schedule() : this.jobs.scheduleOf(job.name());
	}

	boolean isRunning(String job) {
		return find(job).map(JobStatus::runningFor).isPresent();
	}

	/** Returns the record of the run that began last, which may have been requested. */
	JobRecord lastRun(JobRecord scheduled) {
		JobRecord requested = this.work.recordOf(JobRecord.requestId(scheduled.job()));
		return (requested != null && !requested.started().isBefore(scheduled.started())) ? requested : scheduled;
	}

	/** Returns from when a job is overdue, or null if no run is expected. */
	@Nullable Instant deadlineOf(JobRecord scheduled, Assignment assignment) {
		JobPause pause = this.pauses.of(scheduled.job());
		if (pause.isActive() || assignment.awaitsInitialDelay(Key.ofJob(scheduled.job()))) {
			return null;
		}
		Instant due = scheduled.dueTime(assignment.isRunning(scheduled));
		JobRecord last = lastRun(scheduled);
		Instant deadline = assignment.isRunning(last) ? this.jobs.deadlineOf(last, due) : due;
		return (deadline != null && deadline.isBefore(pause.skippedUntil())) ? pause.skippedUntil() : deadline;
	}

}
