package io.gossip.boot.cache;

import org.springframework.cache.Cache;

/** Recognizes what is behind a cache, by class names because Caffeine may be absent. */
final class NativeCaches {

	private static final String DECORATOR = "org.springframework.cache.transaction.TransactionAwareCacheDecorator";

	private static final String CAFFEINE_ADAPTER = "org.springframework.cache.caffeine.CaffeineCache";

	private static final String CAFFEINE_PACKAGE = "com.github.benmanes.caffeine.cache";

	private static final Object UNKNOWN = new Object();

	private NativeCaches() {
	}

	/**
	 * Returns an object that is the same for caches that may have the same entries. That
	 * is the native cache, unless a wrapper returns itself or a new object in its place.
	 */
	@SuppressWarnings("ReferenceEquality")
	static Object identityOf(Cache cache) {
		Object nativeCache = cache.getNativeCache();
		return (nativeCache instanceof Cache || nativeCache != cache.getNativeCache()) ? UNKNOWN : nativeCache;
	}

	/** Returns whether a cache has a {@code CacheLoader}. */
	static boolean isLoading(Cache cache) {
		return cache.getNativeCache().getClass().getName().contains("LoadingCache");
	}

	/**
	 * Returns whether a cache passes its keys to Caffeine unchanged. The classes must
	 * match exactly, because any wrapper or subclass may add a tenant.
	 */
	static boolean isPlainCaffeine(Cache cache) {
		Cache actual = cache.getClass().getName().equals(DECORATOR) ? AfterCompletion.unwrap(cache) : cache;
		return actual.getClass().getName().equals(CAFFEINE_ADAPTER)
				&& actual.getNativeCache().getClass().getPackageName().equals(CAFFEINE_PACKAGE);
	}

}
