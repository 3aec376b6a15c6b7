package io.gossip.boot.cache;

import java.util.ArrayList;
import java.util.List;

import io.gossip.Codec;
import io.gossip.boot.autoconfigure.SimulatedApplications;
import io.gossip.boot.autoconfigure.TestNode;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.support.CompositeCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests cache managers that return the caches of another cache manager. */
class DelegatingCacheManagersTests {

	private static final String NAMES = "--gossip.cache.names=prices";

	@AutoClose
	private final SimulatedApplications applications = new SimulatedApplications();

	private static Cache cache(ConfigurableApplicationContext context, String manager) {
		Cache cache = context.getBean(manager, CacheManager.class).getCache("prices");
		assertThat(cache).isNotNull();
		return cache;
	}

	@Test
	void anEvictionOfAnotherInstanceIsAppliedAndNotSentAgain() {
		ConfigurableApplicationContext one = this.applications.start(Shop.class, NAMES);
		ConfigurableApplicationContext two = this.applications.start(Shop.class, NAMES);
		List<Object> answers = new ArrayList<>();
		TestNode.node(one)
			.services()
			.reservedTopic("cache", Codec.bytes())
			.subscribe((message) -> answers.addAll(Eviction.decode(message.payload()).keys()));
		for (String manager : List.of("plain", "composite", "transactional")) {
			cache(two, manager).get("tea", () -> 1);
			cache(one, manager).evict("tea");
			this.applications.run(5);
			assertThat(cache(two, manager).get("tea")).as(manager).isNull();
		}
		cache(two, "plain").evict("last");
		this.applications.run(5);
		assertThat(answers).containsOnly("last");
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(GossipCacheAutoConfiguration.class)
	static class Shop {

		@Bean
		ConcurrentMapCacheManager plain() {
			return new ConcurrentMapCacheManager();
		}

		@Bean
		@Primary
		CompositeCacheManager composite(ConcurrentMapCacheManager plain) {
			return new CompositeCacheManager(plain);
		}

		@Bean
		TransactionAwareCacheManagerProxy transactional(ConcurrentMapCacheManager plain) {
			return new TransactionAwareCacheManagerProxy(plain);
		}

	}

}
