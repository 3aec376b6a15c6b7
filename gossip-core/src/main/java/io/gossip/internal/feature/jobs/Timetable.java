package io.gossip.internal.feature.jobs;

import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.function.Function;

import io.gossip.internal.text.SettingTexts;
import org.jspecify.annotations.Nullable;

/**
 * Computes the scheduled times of a job, and from them its next {@link JobRecord}. A
 * timetable is a calendar (such as a cron expression), a fixed rate or a fixed delay. It
 * has no state of its own. Given the last record, {@code advance} applies these rules:
 * <ul>
 * <li><b>Repeat.</b> A record that is still running belongs to an interrupted run. The
 * run begins again, for the latest scheduled time that has come.
 * <li><b>Abandon.</b> An interrupted run is not repeated after {@code MAX_CRASHES}
 * crashes or {@code MAX_ATTEMPTS} attempts. Later times that have already come are
 * abandoned with it. The run is also abandoned if the job is paused, or if the repetition
 * would be for a later time that a pause has skipped.
 * <li><b>Skip.</b> Scheduled times up to the end of the last pause get no run, except to
 * repeat an interrupted run. Past times that exist only because a calendar was changed
 * get no run either.
 * <li><b>Wait.</b> If no time is due or the job is paused, only the record's next time is
 * corrected.
 * <li><b>Run.</b> Otherwise a run begins. If several times were missed, the job runs
 * once, for the latest of them.
 * </ul>
 *
 * <p>
 * A calendar first runs at its first time after the job was declared. A fixed rate or
 * delay first runs at once. A fixed delay counts from the end of the last run, or of a
 * pause that has skipped its time. It therefore never has more than one time due.
 *
 * <p>
 * The methods that compute times can call the application's function. For that reason,
 * {@code advance} runs in the job's <em>lane</em>, which executes the application's code
 * for that job. {@code isSpacedBy}, {@code checkRequested} and {@code latestSkipped} run
 * on the thread of the application that declares, requests or resumes the job.
 */
public abstract class Timetable {

	/** A run that a crash has interrupted is repeated once. */
	private static final int MAX_CRASHES = 2;

	/**
	 * How often an interrupted run can begin. That is enough for a deployment to stop it
	 * on one instance after another. Without a limit, a job that makes liveness probes
	 * fail would move between instances for ever.
	 */
	private static final int MAX_ATTEMPTS = 16;

	public static Timetable of(Function<Instant, @Nullable Instant> nextTime) {
		return new Calendar(nextTime);
	}

	static Timetable ofCron(String description, Function<Instant, @Nullable Instant> nextTime) {
		return new Cron(description, nextTime);
	}

	public static Timetable ofRate(Duration rate) {
		return new FixedRate(rate);
	}

	public static Timetable ofDelay(Duration delay) {
		return new FixedDelay(delay);
	}

	/** Returns the first scheduled time after a given one, or null if there is none. */
	abstract @Nullable Instant next(Instant time);

	/** Returns the first scheduled time of a job that has never run. */
	abstract @Nullable Instant first(Instant declared);

	/**
	 * Returns the latest scheduled time that is not after {@code now}.
	 * @param due a scheduled time that is not after {@code now}, where the search begins
	 */
	abstract Instant latest(Instant due, Instant now);

	/**
	 * Returns whether a new job runs at once, and counts its later times from that run.
	 */
	abstract boolean beginsAtOnce();

	static String format(Duration duration) {
		boolean isInMinutes = duration.toMinutesPart() != 0
				&& duration.equals(Duration.ofMinutes(duration.toMinutes()));
		return isInMinutes ? duration.toMinutes() + "m" : SettingTexts.format(duration);
	}

	/** Returns the schedule in words. Any thread may call it. */
	abstract String describe();

	/** Throws an {@link IllegalArgumentException} if a past time is probably mistyped. */
	void checkRequested(JobRequest request, Instant time) {
	}

	/** Returns whether the next three scheduled times are at least {@code gap} apart. */
	boolean isSpacedBy(Duration gap, Instant now) {
		Instant time = first(now);
		try {
			for (int i = 0; i < 2 && time != null; i++) {
				Instant next = next(time);
				if (next != null && next.isBefore(time.plus(gap))) {
					return false;
				}
				time = next;
			}
		}
		catch (RuntimeException ex) {
			// A calendar may not know its later times yet.
		}
		return true;
	}

