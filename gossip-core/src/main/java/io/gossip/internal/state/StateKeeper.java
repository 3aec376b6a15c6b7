package io.gossip.internal.state;

import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.gossip.internal.counters.Counters;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.state.StateFile.Versions;
import io.gossip.internal.support.LimitedExecutor;
import io.gossip.internal.support.Scheduler;
import io.gossip.internal.support.Warning;
import io.gossip.internal.support.Warnings;
import org.jspecify.annotations.Nullable;

/**
 * Writes the node's incarnation and content version to its state file whenever one of
 * them grows. After a restart, the node begins well above them, so that the others accept
 * its updates at once, even if the last few writes are missing. The records of jobs are
 * written in the same way. Only the node thread calls the methods, unless noted, and the
 * writes run in the background.
 */
public final class StateKeeper {

	/** What a restarted node adds to each version in the file. */
	static final int SKIP = 64;

	private static final long MIN_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	private static final long RETRY_DELAY_NANOS = TimeUnit.SECONDS.toNanos(10);

	private static final Duration LAST_WRITE_TIMEOUT = Duration.ofSeconds(2);

	private final StateFile file;

	private final StateFile.Entries jobsFile;

	private final Scheduler scheduler;

	private final Warnings warnings;

	private final Counters counters;

	private final Executor writer;

	/** Runs on the node thread if somebody has deleted the files. */
	private final Runnable onDeleted;

	private final CompletableFuture<Void> closed = new CompletableFuture<>();

	private Versions newest = Versions.NONE;

	private Versions handedOver = Versions.NONE;

	private Supplier<List<byte[]>> jobs = List::of;

	/** Null unless the records of jobs have changed since the last write began. */
	private @Nullable CompletableFuture<Void> jobsWritten;

	/** Whether a write is running, or the delay that follows each write. */
	private boolean isBusy;

	private boolean isClosed;

	/** The last content of each file, which only the writer uses. */
	private Saved stored = Saved.NONE;

	/**
	 * Creates the keeper of one start of a node.
	 * @param isJobRecord tells the records of jobs from invalid entries
	 */
	public StateKeeper(StateFile file, Predicate<byte[]> isJobRecord, Scheduler scheduler, Warnings warnings,
			Counters counters, Runnable onDeleted) {
		this.file = file;
		this.jobsFile = file.jobs(isJobRecord);
		this.scheduler = scheduler;
		this.warnings = warnings;
		this.counters = counters;
		this.onDeleted = onDeleted;
		this.writer = new LimitedExecutor(scheduler, 1);
	}

	/** Reads the state with which the node starts. It blocks the starting thread. */
	public Saved read() {
		return new Saved(readVersions(), readJobs());
	}

	private Versions readVersions() {
		try {
			Versions kept = this.file.read();
			return kept.equals(Versions.NONE) ? kept
					: new Versions(kept.incarnation() + SKIP, kept.contentVersion() + SKIP);
		}
		catch (IOException ex) {
			this.warnings.raise(Warning.STATE_UNUSABLE, "versions",
					"This node cannot use its state file " + this.file.path() + ": " + ex.getMessage()
							+ ". It begins a new file and learns its version numbers from the other members.");
			return Versions.NONE;
		}
	}

	private List<byte[]> readJobs() {
		try {
			return this.jobsFile.read();
		}
		catch (IOException ex) {
			this.warnings.raise(Warning.STATE_UNUSABLE, "jobs",
					"This node cannot restore the scheduled jobs from " + this.jobsFile.file().path() + ": "
							+ ex.getMessage() + ". It has only those that other members know.");
			return List.of();
		}
	}

	/**
	 * Writes the records of jobs, at once or after the current write.
	 * @return completes when that write is over, whether or not it has succeeded
	 */
	public CompletableFuture<Void> keepJobs(Supplier<List<byte[]>> entries) {
		this.jobs = entries;
		if (this.jobsWritten == null) {
			this.jobsWritten = new CompletableFuture<>();
			this.scheduler.execute(() -> {
				if (!this.isBusy) {
					writeNext();
				}
			});
		}
		return this.jobsWritten;
	}

	/** Writes what has changed, at once or after the current write. */
	public void keep(int incarnation, int contentVersion) {
		if (incarnation != this.newest.incarnation() || contentVersion != this.newest.contentVersion()) {
			this.newest = new Versions(incarnation, contentVersion);
		}
		if (!this.isBusy) {
			writeNext();
		}
	}

	private void writeNext() {
		CompletableFuture<Void> written = this.jobsWritten;
		this.isBusy = !this.isClosed && !this.newest.equals(Versions.NONE)
				&& (written != null || !this.newest.equals(this.handedOver));
		if (this.isBusy) {
			Versions versions = this.newest.equals(this.handedOver) ? null : this.newest;
			List<byte[]> records = (written != null) ? this.jobs.get() : null;
			this.jobsWritten = null;
			this.handedOver = this.newest;
			this.writer.execute(() -> {
				Throwable failure = write(versions, records);
				this.scheduler.execute(() -> onWritten(failure, written));
			});
		}
	}

	/** Writes the given parts, and also the others if the state has been deleted. */
	private @Nullable Throwable write(@Nullable Versions versions, @Nullable List<byte[]> records) {
		Saved all = new Saved(Objects.requireNonNullElse(versions, this.stored.versions()),
				Objects.requireNonNullElse(records, this.stored.jobs()));
		this.stored = all;
		try {
			boolean isDeleted = !all.versions().equals(Versions.NONE) && !Files.exists(this.file.path());
			// A deletion during an earlier write may have taken only this file.
			if (records != null || (!all.jobs().isEmpty() && !Files.exists(this.jobsFile.file().path()))) {
				this.jobsFile.write(all.jobs());
			}
			if (isDeleted) {
				this.scheduler.execute(this.onDeleted);
			}
			if (versions != null || isDeleted) {
				this.file.write(all.versions());
			}
			return null;
		}
		catch (Throwable ex) {
			return ex;
		}
	}

	private void onWritten(@Nullable Throwable failure, @Nullable CompletableFuture<Void> written) {
		if (written != null) {
			written.complete(null);
		}
		if (this.isClosed) {
			return;
		}
		if (failure != null) {
			this.handedOver = Versions.NONE;
			if (written != null && this.jobsWritten == null) {
				this.jobsWritten = written;
			}
			this.warnings.raise(Warning.STATE_NOT_WRITTEN, "This node cannot write its state file " + this.file.path()
					+ ": " + failure
					+ ". Check the free space and the permissions of gossip.node.state-directory. The node keeps"
					+ " running, but after a restart it may have to learn its state from the other members.");
			this.counters.countDrop(DropReason.STATE_WRITE_FAILED);
		}
		else {
			this.warnings.clear(Warning.STATE_NOT_WRITTEN);
		}
		this.scheduler.schedule((failure != null) ? RETRY_DELAY_NANOS : MIN_INTERVAL_NANOS, this::writeNext);
	}

	/** Starts the last write, and ignores later versions. */
	public void close() {
		writeNext();
		this.isClosed = true;
		this.writer.execute(() -> {
			write(null, null);
			this.closed.complete(null);
		});
	}

	/** Waits for the last write. Any thread but the node thread may call this method. */
	public void awaitClosed() {
		this.scheduler.awaitQuietly(this.closed, LAST_WRITE_TIMEOUT);
	}

	/** The versions and the records of jobs in a state directory. */
	public record Saved(Versions versions, List<byte[]> jobs) {

		public static final Saved NONE = new Saved(Versions.NONE, List.of());

	}

}
