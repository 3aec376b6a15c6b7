package io.gossip.internal.feature.jobs;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.gossip.ClusterValue;
import io.gossip.internal.feature.jobs.JobDeclarations.Declaration;
import io.gossip.internal.support.DataStreams;
import io.gossip.internal.support.Warning;
import io.gossip.internal.support.Warnings;
import io.gossip.internal.text.Names;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the record of each job that runs rarely as a hidden cluster value, so that it
 * outlasts a stop of all members. Only the owner of a job reads and writes that value,
 * because it has the records of all other instances. Only the node thread calls the
 * methods.
 */
public final class SavedRuns {

	/** A more frequent job would keep the store busy, and soon runs again anyway. */
	static final Duration MIN_PERIOD = Duration.ofMinutes(5);

	/**
	 * A record that is more overdue may just as well stem from a restored backup, a
	 * rollback or another environment, where making its run up would double it.
	 */
	private static final Duration MAX_OVERDUE = Duration.ofHours(1);

	private static final Duration SWEEP_INTERVAL = Duration.ofDays(1);

	private static final int MAX_RUNNER_BYTES = 64;

	private final JobOverview overview;

	private final JobHost host;

	private final Store store;

	private final Warnings warnings;

	private final Map<String, Slot> slots = new HashMap<>();

	/** The overdue records of this node's own file, until it owns their jobs. */
	private final Map<String, JobRecord> fromFile = new HashMap<>();

	public SavedRuns(JobOverview overview, JobHost host, Store store, Warnings warnings) {
		this.overview = overview;
		this.host = host;
		this.store = store;
		this.warnings = warnings;
	}

	/**
	 * Takes a record from the file of a named node. An overdue one is held back for the
	 * check that those of the store get, which only the owner of its job can make.
	 * @param isOfOwnService false for the backup of another service's record
	 * @return whether the record may be merged at once
	 */
	public boolean admit(JobRecord record, boolean isOfOwnService) {
		boolean isOverdue = !record.isRequested() && isOverdue(record);
		if (isOverdue && isOfOwnService) {
			this.fromFile.put(record.id(), record);
		}
		return !isOverdue;
	}

	private boolean isOverdue(JobRecord saved) {
		Instant due = saved.dueTime(/* isRunning= */ false);
		return due != null && due.isBefore(this.overview.scheduler().now().minus(MAX_OVERDUE));
	}

	/** Merges the saved record of each job that this node owns, and saves the result. */
	public void review() {
		if (!this.store.keepsJobRuns() && this.fromFile.isEmpty()) {
			return;
		}
		this.slots.keySet().retainAll(this.overview.jobs().names());
		for (Declaration job : this.overview.jobs().declarations()) {
			JobRecord known = this.host.recordOf(job.name());
			if (known == null || !this.host.owns(job.name())) {
				continue;
			}
			Slot slot = slotOf(job);
			String text = this.store.keepsJobRuns() ? this.store.savedRun(slot.id) : null;
			Optional<JobRecord> stored = Optional.empty();
			if (!Objects.equals(text, slot.seen)) {
				slot.seen = text;
				slot.written = null;
				stored = decode(job.name(), text);
			}
			Stream.concat(stored.stream(), Stream.ofNullable(this.fromFile.remove(job.name())))
				.max(JobRecord.ORDER)
				.filter((_) -> job.isRare())
				.ifPresent((saved) -> restore(job, known, saved));
			var _ = save(Objects.requireNonNullElse(this.host.recordOf(job.name()), known));
		}
	}

	private Slot slotOf(Declaration job) {
		return this.slots.computeIfAbsent(job.name(), (name) -> new Slot(this.overview.pauses().idOf(name)));
	}