	/** Returns the first time after a pause, given one that the pause has skipped. */
	@Nullable Instant nextAfterPause(Instant skipped, Instant end) {
		return next(latest(skipped, end));
	}

	/** Returns the last time that a pause has skipped, or null if it has skipped none. */
	@Nullable Instant latestSkipped(JobRecord last, Instant start, Instant end) {
		// A stop of all members may have kept the pause, but not the earlier record.
		Instant due = (last.stage() == JobRecord.Stage.DECLARED && !beginsAtOnce() && start.isBefore(last.time()))
				? next(start) : last.next();
		if (due != null && !due.isAfter(end)) {
			return latest(due, end);
		}
		return (last.stage() == JobRecord.Stage.ABANDONED && last.end().isAfter(start)) ? last.time() : null;
	}

	/** Returns the first scheduled time after a run, or null if none is known. */
	@Nullable Instant nextAfter(JobRecord run) {
		return next(run.time());
	}

	/**
	 * Returns the record of an ended run, with its next time if that depends on the end.
	 * The job can then become overdue even if it gets no other owner. Any thread may call
	 * this method.
	 */
	JobRecord onEnded(JobRecord run) {
		return run;
	}

	/**
	 * Returns the time from which a job is overdue if its run is still going on, or null.
	 * Any thread may call this method.
	 * @param due the first scheduled time that still needs a run
	 */
	@Nullable Instant deadlineOf(JobRecord running, @Nullable Instant due) {
		return due;
	}

	/**
	 * Returns the record that the owner of a job has to write now. It is a running record
	 * if a run is due, and equals the last record if there is nothing to do. The class
	 * comment lists the rules.
	 * @param last the last record, whose run is not going on anywhere
	 * @param declared since when this instance has known the job
	 */
	JobRecord advance(JobRecord last, Instant declared, JobPause pause, Instant now, String runner) {
		if (last.stage() == JobRecord.Stage.RUNNING) {
			Instant time = latest(last.time(), now);
			boolean isSkipped = pause.isActive() || (time.isAfter(last.time()) && !time.isAfter(pause.skippedUntil()));
			// The attempts add up even if later times have come, because a job that kills
			// its process may take longer to do so than its period.
			return (!isSkipped && last.crashes() < MAX_CRASHES && last.attempt() < MAX_ATTEMPTS)
					? start(last, time, now, runner) : abandon(last, time, now);
		}
		Instant due = dueAfter(last, declared, now);
		if (due != null && !due.isAfter(pause.skippedUntil())) {
			due = nextAfterPause(due, pause.skippedUntil());
		}
		if (due == null || due.isAfter(now) || pause.isActive()) {
			return last.withNext(due);
		}
		return start(last, isFirstAtOnce(last) ? now : latest(due, now), now, runner);
	}

	boolean isFirstAtOnce(JobRecord last) {
		return beginsAtOnce() && last.stage() == JobRecord.Stage.DECLARED;
	}

	private @Nullable Instant dueAfter(JobRecord last, Instant declared, Instant now) {
		Instant due = (last.stage() == JobRecord.Stage.DECLARED) ? first(last.time()) : nextAfter(last);
		// If the recorded schedule owes no run, a past time can only stem from a changed
		// schedule. A job that is moved from 3:00 to 4:00 at noon has not missed 4:00.
		boolean isOwed = last.next() != null && !last.next().isAfter(now);
		return (due != null && due.isBefore(declared) && !isOwed && !beginsAtOnce()) ? next(declared) : due;
	}

	private JobRecord start(JobRecord last, Instant time, Instant now, String runner) {
		boolean isRepeated = last.stage() == JobRecord.Stage.RUNNING;
		JobRecord run = new JobRecord(last.job(), JobRecord.Stage.RUNNING, time, isRepeated ? last.attempt() + 1 : 1,
				isRepeated ? last.crashes() + 1 : 1, 0, runner, now, last.usualDuration(), null);
		return run.withNext(nextAfter(run));
	}

	/**
	 * Returns the record of an abandoned run. The run counts as ending now, so that a
	 * fixed delay passes before the next run.
	 */
	private JobRecord abandon(JobRecord last, Instant time, Instant now) {
		Duration took = Duration.ofMillis(Math.max(0, Duration.between(last.started(), now).toMillis()));
		JobRecord run = new JobRecord(last.job(), JobRecord.Stage.ABANDONED, time, last.attempt(), last.crashes(), 0,
				last.runner(), now.minus(took), took, null);
		return run.withNext(nextAfter(run));
	}

