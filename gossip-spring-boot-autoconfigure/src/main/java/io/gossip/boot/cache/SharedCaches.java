package io.gossip.boot.cache;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import io.gossip.boot.autoconfigure.GossipLifecycle;
import io.gossip.node.GossipNode;
import org.aopalliance.intercept.MethodInterceptor;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.SmartLifecycle;

/**
 * The caches that this instance shares with the others: what one instance evicts, all
 * evict. Each {@link CacheManager} returns a {@link SharedCache} in place of such a
 * cache.
 */
final class SharedCaches implements SharedEvictions.Caches, SmartLifecycle {

	/** The last evictions are sent just before the node leaves. */
	private static final int PHASE = GossipLifecycle.LEAVE_PHASE + 1;

	private final Set<String> names;

	private final SharedEvictions evictions;

	/** The shared caches of each cache manager, by name. */
	private final List<Map<String, SharedCache>> managers = new CopyOnWriteArrayList<>();

	private volatile boolean isRunning;

	SharedCaches(GossipNode node, Set<String> names) {
		this.names = names;
		this.evictions = new SharedEvictions(node.services(), this);
	}

	/**
	 * Returns a proxy of a cache manager that returns shared caches. The proxy extends
	 * the class of the cache manager, so that beans can still inject it by this class.
	 * Some cache managers return the caches of others. These are shared already.
	 */
	Object share(CacheManager manager) {
		Map<String, SharedCache> shared = new ConcurrentHashMap<>();
		this.managers.add(shared);
		ProxyFactory proxy = new ProxyFactory(manager);
		proxy.setProxyTargetClass(true);
		proxy.addAdvice((MethodInterceptor) (call) -> {
			Object result = call.proceed();
			if (result instanceof Cache cache && call.getMethod().getName().equals("getCache")
					&& this.names.contains(cache.getName()) && !SharedCache.isShared(cache)) {
				return share(shared, cache);
			}
			return result;
		});
		return proxy.getProxy(manager.getClass().getClassLoader());
	}

	private SharedCache share(Map<String, SharedCache> shared, Cache cache) {
		return shared.compute(cache.getName(), (name, known) -> (known != null && known.getTargetCache() == cache)
				? known : new SharedCache(cache, this.evictions));
	}

	/**
	 * Runs an action on the caches with this name. The action gets the original caches
	 * and not the shared ones, so that it sends no messages to the other instances.
	 */
	private void forEach(String name, Consumer<Cache> action) {
		for (Map<String, SharedCache> shared : this.managers) {
			SharedCache cache = shared.get(name);
			if (cache != null) {
				SharedCache.apply(() -> action.accept(cache.getTargetCache()));
			}
		}
	}

	@Override
	public void evict(String cache, Object key) {
		forEach(cache, (each) -> each.evict(key));
	}

	@Override
	public void clear(String cache) {
		forEach(cache, Cache::clear);
	}

	@Override
	public void clearAll() {
		this.names.forEach(this::clear);
	}

	@Override
	public int getPhase() {
		return PHASE;
	}

	@Override
	public void start() {
		this.isRunning = true;
	}

	@Override
	public void stop() {
		this.isRunning = false;
		this.evictions.flush();
	}

	@Override
	public boolean isRunning() {
		return this.isRunning;
	}

}
