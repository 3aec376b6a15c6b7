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
 * @param owner the instance that runs the job next, or null if there is none or this node
 * cannot know it. {@link OwnerChanged#owner()} lists the cases.
 * @param awaitsInitialDelay whether the job has no owner only because an initial delay
 * has yet to pass
 * @param lastRun the run that began last, on schedule or by hand, or null if the cluster
 * remembers none
 * @param nextTime when the next run is due, or null if there is none or the time is not
 * known yet. The time is in the past if that run is late.
 * @param overdue how long ago the next run should have begun, or zero
 * @param schedule a description of the job's schedule and timeout, or null if this node
 * knows none. If the instances have different schedules, it describes the owner's
 * schedule, provided that this node knows it.
 * @param runningFor how long the current run has lasted, even beyond its timeout, or null
 * if none is going on
 * @param pause the job's pause, or null if the job is not paused. A paused job has no
 * next time and is not overdue.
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
	 * <p>
	 * A job counts as failed until a run succeeds. A run that is running or interrupted
	 * therefore shows the failure of the previous run, which may have been on another
	 * instance. That failure can also be {@code abandoned} or {@code unknown cause}. It
	 * can be missing, for example after all instances have stopped.
	 *
	 * @param scheduledTime the scheduled time that the job received
	 * @param startTime when the run began, by the clock of its instance
	 * @param duration how long the run took, or null if it has not finished
	 * @param instance the name of the member that ran the job
	 * @param outcome how the run has ended
	 * @param failure the class name of the exception or the timeout that made the run
	 * fail, or null. The details are in the log of the instance on which it failed.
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
