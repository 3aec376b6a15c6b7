package io.gossip.boot.cache;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;

/**
 * A cache that tells the other instances what it evicts, clears or replaces, and that
 * does not keep a value whose key was invalidated while it was being loaded.
 *
 * <p>
 * A loaded value does not concern the other instances, but {@link Cache#put} does not say
 * whether it stores a loaded or a changed one. For Spring's annotations,
 * {@link #forOperation} tells them apart. Otherwise, a put that follows a miss on the
 * same thread counts as a load.
 *
 * <p>
 * This class extends {@link TransactionAwareCacheDecorator} only because Spring Boot
 * unwraps that class to find a cache's metrics. It overrides everything that depends on
 * transactions.
 */
final class SharedCache extends TransactionAwareCacheDecorator {

	/** The loader after an asynchronous miss, whose value any thread may put. */
	private static final Object ANY_THREAD = new Object();

	/**
	 * Has a value while the thread applies an invalidation. The cache behind a
	 * {@link SharedCache} may lead to another one, which must not send it again.
	 */
	private static final ThreadLocal<Boolean> APPLYING = new ThreadLocal<>();

	/** The loader after a miss that belongs to no known operation. */
	private static final ThreadLocal<Object> THREAD = ThreadLocal.withInitial(Object::new);

	private final CacheChannel channel;

	private final Loads loads;

	private final SynchronizedLoads synchronizedLoads;

	private final boolean hasOwnLoader;

	private final @Nullable CacheOperation operation;

	private final long operationVersion;

	SharedCache(Cache target, CacheChannel channel) {
		super(target);
		this.channel = channel;
		this.loads = new Loads();
		this.synchronizedLoads = new SynchronizedLoads(this.loads);
		this.hasOwnLoader = target.getNativeCache().getClass().getName().contains("LoadingCache");
		this.operation = null;
		this.operationVersion = 0;
	}

	private SharedCache(SharedCache cache, CacheOperation operation) {
		super(cache.getTargetCache());
		this.channel = cache.channel;
		this.loads = cache.loads;
		this.synchronizedLoads = cache.synchronizedLoads;
		this.hasOwnLoader = cache.hasOwnLoader;
		this.operation = operation;
		this.operationVersion = this.loads.version();
	}

	/** Returns whether a cache is shared, perhaps behind decorators for transactions. */
	static boolean isShared(Cache cache) {
		return cache instanceof SharedCache
				|| (cache instanceof TransactionAwareCacheDecorator decorator && isShared(decorator.getTargetCache()));
	}

	/** Makes the next puts of this thread changes, whatever it has missed before. */
	static void forgetMissesOfThread() {
		THREAD.remove();
	}

	/** Returns this cache for one invocation of an annotated method, which begins now. */
	Cache forOperation(CacheOperation operation) {
		return new SharedCache(this, operation);
	}

	@Override
	public @Nullable ValueWrapper get(Object key) {
		return lookUp(key, () -> getTargetCache().get(key));
	}

