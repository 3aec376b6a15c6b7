package io.gossip.internal.ownership;

import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.Consumer;
import java.util.function.Function;

import io.gossip.ClusterJobs;
import io.gossip.GossipException;
import io.gossip.Subscription;
import io.gossip.diagnostics.JobStatus;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.events.Callbacks;
import io.gossip.internal.support.Scheduler;
import io.gossip.internal.text.Names;
import org.jspecify.annotations.Nullable;

/** The jobs that the application has declared. Any thread may call the methods. */
public final class NodeJobs implements ClusterJobs {

	private static final int NAME_CHARS_MAX = 200;

	private static final int JOBS_MAX = 500;

	private static final Duration RATE_MIN = Duration.ofMillis(100);

	private final Scheduler scheduler;

	private final Callbacks callbacks;

	private final Counters counters;

	private final Work work;

	private final Map<String, Declaration> declarations = new ConcurrentSkipListMap<>();

	private volatile boolean isUsed;

	NodeJobs(Scheduler scheduler, Callbacks callbacks, Counters counters, Work work) {
		this.scheduler = scheduler;
		this.callbacks = callbacks;
		this.counters = counters;
		this.work = work;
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

	static boolean isName(String name) {
		return !name.isEmpty() && name.length() <= NAME_CHARS_MAX && Names.isValid(name);
	}

	private Subscription declare(String name, Timetable timetable, Function<Instant, CompletionStage<?>> task) {
		if (!isName(name)) {
			throw new IllegalArgumentException("The job name '" + Names.clean(name) + "' must have 1 to "
					+ NAME_CHARS_MAX + " characters, " + Names.RULE);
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
		this.work.changed();
		return () -> {
			this.declarations.remove(name, job);
			this.work.changed();
		};
	}

	/** Returns whether the application has ever declared a job. */
	boolean isUsed() {
		return this.isUsed;
	}

	Collection<Declaration> declarations() {
		return this.declarations.values();
	}

	boolean isDeclared(String job) {
		return this.declarations.containsKey(job);
	}

	boolean isDeclared(Declaration job) {
		return job.equals(this.declarations.get(job.name));
	}

	/** Returns the jobs that any instance of this node's service declares. */
	public List<JobStatus> status() {
		Assignment assignment = this.work.assignment();
		Set<String> names = new TreeSet<>(this.declarations.keySet());
		if (assignment != null) {
			assignment.rivals()
				.forEach((rival) -> rival.statement()
					.scopes()
					.stream()
					.filter(Key::isJob)
					.map(Key::name)
					.forEach(names::add));
		}
		return names.stream().map((name) -> statusOf(name, assignment)).toList();
	}

	private JobStatus statusOf(String name, @Nullable Assignment assignment) {
		OwnershipRun run = this.work.run();
		JobRecord record = (run != null) ? run.recordOf(name) : null;
		if (record == null || assignment == null) {
			return new JobStatus(name, null, null, null, Duration.ZERO);
		}
		JobStatus.Outcome outcome = switch (record.stage()) {
			case DECLARED -> null;
			case RUNNING -> isRunning(record, assignment) ? JobStatus.Outcome.RUNNING : JobStatus.Outcome.INTERRUPTED;
			case SUCCEEDED -> JobStatus.Outcome.SUCCEEDED;
			case FAILED -> JobStatus.Outcome.FAILED;
			case ABANDONED -> JobStatus.Outcome.ABANDONED;
		};
		boolean hasFinished = outcome == JobStatus.Outcome.SUCCEEDED || outcome == JobStatus.Outcome.FAILED;
		JobStatus.Run lastRun = (outcome != null) ? new JobStatus.Run(record.time(), record.started(),
				hasFinished ? record.duration() : null, record.runner(), outcome) : null;
		Instant due = dueTime(record, assignment);
		Instant now = this.scheduler.now();
		return new JobStatus(name, assignment.ownerOf(Key.ofJob(name)), lastRun, due,
				(due != null && due.isBefore(now)) ? Duration.between(due, now) : Duration.ZERO);
	}

	/** Returns whether the instance that began the last run is still at it. */
	static boolean isRunning(JobRecord record, Assignment assignment) {
		Key key = Key.ofJob(record.job());
		return record.stage() == JobRecord.Stage.RUNNING
				&& (assignment.self().name().equals(record.runner()) || assignment.present()
					.anyMatch((rival) -> rival.member().name().equals(record.runner())
							&& (rival.statement().wants(key) || rival.statement().busy().contains(key))));
	}

	/** Returns the first time for which a run has yet to begin, or null. */
	static @Nullable Instant dueTime(JobRecord record, Assignment assignment) {
		return (record.stage() == JobRecord.Stage.RUNNING && !isRunning(record, assignment)) ? record.time()
				: record.next();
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

		Key key() {
			return Key.ofJob(this.name);
		}

	}

}
