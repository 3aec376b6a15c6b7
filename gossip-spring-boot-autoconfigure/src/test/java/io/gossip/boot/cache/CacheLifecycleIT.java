package io.gossip.boot.cache;

import io.gossip.boot.autoconfigure.TestNode;
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.scheduling.concurrent.ThreadPoolTaskExecutor;

import static org.assertj.core.api.Assertions.assertThat;

/** Shared caches of real applications, with Spring Boot's executors and metrics. */
@ExtendWith(OutputCaptureExtension.class)
class CacheLifecycleIT {

	private static final String NAMES = "--gossip.cache.names=prices";

	private static Cache cache(ConfigurableApplicationContext context) {
		return context.getBean(CacheManager.class).getCache("prices");
	}

	@Test
	void theEvictionOfATaskThatEndsDuringTheShutdownArrivesAndALaterOneIsLoggedAsLost(CapturedOutput output) {
		try (ConfigurableApplicationContext one = TestNode.run(Shop.class, NAMES)) {
			ConfigurableApplicationContext two = TestNode.run(Shop.class, NAMES, TestNode.seed(one),
					"--spring.task.execution.shutdown.await-termination=true",
					"--spring.task.execution.shutdown.await-termination-period=1m");
			TestNode.awaitAlive(one, 2);
			cache(one).put("tea", 1);
			Cache cache = cache(two);
			ThreadPoolTaskExecutor executor = two.getBean(ThreadPoolTaskExecutor.class);
			executor.execute(() -> {
				TestNode.await("the shutdown", executor.getThreadPoolExecutor()::isShutdown);
				cache.evict("coffee");
				cache.evict("tea");
			});
			two.close();
			TestNode.await("the eviction", () -> cache(one).get("tea") == null);
			assertThat(output).doesNotContain("is lost", "Clearing the cache");
			cache.evict("milk");
			TestNode.await("the warning", () -> output.toString().contains("from the cache 'prices' is lost"));
		}
	}

	@Test
	void anEvictionInAStoppedContextIsLoggedAsLostWhenThatCloses(CapturedOutput output) {
		try (ConfigurableApplicationContext one = TestNode.run(Shop.class, NAMES)) {
			ConfigurableApplicationContext two = TestNode.run(Shop.class, NAMES, TestNode.seed(one));
			two.stop();
			cache(two).evict("tea");
			two.close();
			TestNode.await("the warning", () -> output.toString().contains("from the cache 'prices' is lost"));
		}
	}

	@Test
	void anEvictionByABeanThatIsBeingDestroyedArrives() {
		try (ConfigurableApplicationContext one = TestNode.run(Shop.class, NAMES)) {
			cache(one).put("tea", 1);
			try (ConfigurableApplicationContext two = TestNode.run(EvictingShop.class, NAMES, TestNode.seed(one))) {
				TestNode.awaitAlive(two, 2);
			}
			TestNode.await("the eviction", () -> cache(one).get("tea") == null);
		}
	}

	@Test
	void aSharedCacheKeepsItsMetrics() {
		try (ConfigurableApplicationContext context = TestNode.run(Shop.class, NAMES,
				"--spring.cache.caffeine.spec=recordStats")) {
			cache(context).get("tea");
			assertThat(context.getBean(MeterRegistry.class)
				.get("cache.gets")
				.tags("name", "prices", "result", "miss")
				.functionCounter()
				.count()).isOne();
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableCaching
	static class Shop {

	}

	static class EvictingShop extends Shop {

		@Bean
		DisposableBean lastEviction(CacheManager manager) {
			return () -> manager.getCache("prices").evict("tea");
		}

	}

}
