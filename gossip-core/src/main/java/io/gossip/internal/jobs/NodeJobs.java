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

import io.gossip.ClusterJobs;
import io.gossip.GossipException;
import io.gossip.Subscription;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.events.Callbacks;
import io.gossip.internal.support.Scheduler;
import io.gossip.internal.text.Names;
import org.jspecify.annotations.Nullable;

/** The jobs that the application has declared. Any thread may call the methods. */
public final class NodeJobs implements ClusterJobs {

	private static final int JOBS_MAX = 500;

	private static final Duration RATE_MIN = Duration.ofMillis(100);

	private final Scheduler scheduler;

	private final Callbacks callbacks;

	private final Counters counters;

	private final Runnable onChange;

	private final Map<String, Declaration> declarations = new ConcurrentSkipListMap<>();

	private volatile boolean isUsed;

	public NodeJobs(Scheduler scheduler, Callbacks callbacks, Counters counters, Runnable onChange) {
		this.scheduler = scheduler;
		this.callbacks = callbacks;
		this.counters = counters;
		this.onChange = onChange;
	}

	@Override
	public Subscription schedule(String name, Function<Instant, @Nullable Instant> nextTime, Consumer<Instant> job) {
		return scheduleAsync(name, nextTime, blocking(job));
	}

	/**
	 * Like {@link #schedule}, for a job that lasts until its stage completes. In virtual
	 * time, that is the only way in which long jobs can overlap freely.
	 */
	public Subscription scheduleAsync(String name, Function<Instant, @Nullable Instant> nextTime,
			Function<Instant, CompletionStage<?>> job) {
		Timetable timetable = Timetable.of(Objects.requireNonNull(nextTime, "nextTime"));
		// A function that cannot work at all fails the caller instead of the first run.
		timetable.first(this.scheduler.now());
		return declare(name, timetable, job);
	}

	@Override
	public Subscription scheduleAtFixedRate(String name, Duration rate, Consumer<Instant> job) {
		if (rate.compareTo(RATE_MIN) < 0) {
			throw new IllegalArgumentException("The rate of the job '" + name + "' is " + rate.toMillis()
					+ " ms, but must be at least " + RATE_MIN.toMillis() + " ms");
		}
		return declare(name, Timetable.ofRate(rate), blocking(job));
	}

	private static Function<Instant, CompletionStage<?>> blocking(Consumer<Instant> job) {
		Objects.requireNonNull(job, "job");
		return (time) -> {
			job.accept(time);
			return CompletableFuture.completedStage(null);
		};
	}

	private Subscription declare(String name, Timetable timetable, Function<Instant, CompletionStage<?>> task) {
		if (!Names.isJob(name)) {
			throw new IllegalArgumentException("The job name '" + Names.clean(name) + "' must have 1 to "
					+ Names.JOB_CHARS_MAX + " characters, " + Names.RULE);
		}
		if (this.declarations.size() >= JOBS_MAX) {
			throw new GossipException.LimitReached("jobs", "The job '" + name + "' cannot be scheduled, because there"
					+ " already are " + JOBS_MAX + " jobs. Let one job do the work of several");
		}
		Declaration job = new Declaration(name, timetable, task, this.callbacks.newLane(), this.scheduler.now());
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
	 */
	record Declaration(String name, Timetable timetable, Function<Instant, CompletionStage<?>> task,
			Callbacks.Lane lane, Instant declared) {

		@Override
		public String toString() {
			return "job '" + this.name + "'";
		}

	}

}
