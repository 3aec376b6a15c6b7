package io.gossip.diagnostics;

import java.time.Duration;
import java.time.Instant;

import io.gossip.Member;
import io.gossip.OwnerChanged;
import org.jspecify.annotations.Nullable;

/**
 * A scheduled job of this node's service, as this node sees it.
 *
 * @param name the name of the job
 * @param owner the instance that runs the job next, or null as in
 * {@link OwnerChanged#owner()}
 * @param awaitsInitialDelay whether the job has no owner only because an initial delay
 * has yet to pass
 * @param lastRun the run that began last, on schedule or on request, or null if the
 * cluster remembers none
 * @param nextTime the first scheduled time for which a run has yet to begin, which may be
 * in the past, or null if there is none or it is not known yet
 * @param overdue how long ago the next run should have begun, or zero
 * @param schedule the schedule and timeout in words, by the owner's declaration if it is
 * known, or null
 * @param runningFor how long the current run has lasted, even beyond its timeout, or null
 * if none is going on
 * @param pause the job's pause, during which it has no next time and is not overdue, or
 * null
 * @see io.gossip.ClusterJobs
 */
public record JobStatus(String name, @Nullable Member owner, boolean awaitsInitialDelay, @Nullable Run lastRun,
		@Nullable Instant nextTime, Duration overdue, @Nullable String schedule, @Nullable Duration runningFor,
		@Nullable Pause pause) {

	/** How a run has ended. */
	public enum Outcome {

		/** The run is still going on. */
		RUNNING,

		/** The job has returned. */
		SUCCEEDED,

		/** The job has thrown an exception, or exceeded its timeout. */
		FAILED,

		/** The instance has gone before the run had finished. */
		INTERRUPTED,

		/** The run was interrupted, and is not repeated any more. */
		ABANDONED

	}

	/**
	 * One run of a job.
	 *
	 * @param scheduledTime the scheduled time that the job received
	 * @param startTime when the run began, by the clock of its instance
	 * @param duration how long the run took, or null if it has not finished
	 * @param instance the name of the member that ran the job
	 * @param outcome how the run has ended
	 * @param failure the class of the exception or the timeout of a failed run, or null.
	 * The log of its instance has the rest. A job counts as failed until a run succeeds,
	 * so a run that is running or interrupted has the failure of the run before it, which
	 * can also be {@code abandoned} or {@code unknown cause}. That run may have been on
	 * another instance, and its failure can be missing, as after a stop of all members.
	 */
	public record Run(Instant scheduledTime, Instant startTime, @Nullable Duration duration, String instance,
			Outcome outcome, @Nullable String failure) {
	}

	/**
	 * The pause of a job.
	 *
	 * @param since when it was requested
	 * @param instance the name of the member on which it was requested
	 * @param user who has requested it, or null if that is not known
	 */
	public record Pause(Instant since, String instance, @Nullable String user) {
	}

}