	private void restore(Declaration job, JobRecord known, JobRecord saved) {
		if (JobRecord.ORDER.compare(saved, known) <= 0) {
			return;
		}
		Instant due = saved.dueTime(/* isRunning= */ false);
		Instant owed = known.dueTime(/* isRunning= */ false);
		Instant oldest = this.overview.scheduler().now().minus(MAX_OVERDUE);
		JobPause pause = this.overview.pauses().of(job.name());
		boolean isSkipped = pause.isActive() || !pause.skippedUntil().isBefore(oldest);
		// Without its record, a fixed rate begins anew, and would never count its
		// crashes.
		boolean runsAnyway = (job.timetable().beginsAtOnce() && saved.stage() == JobRecord.Stage.RUNNING)
				|| (due != null && owed != null && !owed.isAfter(due));
		if (!isOverdue(saved) || isSkipped || runsAnyway) {
			this.host.write(saved);
		}
		else if (!job.timetable().beginsAtOnce() && !wasRequested(job, due)) {
			this.warnings.raise(Warning.JOB_MISSED, job.name(),
					"No run of " + job + " for " + due
							+ " or later is known to have finished. The job does not run late for that time, because"
							+ " the saved record is more than an hour overdue and may be outdated, for example after a"
							+ " restored backup. Check whether that run has happened. If it has not, request it by hand"
							+ " with its scheduled time.");
		}
	}

	/** An operator may have answered the warning of an earlier owner. */
	private boolean wasRequested(Declaration job, @Nullable Instant due) {
		JobRecord requested = this.host.recordOf(JobRecord.requestId(job.name()));
		return requested != null && due != null && !requested.givenTime().isBefore(due);
	}

	/**
	 * Saves a record of a job's schedule, or removes that of a frequent job. The store
	 * keeps whatever is written last, so if this node knows a later record, such as the
	 * failure of a run that has timed out, that one is saved instead.
	 * @return completes when the attempt is over
	 */
	public CompletableFuture<Void> save(JobRecord record) {
		Declaration job = this.overview.jobs().find(record.id());
		if (job == null || !this.store.keepsJobRuns()) {
			return CompletableFuture.completedFuture(null);
		}
		Slot slot = slotOf(job);
		JobRecord known = this.host.recordOf(record.id());
		JobRecord latest = (known != null && JobRecord.ORDER.compare(known, record) > 0) ? known : record;
		if (!latest.equals(slot.written)) {
			slot.written = latest;
			String text = job.isRare() ? encode(latest) : null;
			if (!Objects.equals(text, this.store.savedRun(slot.id))) {
				slot.saving = this.store.saveJobRun(slot.id, text);
			}
		}
		return slot.saving;
	}

	/**
	 * Removes the records of all services that nobody has needed for long, now and every
	 * day.
	 */
	public void sweep() {
		if (!this.store.keepsJobRuns() || !this.host.isMember()) {
			return;
		}
		Instant oldest = this.overview.scheduler().now().minus(JobRecordTable.RETENTION);
		this.store.savedRuns().forEach((id, value) -> {
			if (value.time().isBefore(oldest)
					&& decode(id, value.value()).map(JobRecord::next).filter(oldest::isBefore).isEmpty()) {
				var _ = this.store.saveJobRun(id, null);
			}
		});
		this.overview.scheduler().schedule(SWEEP_INTERVAL.toNanos(), this::sweep);
	}

	public static String encode(JobRecord record) {
		return Base64.getEncoder()
			.encodeToString(DataStreams
				.toBytes((out) -> record.writeWithoutName(out, Names.cut(record.runner(), MAX_RUNNER_BYTES))));
	}

	private static Optional<JobRecord> decode(String job, @Nullable String text) {
		try {
			return (text != null)
					? Optional.of(JobRecord.read(job, DataStreams.reader(Base64.getDecoder().decode(text))))
					: Optional.empty();
		}
		catch (IOException | IllegalArgumentException ex) {
			return Optional.empty();
		}
	}

	/** The values that hold the records, by the ids of their jobs' pauses. */
	public interface Store {

		/** Returns whether this node has a database or a state directory for them. */
		boolean keepsJobRuns();

		@Nullable String savedRun(String id);

		Map<String, ClusterValue> savedRuns();

		/**
		 * Changes or removes a value, and completes when the attempt to save it is over.
		 */
		CompletableFuture<Void> saveJobRun(String id, @Nullable String text);

	}

	/** What this node has last done with the value of one job. */
	private static final class Slot {

		private final String id;

		private @Nullable String seen;

		private @Nullable JobRecord written;

		private CompletableFuture<Void> saving = CompletableFuture.completedFuture(null);

		private Slot(String id) {
			this.id = id;
		}

	}

}
