package io.gossip.boot.cache;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.gossip.NodeId;
import io.gossip.boot.autoconfigure.TestNode;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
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
class DelegatingCacheManagersIT {

	private static final String NAMES = "--gossip.cache.names=prices";

	private final List<String> answers = new CopyOnWriteArrayList<>();

	private static Cache cache(ConfigurableApplicationContext context, String manager) {
		Cache cache = context.getBean(manager, CacheManager.class).getCache("prices");
		assertThat(cache).isNotNull();
		return cache;
	}

	@Test
	void anEvictionOfAnotherInstanceIsAppliedAndNotSentAgain() {
		try (ConfigurableApplicationContext one = TestNode.run(Shop.class, NAMES);
				ConfigurableApplicationContext two = TestNode.run(Shop.class, NAMES, TestNode.seed(one))) {
			TestNode.awaitAlive(one, 2);
			TestNode.awaitAlive(two, 2);
			NodeId answering = TestNode.cluster(two).localMember().id();
			TestNode.cluster(one).subscribeToMessages((message) -> {
				if (message.origin().id().equals(answering)) {
					this.answers.add(new String(message.payload(), StandardCharsets.ISO_8859_1));
				}
			});
			for (String manager : List.of("plain", "composite", "transactional")) {
				cache(two, manager).get("tea", () -> 1);
				cache(one, manager).evict("tea");
				TestNode.await("the eviction", () -> cache(two, manager).get("tea") == null);
			}
			cache(two, "plain").evict("last");
			TestNode.await("the last message", () -> this.answers.stream().anyMatch((each) -> each.contains("last")));
			assertThat(this.answers).noneMatch((each) -> each.contains("tea"));
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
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
