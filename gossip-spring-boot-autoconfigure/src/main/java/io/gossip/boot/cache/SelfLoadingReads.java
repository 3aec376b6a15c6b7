package io.gossip.boot.cache;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * The reads in which the cache stores a value itself, as it does with a
 * {@code CacheLoader} or a future. A clear skips such a load while it is under way.
 *
 * @param entries the entries of the cache
 */
record SelfLoadingReads(LocalEntries entries) {

	/** Follows a plain read that has found a value, and has overlapped a clear. */
	void onHitAfterClear(Cache cache, Object key) {
		Provider provider = Provider.of(cache);
		// In Caffeine, one removal covers all loads of a key, because it waits for them.
		boolean isOneEnough = provider.hasLoader() && provider.isPlainCaffeine();
		if (!isOneEnough || this.entries.loads.claimRemoval(provider.identity(), key)) {
			LocalEntries.remove(cache, key);
		}
	}

	/** A plain lookup would call the cache's own loader instead of the given one. */
	<T> @Nullable T get(Cache cache, Provider provider, Object key, Callable<T> loader) {
		AtomicReference<Loads.@Nullable Load> begun = new AtomicReference<>();
		try {
			if (!provider.isPlainCaffeine()) {
				// This cache may store a value without calling the given loader.
				begun.set(begin(key));
				return cache.get(key, loader);
			}
			return cache.get(key, () -> {
				begun.set(begin(key));
				return loader.call();
			});
		}
		finally {
			this.entries.end(cache, begun.get(), key);
		}
	}

	<T> CompletableFuture<T> retrieve(Cache cache, Object key, Supplier<CompletableFuture<T>> loader) {
		AtomicReference<Loads.@Nullable Load> begun = new AtomicReference<>();
		return cache.retrieve(key, () -> {
			begun.set(begin(key));
			return loader.get();
		}).whenComplete((value, failure) -> this.entries.end(cache, begun.get(), key));
	}

	/** Begins a load whose value the cache will put, perhaps during an outer load. */
	private Loads.Load begin(Object key) {
		this.entries.loads.recordPut(key);
		return this.entries.loads.beginAsStored(new Object(), key);
	}

}
