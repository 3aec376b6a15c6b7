package io.gossip.boot.cache;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;

/**
 * A cache that tells the other instances what it evicts, clears or replaces. A put that
 * follows a miss on the same thread is treated as a load, as {@code @Cacheable} does it,
 * and is not broadcast.
 *
 * <p>
 * It extends {@link TransactionAwareCacheDecorator} only because Spring Boot unwraps that
 * class to find a cache's metrics, and overrides everything that depends on transactions.
 */
final class SharedCache extends TransactionAwareCacheDecorator {

	/**
	 * The maximum time that a load may take. If it takes longer, its value counts as a
	 * change, and the other instances evict theirs.
	 */
	private static final long LOADING_NANOS = TimeUnit.SECONDS.toNanos(10);

	/**
	 * The maximum number of loads to remember. At this limit, all of them are forgotten.
	 * Their values then count as changes, and the other instances evict them without
	 * need.
	 */
	private static final int LOADS_MAX = 10_000;

	/**
	 * Replaces the identity of the thread in an asynchronous {@link Load}, because
	 * another thread may put the value.
	 */
	private static final long ANY_THREAD = 0;

	/**
	 * Has a value while the thread applies an eviction of another instance. The cache
	 * behind a {@link SharedCache} may lead to another one, which must not send it again.
	 */
	private static final ThreadLocal<Boolean> APPLYING = new ThreadLocal<>();

	private final SharedEvictions evictions;

	private final Map<Load, Long> loads = new ConcurrentHashMap<>();

	/**
	 * A cache miss, after which a thread is probably loading the value.
	 *
	 * @param thread the identity of the thread
	 * @param key the key of the value
	 */
	private record Load(long thread, Object key) {
	}

	SharedCache(Cache delegate, SharedEvictions evictions) {
		super(delegate);
		this.evictions = evictions;
	}

	/** Returns whether a cache is shared, perhaps behind decorators for transactions. */
	static boolean isShared(Cache cache) {
		Cache each = cache;
		while (each instanceof TransactionAwareCacheDecorator decorator && !(each instanceof SharedCache)) {
			each = decorator.getTargetCache();
		}
		return each instanceof SharedCache;
	}

	/** Changes caches as another instance did, and sends nothing. */
	static void apply(Runnable change) {
		APPLYING.set(true);
		try {
			change.run();
		}
		finally {
			APPLYING.remove();
		}
	}

	@Override
	public @Nullable ValueWrapper get(Object key) {
		ValueWrapper value = getTargetCache().get(key);
		if (value == null) {
			loading(Thread.currentThread().getId(), key);
		}
		return value;
	}

	@Override
	public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
		T value = getTargetCache().get(key, type);
		if (value == null) {
			loading(Thread.currentThread().getId(), key);
		}
		return value;
	}

	@Override
	public @Nullable CompletableFuture<?> retrieve(Object key) {
		CompletableFuture<?> value = getTargetCache().retrieve(key);
		if (value == null) {
			loading(ANY_THREAD, key);
			return null;
		}
		return value.whenComplete((found, error) -> {
			if (found == null) {
				loading(ANY_THREAD, key);
			}
		});
	}

	private void loading(long thread, Object key) {
		if (this.loads.size() >= LOADS_MAX) {
			this.loads.clear();
		}
		this.loads.put(new Load(thread, key), this.evictions.nanoTime());
	}

	private boolean isLoaded(Object key) {
		Long since = this.loads.remove(new Load(Thread.currentThread().getId(), key));
		if (since == null) {
			since = this.loads.remove(new Load(ANY_THREAD, key));
		}
		return since != null && this.evictions.nanoTime() - since < LOADING_NANOS;
	}

	@Override
	public void put(Object key, @Nullable Object value) {
		boolean isLoaded = isLoaded(key);
		getTargetCache().put(key, value);
		if (!isLoaded) {
			AfterCommit.run(() -> this.evictions.replaced(getName(), key));
		}
	}

	@Override
	public void evict(Object key) {
		getTargetCache().evict(key);
		evicted(key);
	}

	@Override
	public boolean evictIfPresent(Object key) {
		boolean wasPresent = getTargetCache().evictIfPresent(key);
		evicted(key);
		return wasPresent;
	}

	private void evicted(Object key) {
		share(() -> {
			// Evict the key again, because another thread may have loaded the old value
			// before the commit.
			getTargetCache().evict(key);
			this.evictions.evicted(getName(), key);
		});
	}

	@Override
	public void clear() {
		getTargetCache().clear();
		cleared();
	}

	@Override
	public boolean invalidate() {
		boolean wasFilled = getTargetCache().invalidate();
		cleared();
		return wasFilled;
	}

	private void cleared() {
		share(() -> {
			getTargetCache().clear();
			this.evictions.cleared(getName());
		});
	}

	/**
	 * Runs an action that tells the other instances, after the commit. It does not run if
	 * this thread applies what another instance has told.
	 */
	private static void share(Runnable action) {
		if (APPLYING.get() == null) {
			AfterCommit.run(action);
		}
	}

}
