package io.gossip.boot.cache;

import org.springframework.cache.Cache;

/**
 * What is behind a cache, recognized by class names because Caffeine may be absent.
 *
 * @param identity an object that is the same for caches that may have the same entries.
 * That is the native cache, unless a wrapper returns itself or a new object in its place.
 * @param isPlainCaffeine whether the cache passes its keys to Caffeine unchanged. The
 * classes must match exactly, because any wrapper or subclass may add a tenant.
 * @param hasLoader whether the cache has a {@code CacheLoader}
 */
record Provider(Object identity, boolean isPlainCaffeine, boolean hasLoader) {

	private static final String DECORATOR = "org.springframework.cache.transaction.TransactionAwareCacheDecorator";

	private static final String CAFFEINE_ADAPTER = "org.springframework.cache.caffeine.CaffeineCache";

	private static final String CAFFEINE_PACKAGE = "com.github.benmanes.caffeine.cache";

	private static final Object UNKNOWN = new Object();

	private static final ClassValue<Boolean> HAS_LOADER = new ClassValue<>() {

		@Override
		protected Boolean computeValue(Class<?> type) {
			return type.getName().contains("LoadingCache");
		}

	};

	static Provider of(Cache cache) {
		Object nativeCache = cache.getNativeCache();
		Cache actual = cache.getClass().getName().equals(DECORATOR) ? AfterCompletion.unwrap(cache) : cache;
		return new Provider((nativeCache instanceof Cache || !isSame(cache, cache)) ? UNKNOWN : nativeCache,
				actual.getClass().getName().equals(CAFFEINE_ADAPTER)
						&& nativeCache.getClass().getPackageName().equals(CAFFEINE_PACKAGE),
				HAS_LOADER.get(nativeCache.getClass()));
	}

	/** Returns whether two caches certainly have the same native cache. */
	@SuppressWarnings("ReferenceEquality")
	static boolean isSame(Cache one, Cache other) {
		return one.getNativeCache() == other.getNativeCache();
	}

}
