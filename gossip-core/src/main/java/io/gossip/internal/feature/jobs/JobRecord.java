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
 * What the cluster remembers of a job. Records are totally ordered, and each replica
 * keeps the greatest, so that all agree in whatever order the records arrive. Runs on
 * request have a record of their own, so that they leave the schedule alone.
 *
 * @param job the name of the job
 * @param stage how far the last run has come
 * @param time the scheduled time of the last run, or when the job was declared
 * @param attempt 1, or more if the run repeats an interrupted one, or 0 if it was
 * requested
 * @param crashes how many of the attempts count as crashes. A run is counted in advance,
 * until its instance is asked to stop.
 * @param revision how often {@code crashes} or {@code next} has been corrected
 * @param runner the name of the instance that ran or declared the job
 * @param started when it did so, by its own clock
 * @param duration how long the last finished or abandoned run took
 * @param next the first scheduled time after {@code time}, or null if there is none or it
 * depends on the end of the run
 * @param details the optional part, which travels at the end of a report
 */
public record JobRecord(String job, Stage stage, Instant time, int attempt, int crashes, int revision, String runner,
		Instant started, Duration duration, @Nullable Instant next, Details details) {

	/**
	 * Any run beats a declaration, and the earliest declaration wins, because the times
	 * since then are owed. A later time serves all earlier ones. The last criteria only
	 * break ties after a partition. Revisions are compared like serial numbers (RFC
	 * 1982), so that even a forged one has a successor.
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
	 * Returns the record of a requested run. Its own time only orders such runs.
	 * @param previous the record of the last requested run, or null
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

	/** Returns a later revision of a failed run, which may have outlasted its timeout. */
	JobRecord failedBy(@Nullable String failure, boolean isGoingOn) {
		return new JobRecord(this.job, this.stage, this.time, this.attempt, this.crashes, this.revision + 1,
				this.runner, this.started, this.duration, this.next,
				new Details(this.details.givenTime, failure, isGoingOn));
	}

	/**
	 * Returns this record of a running job with the failure of the run before it, if any,
	 * because a job counts as failed until a run succeeds.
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

	/**
	 * Returns this record of the schedule, or that of a requested run that began later.
	 */
	JobRecord orLater(@Nullable JobRecord requested) {
		return (requested != null && !requested.started.isBefore(this.started)) ? requested : this;
	}

	/** Returns whether the run goes on for as long as its instance works on the job. */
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

	/** No name of a job ends in a space, so this is not the id of another job. */
	public static String requestId(String job) {
		return job + " ";
	}

	public JobRecord withNext(@Nullable Instant other) {
		return Objects.equals(other, this.next) ? this : new JobRecord(this.job, this.stage, this.time, this.attempt,
				this.crashes, this.revision + 1, this.runner, this.started, this.duration, other, this.details);
	}

	/** Returns the record of a running job whose instance has been asked to stop. */
	JobRecord stopping() {
		return new JobRecord(this.job, this.stage, this.time, this.attempt, this.crashes - 1, this.revision + 1,
				this.runner, this.started, this.duration, this.next, this.details);
	}

	/**
	 * Returns the record of a run that has ended, without the failure of an earlier one.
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
	 * Returns the first time for which a run has yet to begin, or null.
	 * @param isRunning whether the instance that began the last run is still at it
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
