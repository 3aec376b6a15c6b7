package catalog;

import org.springframework.cache.Cache;
import org.springframework.cache.support.NoOpCache;

/**
 * As much of a two-level cache as Spring's annotations need. Only the guide's method takes care of the local level when
 * the remote one fails, so the others depend on the library.
 */
class TwoLevelCache extends NoOpCache {

	private final Cache local;

	private final Cache remote;

	TwoLevelCache(Cache local, Cache remote) {
		super(local.getName());
		this.local = local;
		this.remote = remote;
	}

	@Override
	public ValueWrapper get(Object key) {
		ValueWrapper value = this.local.get(key);
		if (value == null) {
			value = this.remote.get(key);
			if (value != null) {
				this.local.put(key, value.get());
			}
		}
		return value;
	}

	@Override
	public void put(Object key, Object value) {
		this.remote.put(key, value);
		this.local.put(key, value);
	}

	@Override
	public boolean evictIfPresent(Object key) {
		return this.remote.evictIfPresent(key) | this.local.evictIfPresent(key);
	}

	@Override
	public void clear() {
		this.remote.clear();
		this.local.clear();
	}

	// docs: this.remote.evict(key)

}
