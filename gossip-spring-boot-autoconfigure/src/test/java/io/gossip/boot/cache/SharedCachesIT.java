package io.gossip.boot.cache;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.gossip.GossipException;
import io.gossip.boot.autoconfigure.TestNode;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.AbstractPlatformTransactionManager;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests three applications that cache the prices of one database. */
class SharedCachesIT {

	private static final String NAMES = "--gossip.cache.names=prices";

	private static final Map<String, Integer> DATABASE = new ConcurrentHashMap<>();

	private ConfigurableApplicationContext one;

	private ConfigurableApplicationContext two;

	private ConfigurableApplicationContext three;

	@BeforeEach
	void start() {
		DATABASE.put("tea", 1);
		DATABASE.put("coffee", 1);
		this.one = TestNode.run(Shop.class, NAMES);
		this.two = TestNode.run(Shop.class, NAMES, TestNode.seed(this.one));
		this.three = TestNode.run(Shop.class, NAMES, TestNode.seed(this.one));
		for (ConfigurableApplicationContext each : List.of(this.one, this.two, this.three)) {
			TestNode.awaitAlive(each, 3);
		}
	}

	@AfterEach
	void stop() {
		List.of(this.three, this.two, this.one).forEach(ConfigurableApplicationContext::close);
	}

	private static Prices prices(ConfigurableApplicationContext context) {
		return context.getBean(Prices.class);
	}

	/** Waits until a price stays in the cache, because no eviction is on its way. */
	private static void awaitCached(ConfigurableApplicationContext context, String item) {
		Prices prices = prices(context);
		Awaitility.await(item + " stays in the cache")
			.atMost(30, TimeUnit.SECONDS)
			.during(1500, TimeUnit.MILLISECONDS)
			.until(() -> {
				int loads = prices.loads();
				prices.get(item);
				return prices.loads() == loads;
			});
	}

	@Test
	void aChangeReachesAllCaches() {
		for (ConfigurableApplicationContext each : List.of(this.one, this.two, this.three)) {
			awaitCached(each, "tea");
		}
		prices(this.one).change("tea", 2);
		TestNode.await("the new price", () -> prices(this.two).get("tea") == 2 && prices(this.three).get("tea") == 2);
		prices(this.two).replace("tea", 3);
		TestNode.await("the next price", () -> prices(this.one).get("tea") == 3 && prices(this.three).get("tea") == 3);
	}

	@Test
	void theOthersHearOfAChangeAfterTheCommitAndNothingAfterARollback() {
		awaitCached(this.two, "tea");
		TransactionTemplate transaction = new TransactionTemplate(new NoTransactions());
		int loads = prices(this.two).loads();
		transaction.executeWithoutResult((status) -> {
			prices(this.one).change("coffee", 5);
			status.setRollbackOnly();
		});
		transaction.executeWithoutResult((status) -> {
			prices(this.one).change("tea", 2);
			assertThat(prices(this.two).get("tea")).isEqualTo(1);
		});
		TestNode.await("the new price", () -> prices(this.two).get("tea") == 2);
		assertThat(prices(this.two).loads()).isGreaterThan(loads);
	}

	@Test
	void aKeyThatCannotBeSentClearsTheCacheOfTheOthers() {
		awaitCached(this.two, "tea");
		DATABASE.put("tea", 2);
		cache(this.one).evict(List.of("a", "b"));
		TestNode.await("the new price", () -> prices(this.two).get("tea") == 2);
	}

	@Test
	void theCacheManagerKeepsItsClassAndOtherCachesStayAsTheyAre() {
		ConcurrentMapCacheManager manager = this.one.getBean(ConcurrentMapCacheManager.class);
		assertThat(manager.getCache("prices")).isInstanceOf(SharedCache.class).isSameAs(cache(this.one));
		assertThat(manager.getCache("other")).isNotInstanceOf(SharedCache.class);
		assertThat(((SharedCache) cache(this.one)).getTargetCache()).as("the cache that Spring Boot measures")
			.isInstanceOf(ConcurrentMapCache.class);
	}

	@Test
	void anEmptyNameIsNotAllowed() {
		assertThatExceptionOfType(Exception.class)
			.isThrownBy(() -> TestNode.run(Shop.class, "--gossip.cache.names[0]= "))
			.havingRootCause()
			.isInstanceOf(GossipException.InvalidSetting.class)
			.withMessageContaining("must contain only names of 1 to 100 bytes");
	}

	private static Cache cache(ConfigurableApplicationContext context) {
		Cache cache = context.getBean(CacheManager.class).getCache("prices");
		assertThat(cache).isNotNull();
		return cache;
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	@EnableCaching
	static class Shop {

		@Bean
		ConcurrentMapCacheManager cacheManager() {
			return new ConcurrentMapCacheManager();
		}

		@Bean
		Prices prices() {
			return new Prices();
		}

	}

	static class Prices {

		private final AtomicInteger loads = new AtomicInteger();

		public int loads() {
			return this.loads.get();
		}

		@Cacheable("prices")
		public int get(String item) {
			this.loads.incrementAndGet();
			return DATABASE.getOrDefault(item, 0);
		}

		@CacheEvict(cacheNames = "prices", key = "#p0")
		public void change(String item, int price) {
			DATABASE.put(item, price);
		}

		@CachePut(cacheNames = "prices", key = "#p0")
		public int replace(String item, int price) {
			DATABASE.put(item, price);
			return price;
		}

	}

	/** Begins and ends transactions that change nothing. */
	static class NoTransactions extends AbstractPlatformTransactionManager {

		private static final long serialVersionUID = 1L;

		@Override
		protected Object doGetTransaction() {
			return this;
		}

		@Override
		protected void doBegin(Object transaction, TransactionDefinition definition) {
		}

		@Override
		protected void doCommit(DefaultTransactionStatus status) {
		}

		@Override
		protected void doRollback(DefaultTransactionStatus status) {
		}

	}

}
