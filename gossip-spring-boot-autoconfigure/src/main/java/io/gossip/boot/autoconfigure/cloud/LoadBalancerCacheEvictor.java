package io.gossip.boot.autoconfigure.cloud;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.gossip.GossipCluster;
import io.gossip.Member;
import io.gossip.MembershipEvent;
import io.gossip.MembershipListener;
import io.gossip.ServiceMetadata;
import io.gossip.boot.cloud.OutlierDetector;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.InitializingBean;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cloud.loadbalancer.core.CachingServiceInstanceListSupplier;

/**
 * Evicts a service from the load balancer's cache when other instances of the service are
 * to be called, for example after a failure. Otherwise, the load balancer would call a
 * failed instance until the cache entry expires, which takes 35 seconds by default.
 *
 * <p>
 * The evictor subscribes to the node itself, not to application events. These end when
 * the context begins to close, but the application still serves requests then. If a
 * listener of the application blocks, membership events wait. {@link Outages} still
 * reports failures at once.
 */
final class LoadBalancerCacheEvictor
		implements MembershipListener, InitializingBean, SmartInitializingSingleton, DisposableBean {

	/**
	 * The time after which an eviction is repeated. A lookup that began before the first
	 * eviction may put the failed instance into the cache again.
	 */
	private static final long LOOKUP_MILLIS = 100;

	private final GossipCluster cluster;

	private final ObjectProvider<? extends CacheManager> caches;

	private final Outages outages;

	private final OutlierDetector calls;

	private final Executor later;

	private final AtomicBoolean isEvictionDue = new AtomicBoolean();

	/** The cache managers of the load balancer, none if its cache is switched off. */
	private volatile List<? extends CacheManager> managers = List.of();

	private GossipCluster.Subscription subscription = () -> {
	};

	LoadBalancerCacheEvictor(GossipCluster cluster, ObjectProvider<? extends CacheManager> caches, Outages outages,
			OutlierDetector calls) {
		this(cluster, caches, outages, calls, CompletableFuture.delayedExecutor(LOOKUP_MILLIS, TimeUnit.MILLISECONDS));
	}

	LoadBalancerCacheEvictor(GossipCluster cluster, ObjectProvider<? extends CacheManager> caches, Outages outages,
			OutlierDetector calls, Executor later) {
		this.cluster = cluster;
		this.caches = caches;
		this.outages = outages;
		this.calls = calls;
		this.later = later;
	}

	/**
	 * Subscribes early, so that this listener is called before those of the application,
	 * which may be slow.
	 */
	@Override
	public void afterPropertiesSet() {
		this.subscription = this.cluster.subscribe(this);
		// Evict later, because outages are reported before the view of the node shows
		// them.
		this.outages.listener(this::evictAllLater);
		this.calls.listener(this::evictServiceOf);
	}

	@Override
	public void afterSingletonsInstantiated() {
		// Look up the cache managers now. When a service must be evicted, the context may
		// already be closing.
		this.managers = this.caches.stream().toList();
	}

	@Override
	public void destroy() {
		if (this.subscription != null) {
			// The subscription is null if the cluster is a mock in a test.
			this.subscription.cancel();
		}
		this.outages.listener(() -> {
		});
		this.calls.listener((member) -> {
		});
	}

	@Override
	public void onEvent(MembershipEvent event) {
		Set<String> services = new TreeSet<>();
		addService(services, event.member());
		if (event instanceof MembershipEvent.Updated updated) {
			addService(services, updated.previous());
		}
		services.forEach(this::evictNowAndLater);
	}

	private void evictServiceOf(Member member) {
		String service = member.metadata().get(ServiceMetadata.SERVICE);
		if (service != null) {
			evictNowAndLater(service);
		}
	}

	private static void addService(Set<String> services, Member member) {
		String service = member.metadata().get(ServiceMetadata.SERVICE);
		if (service != null) {
			services.add(service);
		}
	}

	private void evictNowAndLater(String service) {
		evict(service);
		this.later.execute(() -> evict(service));
	}

	/**
	 * Evicts all services after a short delay. If many members fail together, this
	 * happens only once.
	 */
	private void evictAllLater() {
		if (this.isEvictionDue.compareAndSet(false, true)) {
			this.later.execute(() -> {
				this.isEvictionDue.set(false);
				evictAll();
			});
		}
	}

	/**
	 * Evicts all services now, and again after a short delay. A lookup that is under way
	 * may put an outdated instance into the cache again, and the second eviction removes
	 * it.
	 */
	void evictAllNowAndLater() {
		evictAll();
		evictAllLater();
	}

	private void evictAll() {
		Set<String> services = new TreeSet<>();
		this.cluster.view().members().forEach((status) -> addService(services, status.member()));
		services.forEach(this::evict);
	}

	private void evict(String service) {
		this.managers.forEach((manager) -> {
			Cache cache = manager.getCache(CachingServiceInstanceListSupplier.SERVICE_INSTANCE_CACHE_NAME);
			if (cache != null) {
				cache.evictIfPresent(service);
			}
		});
	}

}
