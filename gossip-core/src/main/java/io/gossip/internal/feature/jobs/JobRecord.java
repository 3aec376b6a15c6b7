package io.gossip.internal.feature.jobs;

import java.io.DataInput;
import java.io.DataOutput;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.Stream;

import io.gossip.diagnostics.JobStatus;
import io.gossip.internal.protocol.wire.WireLimits;
import io.gossip.internal.support.DataStreams;
import io.gossip.internal.text.Names;
import org.jspecify.annotations.Nullable;

/**
 * The replicated state of a job: its last run and its next time. Each node keeps the
 * greatest record by {@link #ORDER}, so that all agree in whatever order the records
 * arrive. The <em>owner</em> is the instance that currently has the right to run the job.
 * A record is in one of these stages:
 * <ul>
 * <li><b>Declared:</b> the cluster remembers no scheduled run. Any instance that has the
 * job may write this record, whereas only the owner of the job begins a run.
 * <li><b>Running:</b> written before the job is called. An owner that finds this record
 * while nobody runs the job treats the run as interrupted, and repeats or abandons it.
 * <li><b>Succeeded</b> or <b>failed:</b> the job has returned, has thrown or has exceeded
 * its timeout. After a timeout, the job may still be executing, which
 * {@link Details#isGoingOn()} shows.
 * <li><b>Abandoned:</b> an interrupted run is not repeated, because of a pause or the
 * limits in {@link Timetable}.
 * </ul>
 *
 * <p>
 * Each run begins with a new running record, whatever the stage was before. A
 * <em>requested run</em> is one that somebody starts by hand. Requested runs have a
 * second record with its own {@link #id()}, so that they do not affect the schedule. Such
 * a run is never repeated.
 *
 * @param job the name of the job
 * @param stage how far the last run has come
 * @param time the scheduled time of the last run, or when the job was declared. For a
 * requested run it only orders the records, and the job gets {@link #givenTime()}.
 * @param attempt 1 for a scheduled run, and one more for each repetition. It is 0 in a
 * declaration and in a requested run.
 * @param crashes how many attempts count as crashes. A crashed process cannot write, so
 * each attempt is counted in advance, and a graceful shutdown takes that back.
 * @param revision grows with each correction, so that the corrected record wins
 * @param runner the name of the instance that ran or declared the job
 * @param started when it did so, by its own clock
 * @param duration how long the run took, or while it is running, the one before it
 * @param next the first scheduled time that is neither run nor skipped. It is null if
 * there is none, if it depends on the end of the run, and for a requested run.
 * @param details the optional part, which travels at the end of a report
 */