	private static class Calendar extends Timetable {

		private final Function<Instant, @Nullable Instant> nextTime;

		private Calendar(Function<Instant, @Nullable Instant> nextTime) {
			this.nextTime = nextTime;
		}

		@Override
		@Nullable Instant next(Instant time) {
			Instant next = this.nextTime.apply(time);
			if (next != null && !next.isAfter(time)) {
				throw new IllegalArgumentException(
						"The next time after " + time + " must be later than that, but is " + next);
			}
			return (next == null || next.isAfter(JobRecord.MAX_TIME)) ? null : next;
		}

		@Override
		@Nullable Instant first(Instant declared) {
			return next(declared);
		}

		@Override
		String describe() {
			return "calendar in code";
		}

		/**
		 * Searches backwards from now, because millions of times may have been missed.
		 */
		@Override
		Instant latest(Instant due, Instant now) {
			Instant latest = due;
			Instant next = next(due);
			for (Duration back = Duration.ofSeconds(1); hasCome(next, now)
					&& now.minus(back).isAfter(next); back = back.multipliedBy(2)) {
				Instant recent = next(now.minus(back));
				if (hasCome(recent, now)) {
					next = recent;
				}
			}
			for (; hasCome(next, now); next = next(latest)) {
				latest = Objects.requireNonNull(next);
			}
			return latest;
		}

		private static boolean hasCome(@Nullable Instant time, Instant now) {
			return time != null && !time.isAfter(now);
		}

		@Override
		boolean beginsAtOnce() {
			return false;
		}

	}

	/** A cron expression, which unlike a calendar in code knows all its past times. */
	private static final class Cron extends Calendar {

		private final String description;

		private Cron(String description, Function<Instant, @Nullable Instant> nextTime) {
			super(nextTime);
			this.description = description;
		}

		@Override
		String describe() {
			return this.description;
		}

		/**
		 * Rejects a time that does not match the expression. An expression without any
		 * time accepts all times, because its job is only run by hand.
		 */
		@Override
		void checkRequested(JobRequest request, Instant time) {
			Instant first = next(Instant.EPOCH.minusSeconds(1));
			Instant earlier = (first != null && !first.isAfter(time)) ? latest(first, time) : null;
			if (first != null && !time.equals(earlier)) {
				throw new IllegalArgumentException("Cannot run " + request + ", because that is not a time of its "
						+ this.description + ((earlier != null) ? ". The nearest earlier one is " + earlier : "")
						+ ". Name a scheduled time, or none for an extra run");
			}
		}

	}

	private static class FixedRate extends Timetable {

		final Duration rate;

		private FixedRate(Duration rate) {
			this.rate = rate;
		}

		@Override
		@Nullable Instant next(Instant time) {
			return (Duration.between(time, JobRecord.MAX_TIME).compareTo(this.rate) > 0) ? time.plus(this.rate) : null;
		}

		@Override
		Instant first(Instant declared) {
			return declared;
		}

		@Override
		String describe() {
			return "fixed rate " + format(this.rate);
		}

		@Override
		Instant latest(Instant due, Instant now) {
			return due.plus(this.rate.multipliedBy(Math.max(0, Duration.between(due, now).dividedBy(this.rate))));
		}

		@Override
		boolean beginsAtOnce() {
			return true;
		}

	}

	private static final class FixedDelay extends FixedRate {

		/**
		 * How much longer than usual a run may take, in addition to the delay, before its
		 * job is overdue. With a fixed delay, a long run misses no scheduled time, but a
		 * run that hangs must still be noticed.
		 */
		private static final Duration GRACE_PERIOD = Duration.ofMinutes(10);

		private FixedDelay(Duration delay) {
			super(delay);
		}

		@Override
		Instant latest(Instant due, Instant now) {
			return due;
		}

		@Override
		@Nullable Instant nextAfter(JobRecord run) {
			return (run.stage() != JobRecord.Stage.RUNNING) ? next(run.end()) : null;
		}

		@Override
		String describe() {
			return "fixed delay " + format(this.rate);
		}

		@Override
		@Nullable Instant nextAfterPause(Instant skipped, Instant end) {
			return next(end);
		}

		@Override
		JobRecord onEnded(JobRecord run) {
			return run.withNext(nextAfter(run));
		}

		@Override
		@Nullable Instant deadlineOf(JobRecord running, @Nullable Instant due) {
			return next(running.started().plus(running.duration()).plus(GRACE_PERIOD));
		}

	}

}
