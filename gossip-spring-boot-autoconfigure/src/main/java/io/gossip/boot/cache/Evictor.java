package io.gossip.boot.cache;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;

import io.gossip.boot.cache.LocalEntries.Removal;
import io.gossip.spi.NodeServices;
import org.jspecify.annotations.Nullable;

/**
 * Applies the invalidations of other instances. A cache may block the removal of a key
 * while it loads that key, so a removal that takes long is left to finish by itself.
 */
final class Evictor {

	private static final Duration MAX_WAIT = Duration.ofMillis(10);

	private static final int MAX_THREADS = 64;

	private final NodeServices services;

	private final Consumer<Throwable> onFailure;

	/** The removals that have not finished, and how often each has been asked for. */
	private final Map<Removal, Integer> unfinished = new ConcurrentHashMap<>();

	Evictor(NodeServices services, Consumer<Throwable> onFailure) {
		this.onFailure = onFailure;
		this.services = services;
	}

	/** Invalidates a key, or all of them for null. */
	void invalidate(LocalEntries entries, @Nullable Object key) {
		Removal removal = entries.beginInvalidation(key);
		if (this.unfinished.merge(removal, 1, Integer::sum) == 1) {
			Future<?> done = CompletableFuture.runAsync(() -> run(removal), this.services.newTaskQueue());
			try {
				this.services.await(done, (this.unfinished.size() < MAX_THREADS) ? MAX_WAIT : Duration.ofHours(1));
			}
			catch (TimeoutException | ExecutionException | InterruptedException ex) {
				// The removal goes on in the background.
			}
		}
	}

	private void run(Removal removal) {
		Integer requests;
		do {
			requests = this.unfinished.get(removal);
			removal.run(this.onFailure);
		}
		while (!this.unfinished.remove(removal, requests));
	}

}
