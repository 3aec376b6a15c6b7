package io.gossip;

import java.time.Duration;
import java.time.Instant;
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
 * the latest makes up all of them. A run that a crash has interrupted is repeated once. A
 * job receives its scheduled time, which allows it to be idempotent.
 *
 * <p>
 * Each job runs on a background thread of its own and never overlaps itself. An exception
 * is logged and counted, and the job runs again at its next time. A shutdown waits for
 * running jobs, and interrupts them at its timeout. <b>This is not a lock:</b> both sides
 * of a partition without a quorum run a job, and a process that wakes up from a stall
 * continues a run that another instance may have repeated.
 *
 * <p>
 * All methods are thread-safe and do not block. Jobs can be declared before the node
 * starts.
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
	 * does not remember the job, it runs at once. In all other respects, this method is
	 * like {@link #schedule}.
	 * @param rate at least 100 ms
	 */
	Subscription scheduleAtFixedRate(String name, Duration rate, Consumer<Instant> job);

}
