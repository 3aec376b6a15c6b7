package io.gossip;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

import org.jspecify.annotations.Nullable;

/**
 * Runs scheduled jobs once per service. Every instance declares its jobs, and each job
 * runs on one of the instances that declare it, which is chosen as described in
 * {@link Ownership}. With Spring Boot, annotate a method with {@code @ClusterScheduled}
 * instead.
 *
 * <p>
 * The cluster remembers the last run of each job, so a time that falls into a handover or
 * an outage is made up by the next owner. If several times have been missed, one run for
 * the latest makes up all of them. A scheduled run that a crash has interrupted is
 * repeated once, and one that shutdowns interrupt is begun up to 16 times. A job receives
 * its scheduled time, which allows it to be idempotent.
 *
 * <p>
 * Each job runs on a background thread of its own and never overlaps itself. An exception
 * is logged and counted, and the job runs again at its next time. A shutdown waits for
 * running jobs, and interrupts them at its timeout. <b>This is not a lock:</b> both sides
 * of a partition without a quorum run a job, and a process that wakes up from a stall
 * continues a run that another instance may have repeated.
 *
 * <p>
 * All methods are thread-safe, and only {@link #runNow} blocks. Jobs can be declared
 * before the node starts.
 */
public interface ClusterJobs {

	/**
	 * Declares a job that runs at the times of a calendar, such as a cron expression. If
	 * the cluster does not remember the job, it waits for its next time.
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
	 * @param initialDelay how long this instance leaves the job to the others, from this
	 * call or from the join of the node, whichever is later; zero or more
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
	 * received the request. The run begins when no other run of the job is going on, and
	 * serves all requests that have waited for it. It receives the current time, does not
	 * move the schedule and is never repeated. A waiting request is lost if the owner
	 * crashes or hands the job over. Do not call this during startup, when a job may not
	 * be declared or have an owner yet.
	 * @param name a job that this instance declares
	 * @return the owner, which may be this node, or during a handover its successor
	 * @throws IllegalArgumentException if this instance does not declare the job
	 * @throws IllegalStateException if the node has not joined, or has left
	 * @throws GossipException if the job has no owner, or the owner has not confirmed the
	 * request, in which case it may still arrive
	 */
	Member runNow(String name);

	/**
	 * Like {@link #runNow}, but without blocking.
	 * @throws IllegalArgumentException if this instance does not declare the job
	 */
	CompletionStage<Member> runNowAsync(String name);

}
