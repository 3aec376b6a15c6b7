package io.gossip.internal.feature.jobs;

import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.Function;

import io.gossip.ClusterJobs;
import io.gossip.GossipException;
import io.gossip.Member;
import io.gossip.Subscription;
import io.gossip.internal.support.NodeCalls;
import io.gossip.spi.NodeServices;
import org.jspecify.annotations.Nullable;

/** The application's side of scheduled jobs. Any thread may call the methods. */
public final class NodeJobs implements ClusterJobs {

	private static final Duration MIN_PERIOD = Duration.ofMillis(100);

	/** A longer period means "once", but a job without a next time is forgotten. */
	private static final Duration MAX_PERIOD = Duration.ofDays(36_525);

	private final JobDeclarations declarations;

	private final NodeCalls calls;

	private final JobRequests requests;

	private final JobPauses pauses;

	private final @Nullable Duration timeout;

	public NodeJobs(JobDeclarations declarations, NodeCalls calls, JobRequests requests, JobPauses pauses,
			@Nullable Duration timeout) {
		this.declarations = declarations;
		this.calls = calls;
		this.requests = requests;
		this.pauses = pauses;
		this.timeout = timeout;
	}

	@Override
	public NodeJobs withTimeout(Duration limit) {
		return new NodeJobs(this.declarations, this.calls, this.requests, this.pauses,
				Collections.min(List.of(limit, MAX_PERIOD)));
	}

	@Override
	public Subscription schedule(String name, Function<Instant, @Nullable Instant> nextTime, Consumer<Instant> job) {
		return declare(name, Duration.ZERO, Timetable.of(Objects.requireNonNull(nextTime, "nextTime")), blocking(job));
	}

	/** See {@link NodeServices#scheduleCron}. */
	public Subscription scheduleCron(String name, String cron, Function<Instant, @Nullable Instant> nextTime,
			Consumer<Instant> job) {
		return declare(name, Duration.ZERO, Timetable.ofCron(cron, nextTime), blocking(job));
	}

	@Override
	public Subscription scheduleAtFixedRate(String name, Duration initialDelay, Duration rate, Consumer<Instant> job) {
		checkPeriod(name, "rate", rate);
		return declare(name, initialDelay, Timetable.ofRate(rate), blocking(job));
	}

	@Override
	public Subscription scheduleWithFixedDelay(String name, Duration initialDelay, Duration delay,
			Consumer<Instant> job) {
		checkPeriod(name, "fixed delay", delay);
		return declare(name, initialDelay, Timetable.ofDelay(delay), blocking(job));
	}

	private static void checkPeriod(String job, String what, Duration period) {
		checkMinimum(job, what, period, MIN_PERIOD);
		if (period.compareTo(MAX_PERIOD) > 0) {
			throw new IllegalArgumentException("The " + what + " of the job '" + job + "' is more than a century."
					+ " Set the period at which the job should repeat. If you want work to run once after each startup,"
					+ " do it in the startup code of each instance instead. A very long period cannot achieve that,"
					+ " because a job's period applies to the whole service and continues across restarts");
		}
	}

	private static void checkMinimum(String job, String what, Duration value, Duration minimum) {
		if (value.compareTo(minimum) < 0) {
			throw new IllegalArgumentException("The " + what + " of the job '" + job + "' is " + value.toMillis()
					+ " ms, but must be at least " + minimum.toMillis() + " ms");
		}
	}

	private static Function<Instant, CompletionStage<?>> blocking(Consumer<Instant> job) {
		Objects.requireNonNull(job, "job");
		return (time) -> {
			job.accept(time);
			return CompletableFuture.completedStage(null);
		};
	}

	/**
	 * Declares a job whose runs last until their stages complete. In virtual time, that
	 * is the only way in which long jobs can overlap freely.
	 */
	public Subscription declare(String name, Duration initialDelay, Timetable timetable,
			Function<Instant, CompletionStage<?>> task) {
		checkMinimum(name, "initial delay", initialDelay, Duration.ZERO);
		if (this.timeout != null) {
			checkMinimum(name, "timeout", this.timeout, MIN_PERIOD);
		}
		return this.declarations.add(name, initialDelay, this.timeout, timetable, task);
	}

	@Override
	public Member runNow(String name) {
		return runNow(name, null).owner();
	}

	@Override
	public Receipt runNow(String name, @Nullable Instant time) {
		return this.calls.call(request(name, time));
	}

	@Override
	public CompletionStage<Member> runNowAsync(String name) {
		return this.calls.callAsync(request(name, null)).thenApply(Receipt::owner);
	}

	private NodeCalls.Call<Receipt> request(String name, @Nullable Instant time) {
		JobRequest request = this.declarations.request(name, time);
		return (accepted) -> this.requests.send(request, accepted);
	}

	@Override
	public PauseResult pause(String name) {
		PauseResult result = setPaused(name, true, null);
		if (!result.isConfirmed()) {
			throw new GossipException(Objects.requireNonNull(result.problem()));
		}
		return result;
	}

	@Override
	public PauseResult resume(String name) {
		return setPaused(name, false, null);
	}

	/** See {@link NodeServices#setJobPaused}. */
	public PauseResult setPaused(String name, boolean isPaused, @Nullable String user) {
		return this.pauses.set(this.declarations.require(name).name(), isPaused, user);
	}

}
