package io.gossip.boot.endpoint;

import java.time.Duration;
import java.time.Instant;

import io.gossip.Member;
import io.gossip.diagnostics.JobStatus;
import org.jspecify.annotations.Nullable;

/**
 * A scheduled job of this node's service.
 *
 * @param name the name of the job
 * @param owner the name of the instance that runs it next, or null if this node knows of
 * none
 * @param awaitsInitialDelay whether it has no owner only because of an initial delay
 * @param lastRun the run that began last, or null if the cluster remembers none
 * @param nextTime the first scheduled time for which a run has yet to begin, or null
 * @param overdueMillis how long ago the next run should have begun, or 0
 * @param schedule its schedule and timeout in words, or null if they are not known
 * @param runningMillis how long its current run has lasted, or null if there is none
 * @param pause since when and by whom it is paused, or null
 */
record JobDescriptor(String name, @Nullable String owner, boolean awaitsInitialDelay, @Nullable Run lastRun,
		@Nullable Instant nextTime, long overdueMillis, @Nullable String schedule, @Nullable Long runningMillis,
		JobStatus.@Nullable Pause pause) {

	static JobDescriptor of(JobStatus job) {
		Member owner = job.owner();
		JobStatus.Run run = job.lastRun();
		Duration running = job.runningFor();
		return new JobDescriptor(job.name(), (owner != null) ? owner.name() : null, job.awaitsInitialDelay(),
				(run != null) ? Run.of(run) : null, job.nextTime(), job.overdue().toMillis(), job.schedule(),
				(running != null) ? running.toMillis() : null, job.pause());
	}

	/**
	 * One run of a job.
	 *
	 * @param scheduledTime the time that the job received
	 * @param startTime when the run began
	 * @param durationMillis how long it took, or null if it has not finished
	 * @param instance the name of the member that ran it
	 * @param outcome how it has ended
	 * @param failure the class of its exception or its timeout, or null. A run that is
	 * running or interrupted has the failure of the run before it
	 */
	record Run(Instant scheduledTime, Instant startTime, @Nullable Long durationMillis, String instance,
			JobStatus.Outcome outcome, @Nullable String failure) {

		static Run of(JobStatus.Run run) {
			Duration duration = run.duration();
			return new Run(run.scheduledTime(), run.startTime(), (duration != null) ? duration.toMillis() : null,
					run.instance(), run.outcome(), run.failure());
		}

	}

}
