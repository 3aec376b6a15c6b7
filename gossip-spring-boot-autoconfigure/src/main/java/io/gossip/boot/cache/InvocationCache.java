package io.gossip.boot.cache;

import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CachePutOperation;

/** A {@link SharedCache} as one call of an annotated method sees it, which begins now. */
final class InvocationCache implements Cache {

	private final SharedCache shared;

	private final Loads loads;

	/** Whether a put is that of a {@code @CachePut}, and not the end of a load. */
	private final boolean isChange;

	/** Defers an action like {@link AfterCompletion#defer(Runnable)}. */
	private final Predicate<Runnable> completion;

	private final long initialVersion;

	InvocationCache(SharedCache shared, CacheOperation operation, Predicate<Runnable> completion) {
		this.shared = shared;
		this.loads = shared.entries.loads;
		this.isChange = operation instanceof CachePutOperation;
		this.completion = completion;
		this.initialVersion = this.loads.version();
	}

	@Override
	public String getName() {
		return this.shared.getName();
	}

	@Override
	public Object getNativeCache() {
		return this.shared.getNativeCache();
	}

	@Override
	public @Nullable ValueWrapper get(Object key) {
		return this.shared.lookUp(this, key, (cache) -> cache.get(key));
	}

	@Override
	public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
		return this.shared.lookUp(this, key, (cache) -> cache.get(key, type));
	}

	@Override
	public <T> @Nullable T get(Object key, Callable<T> valueLoader) {
		return this.shared.get(key, valueLoader);
	}

	@Override
	public @Nullable CompletableFuture<?> retrieve(Object key) {
		return this.shared.lookUpLater(this, key);
	}

	@Override
	public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> valueLoader) {
		return this.shared.retrieve(key, valueLoader);
	}

	@Override
	public void put(Object key, @Nullable Object value) {
		this.shared.channel.use(key);
		if (this.isChange) {
			this.shared.writes.whenStorable(
					() -> this.shared.writes.replace(key, value, this.initialVersion, this.completion),
					() -> this.shared.writes.invalidateEverywhere(key));
			return;
		}
		Loads.Load load = this.loads.find(this, key);
		if (load != null) {
			this.shared.writes.onReturn(load);
			if (this.shared.writes.isTransactionAware()) {
				// A synchronized load around this one ends before the commit.
				this.loads.recordPut(key, load);
			}
			this.shared.writes.whenStorable(() -> this.shared.entries.store(this.shared.target(), load, key, value),
					CacheWrites.NOTHING);
		}
	}

	@Override
	public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
		return this.shared.writes.putIfAbsent(this.loads.find(this, key), key, value);
	}

	@Override
	public void evict(Object key) {
		this.shared.writes.invalidate(key, /* isImmediate= */ false, this.completion);
	}

	@Override
	public boolean evictIfPresent(Object key) {
		return this.shared.writes.invalidate(key, /* isImmediate= */ true, this.completion);
	}

	@Override
	public void clear() {
		this.shared.writes.invalidate(null, /* isImmediate= */ false, this.completion);
	}

	@Override
	public boolean invalidate() {
		return this.shared.writes.invalidate(null, /* isImmediate= */ true, this.completion);
	}

}
