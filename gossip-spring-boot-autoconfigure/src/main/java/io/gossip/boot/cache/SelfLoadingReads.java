package io.gossip.boot.cache;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

import com.github.benmanes.caffeine.cache.Policy;
import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * Removes the outdated values that a cache has stored by itself. In a <em>self-loading
 * read</em>, the cache stores the value without a put that we could drop, as it does with
 * a {@code CacheLoader} or a future. The cache's own {@code clear()} can miss an entry
 * that is still loading, so a value from before the clear would stay. The reader
 * therefore removes that value afterwards:
 * <ul>
 * <li>A read that passes a function which fetches the value ({@link #get} and
 * {@link #retrieve}) is tracked in {@link Loads}. Its key is removed if the load is
 * obsolete when it ends.
 * <li>A plain synchronous lookup does not show whether the cache has loaded. Its key is
 * removed if it has found a value and a clear has begun meanwhile
 * ({@link #onHitAfterClear}).
 * </ul>
 *
 * <p>
 * The only state is the <em>claims</em>, which keep the plain lookups in a Caffeine cache
 * with a loader from removing one entry again and again. After each clear, an entry is
 * unclaimed. The first reader that has overlapped the clear claims the entry and removes
 * it, and the other readers leave the removal to that one, unless their equal key is a
 * separate entry, as with {@code weakKeys()}. Any thread may call the methods.
 */
final class SelfLoadingReads {

	private final LocalEntries entries;

	/** The claims, at most one for each read that was running at the last clear. */
	private final Map<Entry, Claim> claims = new HashMap<>();

	/** The version of the clear to which the claims belong. */
	private long clearedVersion;

	SelfLoadingReads(LocalEntries entries) {
		this.entries = entries;
	}

	/**
	 * Removes the key of a plain lookup that has found a value while the cache was being
	 * cleared, unless another reader has claimed that removal.
	 */
	@SuppressWarnings("ReferenceEquality")
	void onHitAfterClear(Cache cache, Object key) {
		Provider provider = Provider.of(cache);
		if (!provider.hasLoader() || !provider.isPlainCaffeine()) {
			LocalEntries.remove(cache, key);
			return;
		}
		// In Caffeine, one removal covers all loads of a key, because it waits for them.
		Claim own = new Claim(key, new CompletableFuture<>());
		Claim first = claim(new Entry(provider.identity(), key), own);
		if (first == own) {
			try {
				LocalEntries.remove(cache, key);
			}
			finally {
				own.removed.complete(null);
			}
		}
		else if (first.key != key) {
			// With weakKeys(), an equal key is another entry.
			first.removed.join();
			if (CaffeineEntries.differ(provider.identity(), first.key, key)) {
				LocalEntries.remove(cache, key);
			}
		}
	}

	/** Returns the first claim on an entry since the last clear. */
	private synchronized Claim claim(Entry entry, Claim own) {
		long version = this.entries.loads.clearedVersion();
		if (version != this.clearedVersion) {
			this.clearedVersion = version;
			this.claims.clear();
		}
		return this.claims.computeIfAbsent(entry, (absent) -> own);
	}

	/**
	 * Reads a key from a cache that has a {@code CacheLoader}, and tracks the load. The
	 * given loader is passed to the cache, because a plain lookup would call the cache's
	 * own loader instead.
	 */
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

	/** Reads a key asynchronously, and tracks the load if the cache begins one. */
	<T> CompletableFuture<T> retrieve(Cache cache, Object key, Supplier<CompletableFuture<T>> loader) {
		AtomicReference<Loads.@Nullable Load> begun = new AtomicReference<>();
		CompletableFuture<T> value = cache.retrieve(key, () -> {
			begun.set(begin(key));
			return loader.get();
		});
		if (Provider.of(cache).isPlainCaffeine()) {
			// Caffeine now holds the future, which every later invalidation removes.
			this.entries.end(cache, begun.get(), key);
			return value.copy();
		}
		// If the caller could cancel this stage, the load would never end.
		return value.whenComplete((result, failure) -> this.entries.end(cache, begun.get(), key)).copy();
	}

	/** Begins a load whose value the cache will put, perhaps during an outer load. */
	private Loads.Load begin(Object key) {
		this.entries.loads.recordPut(key, null);
		return this.entries.loads.beginAsStored(new Object(), key);
	}

	private record Entry(Object nativeCache, Object key) {
	}

	/** The removal by the first reader of a key after a clear. */
	private record Claim(Object key, CompletableFuture<Void> removed) {
	}

	/** This class is loaded only if there is Caffeine. */
	private static final class CaffeineEntries {

		private CaffeineEntries() {
		}

		/** Returns whether the second key has a value that the first has not. */
		@SuppressWarnings({ "unchecked", "ReferenceEquality" })
		static boolean differ(Object nativeCache, Object first, Object second) {
			Policy<Object, Object> entries = ((com.github.benmanes.caffeine.cache.Cache<Object, Object>) nativeCache)
				.policy();
			Object value = entries.getIfPresentQuietly(second);
			return value != null && value != entries.getIfPresentQuietly(first);
		}

	}

}