	@Override
	public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
		return lookUp(key, () -> getTargetCache().get(key, type));
	}

	private <T> @Nullable T lookUp(Object key, Supplier<@Nullable T> lookup) {
		this.channel.use(key);
		long version = this.loads.version();
		T value = lookup.get();
		if (value == null) {
			this.loads.begin(loader(), key);
		}
		else if (this.loads.isClearedSince(version)) {
			// A cache that loads values by itself does not clear those under way.
			remove(key);
		}
		return value;
	}

	private Object loader() {
		return (this.operation != null) ? this : THREAD.get();
	}

	@Override
	public <T> @Nullable T get(Object key, Callable<T> valueLoader) {
		this.channel.use(key);
		if (this.hasOwnLoader) {
			return getUnderLock(key, valueLoader);
		}
		return this.synchronizedLoads.get(key, valueLoader, () -> getTargetCache().get(key),
				(load, value) -> store(load, key, () -> target().put(key, value)));
	}

	/** A plain lookup would call the cache's own loader instead of the given one. */
	private <T> @Nullable T getUnderLock(Object key, Callable<T> valueLoader) {
		Loads.Load load = this.loads.begin(new Object(), key);
		try {
			return getTargetCache().get(key, valueLoader);
		}
		finally {
			if (!this.loads.end(load)) {
				remove(key);
			}
		}
	}

	@Override
	public @Nullable CompletableFuture<?> retrieve(Object key) {
		this.channel.use(key);
		CompletableFuture<?> value = getTargetCache().retrieve(key);
		if (value == null) {
			beginAsync(key);
			return null;
		}
		return value.whenComplete((found, failure) -> {
			if (found == null) {
				beginAsync(key);
			}
		});
	}

	private void beginAsync(Object key) {
		// Loads that cannot be told apart are as old as the first of them.
		if (this.operation != null || this.loads.find(ANY_THREAD, key) == null) {
			this.loads.begin((this.operation != null) ? this : ANY_THREAD, key);
		}
	}

	@Override
	public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> valueLoader) {
		this.channel.use(key);
		AtomicReference<Loads.@Nullable Load> begun = new AtomicReference<>();
		return getTargetCache().retrieve(key, () -> {
			begun.set(this.loads.begin(begun, key));
			return valueLoader.get();
		}).whenComplete((value, failure) -> {
			Loads.Load load = begun.get();
			if (load != null && !this.loads.end(load)) {
				remove(key);
			}
		});
	}

	@Override
	public void put(Object key, @Nullable Object value) {
		this.channel.use(key);
		if (getTargetCache() instanceof TransactionAwareCacheDecorator) {
			AfterCommit.run(() -> putNow(key, value));
		}
		else {
			putNow(key, value);
		}
	}

	private void putNow(Object key, @Nullable Object value) {
		Loads.Load load = findLoad(key);
		if (load != null) {
			store(load, key, () -> target().put(key, value));
		}
		else if (!(this.operation instanceof CacheableOperation)) {
			replace(key, value);
		}
	}

	private Loads.@Nullable Load findLoad(Object key) {
		Loads.Load load = this.loads.find(loader(), key);
		return (load != null || this.operation != null) ? load : this.loads.find(ANY_THREAD, key);
	}

	/** An invalidation marks a load before it evicts, so one of the two removes it. */
	private void store(Loads.Load load, Object key, Runnable put) {
		boolean isPut = !load.isObsolete();
		try {
			if (isPut) {
				put.run();
			}
		}
		finally {
			if (!this.loads.end(load) && isPut) {
				remove(key);
			}
		}
	}

	/** If somebody else changes the key as well, nobody knows which value is the last. */
	private void replace(Object key, @Nullable Object value) {
		boolean isContested;
		long version;
		synchronized (this.loads) {
			isContested = this.operation != null && this.loads.isInvalidatedSince(this.operationVersion, key);
			version = this.loads.invalidate(key);
		}
		target().put(key, value);
		share(() -> {
			if (isContested || this.loads.isInvalidatedSince(version, key)) {
				this.loads.invalidate(key);
				remove(key);
			}
			this.channel.evicted(key);
		});
	}

	@Override
	public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
		this.channel.use(key);
		Loads.Load load = findLoad(key);
		ValueWrapper existing = getTargetCache().putIfAbsent(key, value);
		if (load != null && !this.loads.end(load) && existing == null) {
			remove(key);
		}
		return existing;
	}

	@Override
	public void evict(Object key) {
		evict(key, () -> {
			getTargetCache().evict(key);
			return false;
		});
	}

	@Override
	public boolean evictIfPresent(Object key) {
		return evict(key, () -> getTargetCache().evictIfPresent(key));
	}

	private boolean evict(Object key, BooleanSupplier eviction) {
		// The next put of this thread is then a change.
		this.loads.forget(THREAD.get(), key);
		return invalidate(key, eviction, () -> this.channel.evicted(key));
	}

	@Override
	public void clear() {
		invalidate(null, () -> {
			getTargetCache().clear();
			return false;
		}, this.channel::cleared);
	}

	@Override
	public boolean invalidate() {
		return invalidate(null, getTargetCache()::invalidate, this.channel::cleared);
	}

	private boolean invalidate(@Nullable Object key, BooleanSupplier removal, Runnable announcement) {
		this.loads.invalidate(key);
		boolean wasPresent = removal.getAsBoolean();
		boolean isInTransaction = AfterCommit.isDeferred();
		share(() -> {
			if (isInTransaction) {
				// Another thread may have loaded the old value before the commit.
				this.loads.invalidate(key);
				remove(key);
			}
			announcement.run();
		});
		return wasPresent;
	}

	private static void share(Runnable announcement) {
		if (APPLYING.get() == null) {
			AfterCommit.run(announcement);
		}
	}

	/**
	 * Keeps the running loads of a key out of the cache, without blocking.
	 * @param key the key, or null for all
	 */
	void discardLoads(@Nullable Object key) {
		this.loads.invalidate(key);
	}

	/**
	 * Removes an entry at once, and tells nobody.
	 * @param key the key, or null for all
	 */
	void remove(@Nullable Object key) {
		boolean isOutermost = APPLYING.get() == null;
		APPLYING.set(true);
		try {
			if (key != null) {
				target().evict(key);
			}
			else {
				target().clear();
			}
		}
		finally {
			if (isOutermost) {
				APPLYING.remove();
			}
		}
	}

	/** Returns the cache without a decorator that would wait for a commit. */
	private Cache target() {
		return (getTargetCache() instanceof TransactionAwareCacheDecorator decorator) ? decorator.getTargetCache()
				: getTargetCache();
	}

}
