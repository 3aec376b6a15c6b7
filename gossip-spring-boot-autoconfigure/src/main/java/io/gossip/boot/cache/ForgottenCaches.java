package io.gossip.boot.cache;

import java.lang.reflect.Method;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.gossip.config.InvalidSettingException;

import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.util.ClassUtils;

/**
 * Finds the local caches of the default manager that annotations change although they are
 * not listed, so that the other instances would keep their stale entries.
 */
final class ForgottenCaches {

	/** For each cache of the default manager, the first method that changes it. */
	private final Map<String, String> changers = new TreeMap<>();

	void addChange(String cache, Method method) {
		this.changers.putIfAbsent(cache, ClassUtils.getQualifiedMethodName(method));
	}

	/**
	 * Fails the start if a cache has been forgotten.
	 * @param manager the default manager
	 * @param unlisted the changed caches that no property names
	 * @param names the value of {@code gossip.cache.names}
	 */
	void refuse(CacheManager manager, Collection<String> unlisted, List<String> names) {
		List<String> forgotten = unlisted.stream()
			.filter((name) -> this.changers.containsKey(name) && isLocal(manager, name))
			.map((name) -> "'" + name + "' (" + this.changers.get(name) + ")")
			.toList();
		if (!forgotten.isEmpty()) {
			throw new InvalidSettingException("cache.names", names,
					"must list every local cache that an annotation changes, or the other instances keep stale"
							+ " entries. Add " + String.join(", ", forgotten)
							+ ". If a cache is local on purpose, name it in gossip.cache.unshared instead");
		}
	}

	private static boolean isLocal(CacheManager manager, String name) {
		Cache cache = manager.getCache(name);
		return cache != null && SharedCaches.isLocal(AfterCompletion.unwrap(cache)) && CacheDecorator.canShare(cache);
	}

}