public record JobRecord(String job, Stage stage, Instant time, int attempt, int crashes, int revision, String runner,
		Instant started, Duration duration, @Nullable Instant next, Details details) {

	/**
	 * Decides which of two records with the same id is kept:
	 * <ol>
	 * <li>A run beats a declaration.
	 * <li>Of two declarations the earlier wins, so that no scheduled time is lost. Of two
	 * runs the one for the later time wins, because it replaces all earlier ones.
	 * <li>A run that has ended beats one that is running.
	 * <li>The higher attempt wins, and then the later revision. Revisions wrap around
	 * (RFC 1982), so that even a forged one can be exceeded.
	 * <li>The other criteria only break ties after a partition.
	 * </ol>
	 */
	public static final Comparator<JobRecord> ORDER = Comparator
		.comparing((JobRecord record) -> record.stage != Stage.DECLARED)
		.thenComparing((one, other) -> (one.stage == Stage.DECLARED) ? other.time.compareTo(one.time)
				: one.time.compareTo(other.time))
		.thenComparing((record) -> record.stage != Stage.RUNNING)
		.thenComparingInt(JobRecord::attempt)
		.thenComparing((one, other) -> Integer.signum(one.revision - other.revision))
		.thenComparing(JobRecord::runner)
		.thenComparing(JobRecord::stage)
		.thenComparing(JobRecord::next, Comparator.nullsFirst(Comparator.naturalOrder()))
		.thenComparing((record) -> !record.details.equals(Details.NONE));

	/** Far enough from the limits of {@link Instant} that no calculation overflows. */
	public static final Instant MAX_TIME = Instant.parse("9999-12-31T23:59:59Z");

	public JobRecord(String job, Stage stage, Instant time, int attempt, int crashes, int revision, String runner,
			Instant started, Duration duration, @Nullable Instant next) {
		this(job, stage, time, attempt, crashes, revision, runner, started, duration, next, Details.NONE);
	}

	public static JobRecord declared(String job, Instant since, String runner, @Nullable Instant next) {
		return new JobRecord(job, Stage.DECLARED, since, 0, 0, 0, runner, since, Duration.ZERO, next);
	}

	/**
	 * Returns the record with which a requested run begins.
	 * @param last the record of the job's schedule
	 * @param previous the record of the last requested run, which the new one must beat
	 * @param given the time that the job is to receive, or null for now
	 */
	static JobRecord requested(JobRecord last, @Nullable JobRecord previous, @Nullable Instant given, Instant now,
			String runner) {
		Instant time = (previous == null || previous.time.isBefore(now)) ? now : previous.time.plusNanos(1);
		return new JobRecord(last.job, Stage.RUNNING, time, 0, 0, 0, runner, now, last.usualDuration(), null,
				new Details((given != null) ? given : now, null, false));
	}

	/** Returns the time that the job receives. */
	public Instant givenTime() {
		return Objects.requireNonNullElse(this.details.givenTime, this.time);
	}

	public JobRecord with(Details other) {
		return new JobRecord(this.job, this.stage, this.time, this.attempt, this.crashes, this.revision, this.runner,
				this.started, this.duration, this.next, other);
	}

	/**
	 * Returns the next revision of a failed record, with the cause of the failure.
	 * @param isGoingOn whether the run has exceeded its timeout, and has yet to return
	 */
	JobRecord failedBy(@Nullable String failure, boolean isGoingOn) {
		return new JobRecord(this.job, this.stage, this.time, this.attempt, this.crashes, this.revision + 1,
				this.runner, this.started, this.duration, this.next,
				new Details(this.details.givenTime, failure, isGoingOn));
	}

	/**
	 * Copies the failure of the previous run into this running record, because a job
	 * counts as failed until a run succeeds.
	 */
	JobRecord after(JobRecord previous) {
		String failure = switch (previous.stage) {
			case DECLARED, SUCCEEDED -> null;
			case RUNNING -> previous.details.failure;
			// A record that was restored from a cluster value has no details.
			case FAILED -> Objects.requireNonNullElse(previous.details.failure, "unknown cause");
			case ABANDONED -> "abandoned";
		};
		return with(new Details(this.details.givenTime, failure, false));
	}

	/** Returns whichever began later: this scheduled run or a requested one. */
	JobRecord orLater(@Nullable JobRecord requested) {
		return (requested != null && !requested.started.isBefore(this.started)) ? requested : this;
	}

	/** Returns whether this record says that the job has yet to return. */
	public boolean isUnfinished() {
		return this.stage == Stage.RUNNING || this.details.isGoingOn;
	}

	boolean isRequested() {
		return this.attempt == 0 && this.stage != Stage.DECLARED;
	}

	/** Records with the same id replace each other. */
	public String id() {
		return isRequested() ? requestId(this.job) : this.job;
	}

	/**
	 * Returns the id for the requested runs of a job. It cannot be the id of another job,
	 * because no name ends in a space.
	 */
	public static String requestId(String job) {
		return job + " ";
	}

	public JobRecord withNext(@Nullable Instant other) {
		return Objects.equals(other, this.next) ? this : new JobRecord(this.job, this.stage, this.time, this.attempt,
				this.crashes, this.revision + 1, this.runner, this.started, this.duration, other, this.details);
	}

	/** Takes back the crash that was counted in advance, because a shutdown has begun. */
	JobRecord stopping() {
		return new JobRecord(this.job, this.stage, this.time, this.attempt, this.crashes - 1, this.revision + 1,
				this.runner, this.started, this.duration, this.next, this.details);
	}

	/**
	 * Returns this record with the outcome and duration of its run. The failure that was
	 * copied from the previous run is removed.
	 */
	JobRecord ended(Stage outcome, Instant end, Duration took) {
		return new JobRecord(this.job, outcome, this.time, this.attempt, this.crashes, this.revision, this.runner,
				end.minus(took), took, this.next, new Details(this.details.givenTime, null, false));
	}

	/** Returns how long a run may be expected to take, or zero if that is not known. */
	public Duration usualDuration() {
		return (this.stage != Stage.ABANDONED) ? this.duration : Duration.ZERO;
	}

	/** Returns when the run ended, but at least its scheduled time. */
	Instant end() {
		Instant end = this.started.plus(this.duration);
		return (this.stage != Stage.RUNNING && end.isAfter(this.time)) ? end : this.time;
	}

	/**
	 * Returns the first scheduled time that still needs a run, or null. If this run was
	 * interrupted, that is its own time.
	 * @param isRunning whether the instance that began this run is still executing it
	 */
	public @Nullable Instant dueTime(boolean isRunning) {
		return (this.stage == Stage.RUNNING && !isRunning) ? this.time : this.next;
	}

	public JobStatus.@Nullable Run toRun(boolean isRunning) {
		JobStatus.Outcome outcome = switch (this.stage) {
			case DECLARED -> null;
			case RUNNING -> isRunning ? JobStatus.Outcome.RUNNING : JobStatus.Outcome.INTERRUPTED;
			case SUCCEEDED -> JobStatus.Outcome.SUCCEEDED;
			case FAILED -> JobStatus.Outcome.FAILED;
			case ABANDONED -> JobStatus.Outcome.ABANDONED;
		};
		boolean hasFinished = (this.stage == Stage.SUCCEEDED || this.stage == Stage.FAILED) && !isRunning;
		return (outcome != null) ? new JobStatus.Run(givenTime(), this.started, hasFinished ? this.duration : null,
				this.runner, outcome, this.details.failure) : null;
	}

	public void write(DataOutput out) throws IOException {
		out.writeUTF(this.job);
		writeWithoutName(out, this.runner);
	}

	void writeWithoutName(DataOutput out, String shownRunner) throws IOException {
		out.writeByte(this.stage.code);
		writeTime(out, this.time);
		out.writeByte(this.attempt);
		out.writeByte(this.crashes);
		out.writeInt(this.revision);
		out.writeUTF(shownRunner);
		writeTime(out, this.started);
		out.writeInt((int) Math.min(this.duration.toMillis(), Integer.MAX_VALUE));
		out.writeBoolean(this.next != null);
		if (this.next != null) {
			writeTime(out, this.next);
		}
	}

	public static void writeTime(DataOutput out, Instant time) throws IOException {
		out.writeLong(time.getEpochSecond());
		out.writeInt(time.getNano());
	}

	public static JobRecord read(DataInput in) throws IOException {
		return read(DataStreams.readText(in, "job", Names::isJob), in);
	}

	static JobRecord read(String job, DataInput in) throws IOException {
		return new JobRecord(job, Stage.of(in.readByte()), readTime(in), in.readUnsignedByte(), in.readUnsignedByte(),
				in.readInt(),
				DataStreams.readText(in, "runner", (name) -> Names.isValid(name, 1, WireLimits.MAX_NAME_BYTES)),
				readTime(in), Duration.ofMillis(Math.max(0, in.readInt())), in.readBoolean() ? readTime(in) : null);
	}

	public static Instant readTime(DataInput in) throws IOException {
		long seconds = in.readLong();
		int nanos = in.readInt();
		if (seconds < 0 || seconds > MAX_TIME.getEpochSecond() || nanos < 0 || nanos > 999_999_999) {
			throw new IOException("a record of a job has an invalid time");
		}
		return Instant.ofEpochSecond(seconds, nanos);
	}

	/**
	 * The optional part of a record.
	 *
	 * @param givenTime the time that a requested run receives, or null
	 * @param failure the class of the exception or the timeout of a failed run, or null.
	 * A running record has that of the run before it.
	 * @param isGoingOn whether a run has yet to return after its timeout
	 */
	public record Details(@Nullable Instant givenTime, @Nullable String failure, boolean isGoingOn) {

		public static final Details NONE = new Details(null, null, false);

		public void write(DataOutput out) throws IOException {
			out.writeByte(
					((this.givenTime != null) ? 1 : 0) | ((this.failure != null) ? 2 : 0) | (this.isGoingOn ? 4 : 0));
			if (this.givenTime != null) {
				writeTime(out, this.givenTime);
			}
			if (this.failure != null) {
				out.writeUTF(this.failure);
			}
		}

		public static Details read(DataInput in) throws IOException {
			int flags = in.readByte();
			return new Details(((flags & 1) != 0) ? readTime(in) : null,
					((flags & 2) != 0) ? DataStreams.readText(in, "failure", Names::isJob) : null, (flags & 4) != 0);
		}

	}

	public enum Stage {

		DECLARED(0), RUNNING(1), SUCCEEDED(2), FAILED(3), ABANDONED(4);

		private final int code;

		Stage(int code) {
			this.code = code;
		}

		private static Stage of(int code) throws IOException {
			return Stream.of(values())
				.filter((stage) -> stage.code == code)
				.findFirst()
				.orElseThrow(() -> new IOException("a record of a job has the unknown stage " + code));
		}

	}

}
