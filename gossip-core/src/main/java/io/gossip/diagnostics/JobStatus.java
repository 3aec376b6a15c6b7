package io.gossip.diagnostics;

import java.time.Duration;
import java.time.Instant;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.gossip.Internal;
import io.gossip.Member;
import io.gossip.OwnerChanged;
import org.jspecify.annotations.Nullable;

/**
 * A scheduled job of this node's service, as this node sees it.
 *
 * @see io.gossip.ClusterJobs
 */
public final class JobStatus {

	private final String name;

	private final @Nullable Member owner;

	private final @Nullable Run lastRun;

	private final @Nullable Instant nextTime;

	private final Duration overdue;

	/**
	 * Only the library creates this type.
	 * @hidden
	 */
	@Internal
	public JobStatus(String name, @Nullable Member owner, @Nullable Run lastRun, @Nullable Instant nextTime,
			Duration overdue) {
		this.name = name;
		this.owner = owner;
		this.lastRun = lastRun;
		this.nextTime = nextTime;
		this.overdue = overdue;
	}

	/** Returns the name of the job. */
	@JsonProperty
	public String name() {
		return this.name;
	}

	/**
	 * Returns the instance that runs the job next, or null as in
	 * {@link OwnerChanged#owner()}.
	 */
	@JsonProperty
	public @Nullable Member owner() {
		return this.owner;
	}

	/** Returns the run that began last, or null if the cluster remembers none. */
	@JsonProperty
	public @Nullable Run lastRun() {
		return this.lastRun;
	}

	/**
	 * Returns the first scheduled time for which a run has yet to begin, which may be in
	 * the past, or null if there is none or it is not known yet.
	 */
	@JsonProperty
	public @Nullable Instant nextTime() {
		return this.nextTime;
	}

	/** Returns how long ago {@link #nextTime()} was, or zero. */
	@JsonProperty
	public Duration overdue() {
		return this.overdue;
	}

	@Override
	public String toString() {
		return "JobStatus[name=" + this.name + ", owner=" + this.owner + ", lastRun=" + this.lastRun + ", nextTime="
				+ this.nextTime + ", overdue=" + this.overdue + "]";
	}

	/** How a run has ended. */
	public enum Outcome {

		/** The run is still going on. */
		RUNNING,

		/** The job has returned. */
		SUCCEEDED,

		/** The job has thrown an exception. */
		FAILED,

		/** The instance has gone before the run had finished, so it will be repeated. */
		INTERRUPTED,

		/** The run was interrupted twice, and is not repeated again. */
		ABANDONED

	}

	/** One run of a job. */
	public static final class Run {

		private final Instant scheduledTime;

		private final Instant startTime;

		private final @Nullable Duration duration;

		private final String instance;

		private final Outcome outcome;

		/**
		 * Only the library creates this type.
		 * @hidden
		 */
		@Internal
		public Run(Instant scheduledTime, Instant startTime, @Nullable Duration duration, String instance,
				Outcome outcome) {
			this.scheduledTime = scheduledTime;
			this.startTime = startTime;
			this.duration = duration;
			this.instance = instance;
			this.outcome = outcome;
		}

		/** Returns the scheduled time that the job received. */
		@JsonProperty
		public Instant scheduledTime() {
			return this.scheduledTime;
		}

		/** Returns when the run began, by the clock of its instance. */
		@JsonProperty
		public Instant startTime() {
			return this.startTime;
		}

		/** Returns how long the run took, or null if it has not finished. */
		@JsonProperty
		public @Nullable Duration duration() {
			return this.duration;
		}

		/** Returns the name of the member that ran the job. */
		@JsonProperty
		public String instance() {
			return this.instance;
		}

		/** Returns how the run has ended. */
		@JsonProperty
		public Outcome outcome() {
			return this.outcome;
		}

		@Override
		public String toString() {
			return "Run[scheduledTime=" + this.scheduledTime + ", startTime=" + this.startTime + ", duration="
					+ this.duration + ", instance=" + this.instance + ", outcome=" + this.outcome + "]";
		}

	}

}
