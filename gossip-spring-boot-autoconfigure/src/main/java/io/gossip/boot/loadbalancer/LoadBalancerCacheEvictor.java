package io.gossip.boot.loadbalancer;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

import io.gossip.ClusterEvent;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MemberStatus;
import io.gossip.NodePhase;
import io.gossip.boot.discovery.OutlierDetector;
import io.gossip.node.GossipNode;
import io.gossip.spi.NodeServices;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cloud.loadbalancer.core.CachingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;

/**
 * Evicts a service from the load balancer's cache when its instances change. Otherwise,
 * the load balancer would call a failed instance until the entry expires, by default
 * after 35 seconds.
 *
 * <p>
 * The evictor has a subscription of its own rather than listening for application events,
 * which can wait behind a slow listener and end while the closing application still
 * serves requests.
 */
final class LoadBalancerCacheEvictor implements SmartInitializingSingleton {

	/**
	 * Each eviction is repeated after this time, because a lookup that began before the
	 * first one may put the old instances back.
	 */
	private static final Duration REPEAT_DELAY = Duration.ofMillis(100);

	private final GossipNode node;

	private final ObjectProvider<? extends CacheManager> caches;

	private final ObjectProvider<LoadBalancerClientFactory> factories;

	private volatile List<LoadBalancerClientFactory> clients = List.of();

	private final OutlierDetector outliers;

	private final NodeServices.TaskQueue timer;

	/**
	 * The load balancer's cache managers, of which there are none if its cache is off.
	 */
	private volatile List<? extends CacheManager> managers = List.of();

	LoadBalancerCacheEvictor(GossipNode node, ObjectProvider<? extends CacheManager> caches,
			ObjectProvider<LoadBalancerClientFactory> factories, OutlierDetector outliers) {
		this.node = node;
		this.caches = caches;
		this.factories = factories;
		this.outliers = outliers;
		this.timer = node.services().newTaskQueue();
	}

	@Override
	public void afterSingletonsInstantiated() {
		// Look the managers up now, because later the context may already be closing.
		this.managers = this.caches.stream().toList();
		this.clients = this.factories.stream().toList();
		this.node.services().subscribe(this::onEvent);
		this.outliers.onChange((member) -> evictServicesOf(List.of(member)));
		if (this.node.phase() != NodePhase.STOPPED) {
			// Beans have made calls while they were created, and events have passed
			// since.
			evictAll();
		}
	}

	private void onEvent(ClusterEvent event) {
		if (event instanceof MemberEvent.Updated updated) {
			evictServicesOf(List.of(updated.member(), updated.previous()));
		}
		else if (event instanceof MemberEvent changed) {
			evictServicesOf(List.of(changed.member()));
		}
		else {
			evictAll();
		}
	}

	void evictAll() {
		evictServicesOf(this.node.cluster().view().all().stream().map(MemberStatus::member).toList());
		// After a restart of the node, the view may lack services that have been called.
		this.clients.forEach((factory) -> factory.getContextNames().forEach(this::evict));
	}

	private void evictServicesOf(List<Member> members) {
		Set<String> services = members.stream()
			.flatMap((member) -> member.service().stream())
			.collect(Collectors.toSet());
		this.timer.schedule(REPEAT_DELAY, () -> services.forEach(this::evict));
		services.forEach(this::evict);
	}

	private void evict(String service) {
		for (CacheManager manager : this.managers) {
			Cache cache = manager.getCache(CachingServiceInstanceListSupplier.SERVICE_INSTANCE_CACHE_NAME);
			if (cache != null) {
				cache.evictIfPresent(service);
				// The key is the name as the caller spells it.
				this.clients.stream()
					.flatMap((factory) -> factory.getContextNames().stream())
					.filter(service::equalsIgnoreCase)
					.forEach(cache::evictIfPresent);
			}
		}
	}

}
