package io.gossip.internal.runtime;

import java.io.IOException;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

import io.gossip.internal.runtime.StateFile.Versions;
import io.gossip.internal.support.DaemonThreads;
import io.gossip.diagnostics.DropReason;
import io.gossip.diagnostics.ProtocolObserver;
import io.netty.channel.EventLoop;
import org.jspecify.annotations.Nullable;

/**
 * Writes the two version numbers of a node to its state file whenever one of them has
 * grown: the incarnation, and the version of its address, zone and metadata. After a
 * restart, the node begins with higher numbers, so that the other members accept its
 * updates. A separate thread writes the file. Only the event loop may call the methods,
 * unless noted.
 *
 * <p>
 * Only one write runs at a time. If a version grows during a write, it is written a
 * moment later. A restarted node begins well above the versions in the file, so it does
 * no harm if the file lacks the last few changes.
 */
final class StateKeeper {

	/**
	 * The number that a restarted node adds to each version in the file, because the last
	 * few changes may be missing there.
	 */
	static final int SKIP = 64;

	private static final long PAUSE_MILLIS = 100;

	private static final long PAUSE_AFTER_FAILURE_MILLIS = 10_000;

	private static final long LAST_WRITE_SECONDS = 2;

	private final StateFile file;

	private final EventLoop loop;

	private final NodeLog log;

	private final ProtocolObserver observer;

	private final ThreadPoolExecutor executor;

	private Versions newest = Versions.NONE;

	private Versions handedOver = Versions.NONE;

	/** Whether a write is running, or the pause that follows each write. */
	private boolean isBusy;

	private boolean isClosed;

	private @Nullable ScheduledFuture<?> pause;

	StateKeeper(StateFile file, EventLoop loop, NodeLog log, ProtocolObserver observer, String name) {
		this.file = file;
		this.loop = loop;
		this.log = log;
		this.observer = observer;
		// Leave room for waiting tasks: when the node stops, its last write may have to
		// wait for another write.
		this.executor = DaemonThreads.oneAtATime(2, new DaemonThreads("gossip-state-" + name));
	}

	/**
	 * Reads the state file and returns the versions with which this run begins. This
	 * method blocks, and any thread may call it.
	 */
	Versions resumeFrom() {
		try {
			Versions kept = this.file.read();
			return kept.equals(Versions.NONE) ? kept
					: new Versions(kept.incarnation() + SKIP, kept.contentVersion() + SKIP);
		}
		catch (StateFile.Unusable ex) {
			this.log.stateUnusable(this.file.path(), ex.getMessage());
			return Versions.NONE;
		}
	}

	/**
	 * Writes new versions to the file: at once or, if a write is running, a moment after
	 * it.
	 */
	void keep(int incarnation, int contentVersion) {
		this.newest = new Versions(incarnation, contentVersion);
		if (!this.isBusy) {
			writeNext();
		}
	}

	private void writeNext() {
		this.isBusy = false;
		if (this.isClosed || this.newest.equals(this.handedOver)) {
			return;
		}
		this.isBusy = true;
		Versions versions = this.newest;
		this.handedOver = versions;
		this.executor.execute(() -> {
			IOException failure = write(versions);
			try {
				this.loop.execute(() -> onWritten(failure));
			}
			catch (RejectedExecutionException ex) {
				this.log.late("The state was written");
			}
		});
	}

	private @Nullable IOException write(Versions versions) {
		try {
			this.file.write(versions);
			return null;
		}
		catch (IOException ex) {
			return ex;
		}
		catch (RuntimeException ex) {
			return new IOException(ex);
		}
	}

	private void onWritten(@Nullable IOException failure) {
		if (this.isClosed) {
			return;
		}
		if (failure != null) {
			this.handedOver = Versions.NONE;
			this.log.stateNotWritten(this.file.path(), failure);
			this.observer.onDropped(DropReason.STATE_WRITE_FAILED);
		}
		this.pause = this.loop.schedule(this::writeNext, (failure != null) ? PAUSE_AFTER_FAILURE_MILLIS : PAUSE_MILLIS,
				TimeUnit.MILLISECONDS);
	}

	/**
	 * Starts the last write, and ignores later versions. This method does not wait for
	 * the write.
	 */
	void close() {
		if (!this.isClosed) {
			if (this.pause != null) {
				this.pause.cancel(false);
			}
			writeNext();
			this.isClosed = true;
			abandon();
		}
	}

	/**
	 * Accepts no further writes. Those that are already queued are still done. Any thread
	 * may call this method.
	 */
	void abandon() {
		this.executor.shutdown();
	}

	/** Waits for the last write, at most two seconds. The event loop must not call it. */
	void awaitClosed() throws InterruptedException {
		if (!this.executor.awaitTermination(LAST_WRITE_SECONDS, TimeUnit.SECONDS)) {
			this.log.late("The state is still being written");
		}
	}

}
