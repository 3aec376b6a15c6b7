package io.gossip.boot.cache;

import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;
import org.springframework.cache.support.NoOpCache;

/**
 * One {@code @CachePut} or {@code @CacheEvict} on a cache of the application that has a
 * shared one as its local level. Both levels are evicted when the transaction ends. The
 * remote one may by then hold a value that was rolled back or loaded before the commit,
 * and all instances would reload it from there.
 */
final class TwoLevelChange extends NoOpCache {

	private final Cache cache;

	private final CacheChannel channel;

	/** Defers an action like {@link AfterCompletion#defer(Runnable)}. */
	private final Predicate<Runnable> completion;

	TwoLevelChange(Cache cache, CacheChannel channel, Predicate<Runnable> completion) {
		super(cache.getName());
		this.cache = cache;
		this.channel = channel;
		this.completion = completion;
	}

	/** The local level cannot tell this put from a load, so it would not send it. */
	@Override
	public void put(Object key, @Nullable Object value) {
		this.channel.caches().forEach((targets) -> targets.loads.invalidate(key));
		this.cache.put(key, value);
		atCompletion(() -> this.cache.evict(key));
		if (!this.completion.test(() -> evictLocalLevels(key))) {
			evictLocalLevels(key);
		}
	}

	/** The local level may have got an older value meanwhile, here as well. */
	private void evictLocalLevels(Object key) {
		for (CacheTargets targets : this.channel.caches()) {
			targets.loads.invalidate(key);
			targets.all().forEach((local) -> SharedCache.remove(local, key));
		}
		this.channel.evicted(key);
	}

	@Override
	public void evict(Object key) {
		atCompletion(() -> this.cache.evict(key));
		this.cache.evict(key);
	}

	@Override
	public boolean evictIfPresent(Object key) {
		atCompletion(() -> this.cache.evict(key));
		return this.cache.evictIfPresent(key);
	}

	@Override
	public void clear() {
		atCompletion(this.cache::clear);
		this.cache.clear();
	}

	@Override
	public boolean invalidate() {
		atCompletion(this.cache::clear);
		return this.cache.invalidate();
	}

	/** Does nothing outside a transaction. */
	private void atCompletion(Runnable eviction) {
		var unused = this.completion.test(eviction);
	}

}
