package io.gossip.internal.feature.jobs;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

/**
 * What the {@link JobRunner} needs from ownership: the right to run a job, and the
 * replication of its record. Only the node thread calls the methods.
 */
public interface JobHost {

	boolean isMember();

	boolean owns(String job);

	/** Returns whether a job is running in this process. */
	boolean isRunning(String job);

	/** Registers a run, or returns null if this node does not own the job. */
	@Nullable Permit tryBegin(String job);

	/** Returns the oldest waiting request for an extra run, or null. */
	@Nullable JobRequest oldestRequest(String job);

	/** Removes a request whose run has begun. */
	void removeRequest(JobRequest request);

	/**
	 * Returns the pause of a job, or null while another instance knows a later change.
	 */
	@Nullable JobPause pauseOf(String job);

	/** Returns the record with an {@link JobRecord#id()}, such as the name of a job. */
	@Nullable JobRecord recordOf(String id);

	/** Remembers a record, and passes it on to the other instances. */
	void write(JobRecord record);

	/** Completes when the record would survive a crash of this process, if it can. */
	CompletableFuture<Void> writeDurably(JobRecord record, Duration timeout);

	/** Requests a call of {@link JobRunner#check}. */
	void updateSoon();

	/** Keeps a job from being handed over until it ends. Any thread may use it. */
	interface Permit {

		/** Runs code on this thread, where a shutdown can interrupt it. */
		<T> T run(Supplier<T> code);

		/** Returns whether a shutdown has given up waiting for the run. */
		boolean isInterrupted();

		/**
		 * Returns where the code that is being {@link #run} is, and soon interrupts it.
		 */
		StackTraceElement[] timeOut();

		void end();

	}

}
