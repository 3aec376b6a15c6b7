package orders;

import org.springframework.cache.Cache;
import org.springframework.cache.support.NoOpCache;

/** As much of a two-level cache as the code block about its evictions needs. */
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

	// docs: this.remote.evict(key)

}
