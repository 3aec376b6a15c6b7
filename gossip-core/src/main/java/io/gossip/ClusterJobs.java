package io.gossip;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * Runs scheduled jobs once per service. Every instance declares its jobs with the
 * {@code schedule} methods. Each job runs on one of the instances that have it. That
 * instance is the job's owner, and is chosen as described in {@link Ownership}. With
 * Spring Boot, annotate a method with {@code @ClusterScheduled} instead.
 *
 * <p>
 * The cluster remembers when each job last ran. If a run is missed during an outage or
 * while the job moves to another owner, the next owner runs it late. If several runs were
 * missed, the job runs once, and receives the latest of their scheduled times. A
 * scheduled run that a crash interrupts is repeated once. A scheduled run that a shutdown
 * interrupts is also repeated, up to 16 attempts in all. A job receives its scheduled
 * time, which allows it to be idempotent.
 *
 * <p>
 * Each job runs on a background thread of its own and never overlaps itself. An exception
 * is logged and counted, and the job runs again at its next time. A shutdown waits for
 * running jobs, and interrupts them at its timeout. <b>This is not a lock:</b> both sides
 * of a partition without a quorum run a job, and a process that wakes up from a stall
 * continues a run that another instance may have repeated.
 *
 * <p>
 * All methods are thread-safe, and only {@code runNow}, {@code pause} and {@code resume}
 * block. Jobs can be declared before the node starts.
 */
public interface ClusterJobs {

	/**
	 * Returns a view whose {@code schedule} methods give each job a timeout. A run that
	 * lasts longer is interrupted, logged with the stack of its thread and counted as
	 * failed. If it ignores the interrupt, the next run waits for it, and the node warns.
	 * @param timeout at least 100 ms, which is checked when a job is declared
	 */
	ClusterJobs withTimeout(Duration timeout);

	/**
	 * Declares a job that runs at the times of a calendar, such as a cron expression. If
	 * the cluster does not remember the job, the job first runs at its next scheduled
	 * time.
	 * @param name identifies the job within this node's service; 1 to 200 characters
	 * without control characters or a space at either end. A renamed job is a new one.
	 * @param nextTime returns the first scheduled time that is later than its argument,
	 * or null if there is none. It must always give the same answer for the same
	 * argument.
	 * @param job receives the scheduled time of the run
	 * @return withdraws the job from this instance when it is closed; a run that is going
	 * on continues
	 * @throws IllegalArgumentException if the name is invalid or taken, or if the
	 * function does not return a later time
	 * @throws GossipException.LimitReached if this node already has 500 jobs
	 */
	Subscription schedule(String name, Function<Instant, @Nullable Instant> nextTime, Consumer<Instant> job);

	/**
	 * Declares a job whose scheduled times are a fixed duration apart. If the cluster
	 * does not remember the job, it runs as soon as it has an owner. In all other
	 * respects, this method is like {@link #schedule}.
	 * @param initialDelay how long this instance waits before it can own the job; zero or
	 * more. The delay counts from this call or from when the node joins, whichever is
	 * later. Other instances can run the job meanwhile.
	 * @param rate from 100 ms to a century
	 */
	Subscription scheduleAtFixedRate(String name, Duration initialDelay, Duration rate, Consumer<Instant> job);

	/** Declares a job with a fixed rate and no initial delay. */
	default Subscription scheduleAtFixedRate(String name, Duration rate, Consumer<Instant> job) {
		return scheduleAtFixedRate(name, Duration.ZERO, rate, job);
	}

	/**
	 * Declares a job that is due a fixed duration after its last scheduled run has ended
	 * on any instance, even if that run has failed. In all other respects, this method is
	 * like {@link #scheduleAtFixedRate(String, Duration, Duration, Consumer)}.
	 * @param delay from 100 ms to a century
	 */
	Subscription scheduleWithFixedDelay(String name, Duration initialDelay, Duration delay, Consumer<Instant> job);

