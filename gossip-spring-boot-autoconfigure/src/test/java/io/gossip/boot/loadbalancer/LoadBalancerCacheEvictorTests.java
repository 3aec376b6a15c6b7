package io.gossip.boot.loadbalancer;

import java.time.Duration;

import io.gossip.ServiceMetadata;
import io.gossip.boot.autoconfigure.SimulatedApplications;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.boot.discovery.GossipDiscoveryAutoConfiguration;
import io.gossip.boot.discovery.OutlierDetector;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.simulator.Simulation;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.InitializingBean;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cloud.loadbalancer.cache.LoadBalancerCacheManager;
import org.springframework.cloud.loadbalancer.config.LoadBalancerAutoConfiguration;
import org.springframework.cloud.loadbalancer.config.LoadBalancerCacheAutoConfiguration;
import org.springframework.cloud.loadbalancer.core.CachingServiceInstanceListSupplier;
import org.springframework.cloud.loadbalancer.support.LoadBalancerClientFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests when the load balancer's cached instances of a service are evicted. */
class LoadBalancerCacheEvictorTests {

	@AutoClose
	private final SimulatedApplications applications = new SimulatedApplications();

	private final ConfigurableApplicationContext context = this.applications.start(Caller.class,
			"--spring.main.lazy-initialization=true");

	private final ConfigurableApplicationContext shop = this.applications.start(Shop.class);

	private final Cache cache = this.context.getBeanProvider(LoadBalancerCacheManager.class)
		.getObject()
		.getCache(CachingServiceInstanceListSupplier.SERVICE_INSTANCE_CACHE_NAME);

	@BeforeEach
	void fillTheCache() {
		this.cache.put("shop", "stale");
		this.cache.put("another", "kept");
	}

	private void awaitEviction() {
		assertThat(
				this.applications.world().runUntil((world) -> this.cache.get("shop") == null, Duration.ofSeconds(30)))
			.isTrue();
		assertThat(this.cache.get("another")).isNotNull();
	}

	@Test
	void aServiceIsEvictedHoweverTheCallerSpellsIt() {
		this.context.getBean(LoadBalancerClientFactory.class).getInstance("SHOP");
		this.cache.put("SHOP", "stale");
		this.applications.world().node(1).leave();
		awaitEviction();
		assertThat(this.cache.get("SHOP")).isNull();
	}

	@Test
	void anEvictionIsRepeatedForLookupsThatWereUnderWay() {
		this.applications.world().node(1).leave();
		awaitEviction();
		this.cache.put("shop", "stale, by a lookup that began before");
		this.applications.run(0.1);
		assertThat(this.cache.get("shop")).isNull();
		this.cache.put("shop", "current");
		this.applications.run(10);
		assertThat(this.cache.get("shop")).isNotNull();
	}

	@Test
	void aMemberThatMovesToAnotherServiceIsEvictedFromBoth() {
		this.cache.put("quotes", "stale");
		TestNode.node(this.shop).services().putLibraryMetadata(ServiceMetadata.SERVICE, "quotes");
		awaitEviction();
		assertThat(this.cache.get("quotes")).isNull();
	}

	@Test
	void anEjectedMemberIsEvictedAtOnceAndAgainWhenItMayBeTried() {
		for (int i = 0; i < 3; i++) {
			this.context.getBean(OutlierDetector.class)
				.onFailure(TestNode.cluster(this.shop).localMember(), "call", OutlierDetector.Failure.SILENT);
		}
		assertThat(this.cache.get("shop")).isNull();
		this.applications.run(0.9);
		this.cache.put("shop", "without the ejected member");
		this.applications.run(0.1);
		assertThat(this.cache.get("shop")).isNull();
	}

	@Test
	void theServicesOfAnUnreachableZoneAreEvicted() {
		Simulation world = Simulation.builder()
			.nodes(30)
			.zones(3)
			.configure((node, config) -> config.set(Settings.SERVICE, "shop"))
			.build();
		GossipNode node = world.node(0).gossipNode();
		new LoadBalancerCacheEvictor(node, this.context.getBeanProvider(LoadBalancerCacheManager.class),
				this.context.getBeanProvider(LoadBalancerClientFactory.class),
				this.context.getBean(OutlierDetector.class))
			.afterSingletonsInstantiated();
		world.startAll();
		world.run(Duration.ofSeconds(30));
		world.cutZone(2);
		assertThat(world.runUntil((any) -> {
			boolean isUnreachable = !node.cluster().view().unreachableZones().isEmpty();
			if (!isUnreachable) {
				this.cache.put("shop", "with the members of the zone");
			}
			return isUnreachable;
		}, Duration.ofMinutes(1))).isTrue();
		assertThat(this.cache.get("shop")).isNull();
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ GossipDiscoveryAutoConfiguration.class, GossipLoadBalancerAutoConfiguration.class,
			LoadBalancerAutoConfiguration.class, LoadBalancerCacheAutoConfiguration.class })
	static class Caller {

	}

	@Configuration(proxyBeanMethods = false)
	static class Shop {

		@Bean
		InitializingBean service(GossipNode node) {
			return () -> node.services().putLibraryMetadata(ServiceMetadata.SERVICE, "shop");
		}

	}

}
