package io.gossip.internal.jobs;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;

import io.gossip.ClusterJobs;
import io.gossip.GossipException;
import io.gossip.Member;
import io.gossip.Subscription;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.events.Callbacks;
import io.gossip.internal.support.NodeCalls;
import io.gossip.internal.support.Scheduler;
import io.gossip.internal.text.Names;
import org.jspecify.annotations.Nullable;

/** The jobs that the application has declared. Any thread may call the methods. */
public final class NodeJobs implements ClusterJobs {

	private static final int MAX_JOBS = 500;

	private static final Duration MIN_PERIOD = Duration.ofMillis(100);

	/** A longer period means "once", but a job without a next time is forgotten. */
	private static final Duration MAX_PERIOD = Duration.ofDays(36_525);

	private final Scheduler scheduler;

	private final Callbacks callbacks;

	private final Counters counters;

	private final NodeCalls calls;

	private final Function<String, NodeCalls.Call<Member>> requests;

	private final Runnable onChange;

	private final Map<String, Declaration> declarations = new ConcurrentSkipListMap<>();

	private volatile boolean isUsed;

	public NodeJobs(Scheduler scheduler, Callbacks callbacks, Counters counters, NodeCalls calls,
			Function<String, NodeCalls.Call<Member>> requests, Runnable onChange) {
		this.scheduler = scheduler;
		this.callbacks = callbacks;
		this.counters = counters;
		this.calls = calls;
		this.requests = requests;
		this.onChange = onChange;
	}

	@Override
	public Subscription schedule(String name, Function<Instant, @Nullable Instant> nextTime, Consumer<Instant> job) {
		return declare(name, Duration.ZERO, Timetable.of(Objects.requireNonNull(nextTime, "nextTime")), blocking(job));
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
					+ " A job cannot run just once after a start, because its period applies to the whole service,"
					+ " across restarts. Give it a real period, or do the work at the start of each instance");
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
		// A function that cannot work at all fails the caller instead of the first run.
		timetable.first(this.scheduler.now());
		if (!Names.isJob(name)) {
			throw new IllegalArgumentException("The job name '" + Names.clean(name) + "' must have 1 to "
					+ Names.MAX_JOB_CHARS + " characters, " + Names.RULE);
		}
		if (this.declarations.size() >= MAX_JOBS) {
			throw new GossipException.LimitReached("jobs", "The job '" + name + "' cannot be scheduled, because there"
					+ " already are " + MAX_JOBS + " jobs. Let one job do the work of several");
		}
		Declaration job = new Declaration(name, timetable, task, this.callbacks.newLane(), this.scheduler.now(),
				this.scheduler.nanoTime(), initialDelay);
		this.counters.addJob(name);
		if (this.declarations.putIfAbsent(name, job) != null) {
			throw new IllegalArgumentException(
					"There already is a job named '" + name + "'. Give each job its own name");
		}
		this.isUsed = true;
		this.onChange.run();
		return () -> {
			this.declarations.remove(name, job);
			this.onChange.run();
		};
	}

	@Override
	public Member runNow(String name) {
		return this.calls.call(request(name));
	}

	@Override
	public CompletionStage<Member> runNowAsync(String name) {
		return this.calls.callAsync(request(name));
	}

	private NodeCalls.Call<Member> request(String name) {
		if (!names().contains(name)) {
			throw new IllegalArgumentException("This instance declares no job named '" + Names.clean(name)
					+ "'. Its enabled jobs are " + names()
					+ ". Check the name, or ask later if Spring has yet to declare the @ClusterScheduled methods");
		}
		return this.requests.apply(name);
	}

	/** Returns the names of the jobs whose initial delay has not passed. */
	public Stream<String> delayed(long nowNanos, long joinedNanos) {
		return declarations().stream().filter((job) -> {
			long waitedNanos = Math.max(0, Math.min(nowNanos - joinedNanos, nowNanos - job.declaredNanos));
			return Duration.ofNanos(waitedNanos).compareTo(job.initialDelay) < 0;
		}).map(Declaration::name);
	}

	/** Returns from when a job is overdue if its current run goes on, or null. */
	public @Nullable Instant deadlineOf(JobRecord running, @Nullable Instant due) {
		Declaration job = this.declarations.get(running.job());
		return (job != null) ? job.timetable.deadlineOf(running, due) : due;
	}

	/** Returns whether the application has ever declared a job. */
	public boolean isUsed() {
		return this.isUsed;
	}

	Collection<Declaration> declarations() {
		return this.declarations.values();
	}

	/** Returns a live view of the names of the jobs, in alphabetical order. */
	public Set<String> names() {
		return this.declarations.keySet();
	}

	boolean isDeclared(Declaration job) {
		return job.equals(this.declarations.get(job.name));
	}

	/**
	 * A job of this application.
	 *
	 * @param name its name
	 * @param timetable its scheduled times
	 * @param task runs it for a scheduled time
	 * @param lane its own lane, so that it delays no other job
	 * @param declared when the application declared it
	 * @param declaredNanos the same, by the monotonic clock
	 * @param initialDelay how long this instance leaves it to the others
	 */
	record Declaration(String name, Timetable timetable, Function<Instant, CompletionStage<?>> task,
			Callbacks.Lane lane, Instant declared, long declaredNanos, Duration initialDelay) {

		@Override
		public String toString() {
			return "job '" + this.name + "'";
		}

	}

}
