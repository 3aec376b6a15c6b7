package io.gossip.boot.cache;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.core.NativeDetector;

/**
 * Decides which cache manager provides each listed cache, and finds the caches that
 * cannot be shared.
 *
 * <p>
 * Unless the application names its managers, only one shares each cache, because another
 * cache of the same name may be a second level that all instances have in common. A cache
 * on the heap is preferred, then that of the primary manager, then the first. A manager
 * that is not the primary one is only considered for caches that it has declared, since
 * asking it for another would create that cache.
 */
final class CacheManagers {

	private final List<CacheChannel> channels;

	private final Set<String> named;

	private final List<SharingManager> managers = new ArrayList<>();

	private final Map<String, Claim> claims = new HashMap<>();

	CacheManagers(List<CacheChannel> channels, Set<String> named) {
		this.channels = channels;
		this.named = named;
	}

	/**
	 * Adds a bean.
	 * @param isDefault whether it is the primary manager, or there is no primary one
	 * @return what takes its place
	 */
	synchronized CacheManager addBean(String beanName, CacheManager bean, boolean isDefault) {
		SharingManager manager = new SharingManager(beanName, bean);
		this.managers.add(manager);
		for (CacheChannel channel : this.channels) {
			if (this.named.isEmpty()) {
				compete(manager, channel, isDefault);
			}
			else if (this.named.contains(beanName) && bean.getCache(channel.name()) != null) {
				manager.share(channel);
			}
		}
		CacheManager exposed = manager.expose(!NativeDetector.inNativeImage());
		this.channels.forEach(this::adoptDelegates);
		return exposed;
	}

	private void compete(SharingManager manager, CacheChannel channel, boolean isDefault) {
		Claim earlier = this.claims.get(channel.name());
		boolean mayCreate = isDefault && (earlier == null || !earlier.isDefault);
		Cache cache = (mayCreate || manager.target().getCacheNames().contains(channel.name()))
				? findLocal(manager, channel) : null;
		if (cache == null) {
			return;
		}
		Claim claim = new Claim(manager, isOnHeap(cache), isDefault);
		if (earlier == null || claim.rank() > earlier.rank()) {
			if (earlier != null) {
				earlier.manager.unshare(channel);
			}
			this.claims.put(channel.name(), claim);
			manager.share(channel);
		}
	}

	/** Returns the manager's cache, unless it is remote or already shared. */
	private static @Nullable Cache findLocal(SharingManager manager, CacheChannel channel) {
		Cache cache = SharingManager.isRemote(manager.target()) ? null : manager.target().getCache(channel.name());
		return (cache == null || SharingManager.isRemote(cache) || SharedCache.isShared(cache)) ? null : cache;
	}

	private static boolean isOnHeap(Cache cache) {
		Object store = cache.getNativeCache();
		return store instanceof ConcurrentHashMap || store.getClass().getName().startsWith("com.github.benmanes.");
	}

	/** Makes the managers behind a delegating one return the shared cache as well. */
	private void adoptDelegates(CacheChannel channel) {
		String name = channel.name();
		List<SharingManager> sharing = this.managers.stream().filter((manager) -> manager.shares(name)).toList();
		for (SharingManager other : leftAlone(channel)) {
			if (sharing.stream().anyMatch((manager) -> other.has(manager.target().getCache(name)))) {
				other.share(channel);
				other.verify(name);
			}
		}
	}

	private List<SharingManager> leftAlone(CacheChannel channel) {
		return this.managers.stream()
			.filter((manager) -> !manager.shares(channel.name()) && !SharingManager.isRemote(manager.target())
					&& manager.target().getCacheNames().contains(channel.name()) && findLocal(manager, channel) != null)
			.toList();
	}

	/**
	 * Adds the manager that Spring's annotations use, which need not be a bean.
	 * @return what takes its place
	 */
	synchronized CacheManager addDefault(CacheManager used) {
		if (!this.named.isEmpty() || this.managers.stream().anyMatch((manager) -> manager.is(used))) {
			return used;
		}
		SharingManager manager = new SharingManager("of the CachingConfigurer", used);
		this.managers.add(manager);
		this.channels.stream().filter((channel) -> findLocal(manager, channel) != null).forEach(manager::share);
		return manager.expose(false);
	}

	/** Returns whether the application has chosen the managers itself. */
	boolean hasNames() {
		return !this.named.isEmpty();
	}

	/** Returns whether a manager has recreated this shared cache, and shares it again. */
	synchronized boolean repair(Cache cache) {
		return this.managers.stream()
			.anyMatch((manager) -> manager.shares(cache.getName()) && manager.verify(cache.getName())
					&& manager.has(cache));
	}

	/** Returns why a cache is not shared, or null if it is. */
	synchronized @Nullable String findProblem(CacheChannel channel) {
		String name = channel.name();
		adoptDelegates(channel);
		List<SharingManager> sharing = this.managers.stream().filter((manager) -> manager.shares(name)).toList();
		if (sharing.isEmpty()) {
			return "no cache manager " + (this.named.isEmpty() ? "with local caches" : "in gossip.cache.managers")
					+ " has it. Check its name, and name its manager in gossip.cache.managers. A cache on a server,"
					+ " such as Redis, need not be listed";
		}
		for (SharingManager manager : sharing) {
			if (!manager.verify(name)) {
				return "the cache manager '" + manager.name() + "' also hands it out directly. Name that manager in"
						+ " gossip.cache.managers";
			}
		}
		List<SharingManager> others = this.named.isEmpty() ? leftAlone(channel) : List.of();
		return others.isEmpty() ? null
				: "the cache manager '" + others.get(0).name() + "' has it too, and only that of '"
						+ sharing.get(0).name() + "' is invalidated. Name the managers with local caches in"
						+ " gossip.cache.managers";
	}

	private record Claim(SharingManager manager, boolean isOnHeap, boolean isDefault) {

		private int rank() {
			return (this.isOnHeap ? 2 : 0) + (this.isDefault ? 1 : 0);
		}

	}

}
