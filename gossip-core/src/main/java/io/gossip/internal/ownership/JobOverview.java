package io.gossip.internal.ownership;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;

import io.gossip.diagnostics.JobStatus;
import io.gossip.internal.jobs.JobDeclarations;
import io.gossip.internal.jobs.JobRecord;
import io.gossip.internal.support.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * Derives the status of jobs from their records and owners. Any thread may use it.
 *
 * @param scheduler the time
 * @param work has the assignment and the records
 * @param jobs the jobs that the application has declared
 */
public record JobOverview(Scheduler scheduler, RunningWork work, JobDeclarations jobs) {

	/** Returns the jobs that any instance of this node's service declares. */
	public List<JobStatus> all() {
		Assignment assignment = this.work.assignment();
		Set<Key> declared = new TreeSet<>(this.jobs.names().stream().map(Key::ofJob).toList());
		if (assignment != null) {
			assignment.rivals().forEach((rival) -> declared.addAll(rival.statement().scopes()));
		}
		return declared.stream().filter(Key::isJob).map((job) -> statusOf(job, assignment)).toList();
	}

	private JobStatus statusOf(Key job, @Nullable Assignment assignment) {
		JobRecord scheduled = recordOf(job.name());
		if (scheduled == null || assignment == null) {
			return new JobStatus(job.name(), null, false, null, null, Duration.ZERO);
		}
		JobRecord last = lastRun(scheduled);
		boolean isDelayed = assignment.awaitsInitialDelay(job);
		Instant now = this.scheduler.now();
		Instant deadline = deadlineOf(scheduled, assignment);
		return new JobStatus(job.name(), assignment.ownerOf(job), isDelayed, last.toRun(assignment.isRunning(last)),
				scheduled.dueTime(assignment.isRunning(scheduled)),
				(deadline != null && deadline.isBefore(now)) ? Duration.between(deadline, now) : Duration.ZERO);
	}

	@Nullable JobRecord recordOf(String id) {
		RunningWork.Coordinator coordinator = this.work.coordinator();
		return (coordinator != null) ? coordinator.recordOf(id) : null;
	}

	/** Returns the record of the run that began last, which may have been requested. */
	JobRecord lastRun(JobRecord scheduled) {
		JobRecord requested = recordOf(JobRecord.requestId(scheduled.job()));
		return (requested != null && !requested.started().isBefore(scheduled.started())) ? requested : scheduled;
	}

	/** Returns from when a job is overdue, or null if no run is expected. */
	@Nullable Instant deadlineOf(JobRecord scheduled, Assignment assignment) {
		if (assignment.awaitsInitialDelay(Key.ofJob(scheduled.job()))) {
			return null;
		}
		Instant due = scheduled.dueTime(assignment.isRunning(scheduled));
		JobRecord last = lastRun(scheduled);
		return assignment.isRunning(last) ? this.jobs.deadlineOf(last, due) : due;
	}

}
