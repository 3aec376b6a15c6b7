package io.gossip.boot.cache;

import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.WeakHashMap;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;

/**
 * The caches that one manager has returned for a listed name, and their running loads.
 * That is usually one cache, but a manager may replace it, or have one for each tenant.
 */
final class CacheTargets {

	final Loads loads = new Loads();

	final SynchronizedLoads synchronizedLoads = new SynchronizedLoads(this.loads);

	final CacheChannel channel;

	/** Holds a cache only as long as the manager or the application does. */
	private final Set<Cache> caches = Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

	/** Stands for all wrappers of its native cache, if the manager creates many. */
	private volatile @Nullable Cache latest;

	CacheTargets(CacheChannel channel) {
		this.channel = channel;
	}

	/** Makes the invalidations of other instances reach a cache, and returns it. */
	@SuppressWarnings("ReferenceEquality")
	Cache add(Cache cache) {
		Cache known = this.latest;
		if (known == null || known.getNativeCache() != cache.getNativeCache()) {
			Cache actual = AfterCompletion.unwrap(cache);
			this.caches.add(actual);
			this.latest = actual;
		}
		return cache;
	}

	List<Cache> all() {
		return List.copyOf(this.caches);
	}

}