	/** Declares a job with a fixed delay and no initial delay. */
	default Subscription scheduleWithFixedDelay(String name, Duration delay, Consumer<Instant> job) {
		return scheduleWithFixedDelay(name, Duration.ZERO, delay, job);
	}

	/**
	 * Asks the owner of a job for one extra run, and waits up to ten seconds until it has
	 * received the request. The run begins when no other run of the job is going on. If
	 * several of these requests are waiting by then, the job runs only once for all of
	 * them. The run receives the current time, does not move the schedule and is never
	 * repeated.
	 *
	 * <p>
	 * If the job gets a new owner, a waiting request is forwarded to that owner. The
	 * request is lost if the owner crashes or has no successor, or if the job is paused.
	 * Do not call this during startup, when a job may not be declared or have an owner
	 * yet.
	 * @param name a job that this instance declares
	 * @return the owner, which may be this node, or during a handover its successor
	 * @throws IllegalArgumentException if this instance does not declare the job
	 * @throws IllegalStateException if the job is paused, or the node has not joined or
	 * has left
	 * @throws GossipException if the job has no owner, or the owner has not confirmed the
	 * request, in which case it may still arrive
	 */
	Member runNow(String name);

	/**
	 * Like {@link #runNow(String)}, but the job receives the given time, so that it can
	 * repeat a run that has failed or was skipped. Requests for different times each get
	 * a run, in the order of their arrival.
	 * @param time the time that the job receives, from 1970 until now. If it is null, the
	 * job receives the time at which the run begins.
	 * @throws IllegalArgumentException if the time is outside that range, or does not
	 * match the cron expression in the job's {@code @ClusterScheduled} annotation
	 * @throws GossipException.LimitReached if 100 requests for the job are already
	 * waiting
	 */
	Receipt runNow(String name, @Nullable Instant time);

	/**
	 * Like {@link #runNow(String)}, but without blocking.
	 * @throws IllegalArgumentException if this instance does not declare the job
	 */
	CompletionStage<Member> runNowAsync(String name);

	/**
	 * Pauses a job in the whole service, and waits up to twelve seconds until the pause
	 * is saved and the job's owner has confirmed it. No run begins after this method has
	 * returned, but a run that has already begun continues. The pause lasts until
	 * {@link #resume}, and is saved like the {@link ClusterValues}.
	 * @param name a job that this instance declares
	 * @throws IllegalArgumentException if this instance does not declare the job
	 * @throws IllegalStateException if the node has not joined or has left
	 * @throws GossipException if the owner has not confirmed the pause. The pause is not
	 * undone, and takes effect on each instance that receives it.
	 */
	PauseResult pause(String name);

	/**
	 * Ends the pause of a job, which then waits for its next time. This method waits like
	 * {@link #pause}, but reports a missing confirmation in its result. It has no effect
	 * on a job that is not paused.
	 * @throws IllegalArgumentException if this instance does not declare the job
	 * @throws IllegalStateException if the node has not joined, or has left
	 */
	PauseResult resume(String name);

	/** A request for a run that has been accepted. */
	interface Receipt {

		/** Returns the instance that has accepted the request. */
		Member owner();

		/**
		 * Returns whether the job was already running when the request was sent. If so,
		 * the requested run begins only after that run has ended.
		 */
		boolean mustWait();

	}

	/** The result of pausing or resuming a job. */
	interface PauseResult {

		/** Returns whether the owner has confirmed the change. */
		boolean isConfirmed();

		/**
		 * Returns a description of what went wrong with the pause or resumption, or null
		 * if nothing did. It says why the job's owner has not confirmed the change, or
		 * why the change may be lost when all instances stop, or both.
		 */
		@Nullable String problem();

		/**
		 * Returns the latest scheduled time that was skipped while the job was paused. It
		 * is null if no time was skipped, or if the call did not resume a paused job.
		 */
		@Nullable Instant skippedTime();

	}

}
