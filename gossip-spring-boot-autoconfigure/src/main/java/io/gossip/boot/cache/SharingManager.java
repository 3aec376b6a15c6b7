package io.gossip.boot.cache;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

import org.aopalliance.intercept.MethodInterceptor;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopConfigException;
import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.support.AopUtils;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/** A cache manager of the application, and those of its caches that are shared. */
final class SharingManager {

	/** The packages of managers whose caches are the same for all instances anyway. */
	private static final List<String> REMOTE = List.of("org.springframework.data.redis.", "org.redisson.",
			"com.hazelcast.", "org.springframework.data.couchbase.", "org.springframework.data.gemfire.",
			"org.apache.ignite.", "org.infinispan.spring.remote.");

	private final String name;

	private final CacheManager target;

	private final Map<String, CacheChannel> channels = new ConcurrentHashMap<>();

	private final Map<String, SharedCache> caches = new ConcurrentHashMap<>();

	private volatile @Nullable CacheManager proxy;

	SharingManager(String name, CacheManager target) {
		this.name = name;
		this.target = target;
	}

	/** Returns whether a cache or a cache manager keeps its entries on a server. */
	static boolean isRemote(Object cacheOrManager) {
		if (cacheOrManager instanceof TransactionAwareCacheDecorator decorator) {
			return isRemote(decorator.getTargetCache());
		}
		return Stream.<Class<?>>iterate(cacheOrManager.getClass(), Objects::nonNull, Class::getSuperclass)
			.anyMatch((type) -> REMOTE.stream().anyMatch(type.getName()::startsWith));
	}

	String name() {
		return this.name;
	}

	CacheManager target() {
		return this.target;
	}

	@SuppressWarnings("ReferenceEquality") // a proxy equals other proxies
	boolean is(CacheManager manager) {
		return manager == this.target || manager == this.proxy;
	}

	boolean shares(String cache) {
		return this.channels.containsKey(cache);
	}

	void share(CacheChannel channel) {
		this.channels.put(channel.name(), channel);
	}

	void unshare(CacheChannel channel) {
		this.channels.remove(channel.name());
		SharedCache cache = this.caches.remove(channel.name());
		if (cache != null) {
			channel.disconnect(cache);
		}
	}

	/**
	 * Returns the manager that the application should use from now on. That is a subclass
	 * if possible, so that beans can still inject it by its class.
	 * @param mayBeReplaced false if the application holds on to the original
	 */
	CacheManager expose(boolean mayBeReplaced) {
		if (this.channels.isEmpty()) {
			return this.target;
		}
		CacheManager exposed = mayBeReplaced ? subclass() : null;
		if (exposed == null && this.channels.keySet().stream().allMatch(this::installInPlace)) {
			return this.target;
		}
		CacheManager replacement = (exposed != null) ? exposed : new Decorator();
		this.proxy = replacement;
		this.channels.keySet().forEach(replacement::getCache);
		return replacement;
	}

	private @Nullable CacheManager subclass() {
		Method getCache = ClassUtils.getMethod(this.target.getClass(), "getCache", String.class);
		boolean isFinal = !AopUtils.isAopProxy(this.target)
				&& Modifier.isFinal(this.target.getClass().getModifiers() | getCache.getModifiers());
		if (isFinal) {
			return null;
		}
		ProxyFactory factory = new ProxyFactory(this.target);
		factory.setProxyTargetClass(true);
		factory.addAdvice((MethodInterceptor) (call) -> {
			Object result = call.proceed();
			if (call.getMethod().getName().equals("resetCaches")) {
				onReset();
			}
			return (result instanceof Cache cache && call.getMethod().getName().equals("getCache")) ? decorate(cache)
					: result;
		});
		try {
			return (CacheManager) factory.getProxy(this.target.getClass().getClassLoader());
		}
		catch (AopConfigException ex) {
			return null;
		}
	}

	private void onReset() {
		this.caches.values().forEach(SharedCache::clear);
	}

	private Cache decorate(Cache cache) {
		CacheChannel channel = this.channels.get(cache.getName());
		if (channel == null || SharedCache.isShared(cache)) {
			return cache;
		}
		SharedCache known = this.caches.get(cache.getName());
		return (known != null && isSame(known.getTargetCache(), cache)) ? known
				: this.caches.compute(cache.getName(), (name, old) -> reconnect(channel, old, cache));
	}

	private static SharedCache reconnect(CacheChannel channel, @Nullable SharedCache old, Cache cache) {
		if (old != null && isSame(old.getTargetCache(), cache)) {
			return old;
		}
		if (old != null) {
			channel.disconnect(old);
		}
		return channel.connect(cache);
	}

	/** Some managers create a new decorator for each call. */
	@SuppressWarnings("ReferenceEquality")
	private static boolean isSame(Cache one, Cache other) {
		return one == other || (one.getClass() == other.getClass() && one.getNativeCache() == other.getNativeCache());
	}

	/** Returns whether this manager has the very same cache, perhaps decorated. */
	boolean has(@Nullable Cache cache) {
		Cache own = (cache != null) ? this.target.getCache(cache.getName()) : null;
		return cache != null && own != null && own.getNativeCache() == cache.getNativeCache();
	}

	/**
	 * Returns whether the application gets a shared cache, and repairs that if it can.
	 */
	boolean verify(String cache) {
		return this.proxy != null || installInPlace(cache);
	}

	/**
	 * Puts a shared cache into the manager's own map. This is the only way for a manager
	 * that can neither be extended nor replaced.
	 */
	private boolean installInPlace(String name) {
		Cache cache = this.target.getCache(name);
		if (cache != null && !SharedCache.isShared(cache)) {
			SharedCache old = this.caches.get(name);
			Cache shared = decorate(cache);
			replaceIn(this.target, name, cache, shared, 0);
			if (old != null && !old.equals(shared)) {
				// The manager has recreated the cache, and evictions have bypassed it
				// since.
				shared.clear();
			}
			cache = this.target.getCache(name);
		}
		return cache != null && SharedCache.isShared(cache);
	}

	@SuppressWarnings({ "unchecked", "ReferenceEquality" })
	private static void replaceIn(CacheManager manager, String name, Cache cache, Cache shared, int depth) {
		ReflectionUtils.doWithFields(manager.getClass(), (field) -> {
			Object value = field.trySetAccessible() ? field.get(manager) : null;
			if (value instanceof ConcurrentHashMap || value instanceof HashMap) {
				((Map<Object, Object>) value).computeIfPresent(name, (key, old) -> (old == cache) ? shared : old);
			}
			else if (value instanceof CacheManager delegate && depth < 2) {
				replaceIn(delegate, name, cache, shared, depth + 1);
			}
		}, (field) -> !Modifier.isStatic(field.getModifiers()));
	}

	/** The last resort, which cannot be injected by the class of the original. */
	private final class Decorator implements CacheManager {

		@Override
		public @Nullable Cache getCache(String name) {
			Cache cache = SharingManager.this.target.getCache(name);
			return (cache != null) ? decorate(cache) : null;
		}

		@Override
		public Collection<String> getCacheNames() {
			return SharingManager.this.target.getCacheNames();
		}

		@Override
		public void resetCaches() {
			SharingManager.this.target.resetCaches();
			onReset();
		}

	}

}
