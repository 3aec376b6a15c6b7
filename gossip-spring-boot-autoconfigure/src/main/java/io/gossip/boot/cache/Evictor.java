package io.gossip.boot.cache;

import java.time.Duration;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.Set;

import io.gossip.spi.NodeServices;
import org.jspecify.annotations.Nullable;

/**
 * Removes entries in the background. A cache may block the removal of a key while it
 * loads that key, so another worker takes over whenever all are stuck.
 */
final class Evictor {

	private static final Duration PATIENCE = Duration.ofMillis(10);

	private static final int WORKERS_MAX = 64;

	private final NodeServices services;

	private final NodeServices.TaskQueue watchdog;

	private final Set<Removal> waiting = new LinkedHashSet<>();

	private final Set<Removal> running = new HashSet<>();

	private int workers;

	private long started;

	private boolean isWatching;

	Evictor(NodeServices services) {
		this.services = services;
		this.watchdog = services.newTaskQueue();
	}

	/**
	 * Invalidates an entry without blocking.
	 * @param key the key, or null for all
	 */
	synchronized void invalidate(SharedCache cache, @Nullable Object key) {
		cache.discardLoads(key);
		this.waiting.add(new Removal(cache, key));
		if (this.workers == 0) {
			addWorker();
		}
		watch();
	}

	private void addWorker() {
		this.workers++;
		this.services.newTaskQueue().execute(this::work);
	}

	private void watch() {
		if (!this.isWatching && !this.waiting.isEmpty()) {
			this.isWatching = true;
			long startedBefore = this.started;
			this.watchdog.schedule(PATIENCE, () -> check(startedBefore));
		}
	}

	private synchronized void check(long startedBefore) {
		this.isWatching = false;
		if (this.started == startedBefore && this.workers == this.running.size() && this.workers < WORKERS_MAX
				&& !this.running.containsAll(this.waiting)) {
			addWorker();
		}
		watch();
	}

	private void work() {
		for (Removal removal = next(null); removal != null; removal = next(removal)) {
			try {
				removal.cache.remove(removal.key);
			}
			catch (Throwable ex) {
				this.services.reportFailure("an invalidation of the cache '" + removal.cache.getName() + "'", ex);
			}
		}
	}

	/** Skips a removal that is running, so that one blocked key holds only one worker. */
	private synchronized @Nullable Removal next(@Nullable Removal done) {
		this.running.remove(done);
		for (Iterator<Removal> removals = this.waiting.iterator(); removals.hasNext();) {
			Removal removal = removals.next();
			if (this.running.add(removal)) {
				removals.remove();
				this.started++;
				return removal;
			}
		}
		this.workers--;
		return null;
	}

	private record Removal(SharedCache cache, @Nullable Object key) {
	}

}
