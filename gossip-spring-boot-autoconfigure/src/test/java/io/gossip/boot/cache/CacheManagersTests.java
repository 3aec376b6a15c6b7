package io.gossip.boot.cache;

import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.gossip.boot.autoconfigure.SimulatedApplications;
import io.gossip.boot.autoconfigure.TestNode;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import org.hibernate.annotations.CacheConcurrencyStrategy;
import org.hibernate.boot.spi.SessionFactoryOptions;
import org.hibernate.cache.cfg.spi.DomainDataRegionBuildingContext;
import org.hibernate.cache.cfg.spi.DomainDataRegionConfig;
import org.hibernate.cache.spi.support.DomainDataStorageAccess;
import org.hibernate.cache.spi.support.RegionFactoryTemplate;
import org.hibernate.cache.spi.support.StorageAccess;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.jpa.HibernatePersistenceConfiguration;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.support.CompositeCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** Which cache managers are shared, and what is reported about the others. */
class CacheManagersTests {

	private static final String NAMES = "--gossip.cache.names=prices";

	@AutoClose
	private final SimulatedApplications applications = new SimulatedApplications();

	private ConfigurableApplicationContext one;

	private ConfigurableApplicationContext two;

	private void start(Class<?> source, String... more) {
		String[] arguments = Stream.concat(Stream.of(NAMES), Stream.of(more)).toArray(String[]::new);
		this.one = this.applications.start(TestNode.application(source).sources(Sharing.class), arguments);
		this.two = this.applications.start(TestNode.application(source).sources(Sharing.class), arguments);
	}

	private static Cache cache(ConfigurableApplicationContext context, String manager) {
		return context.getBean(manager, CacheManager.class).getCache("prices");
	}

	private boolean isShared(String manager) {
		cache(this.two, manager).get("tea", () -> 1);
		cache(this.one, manager).evict("tea");
		this.applications.run(1);
		return cache(this.two, manager).get("tea") == null;
	}

	private List<String> warnings() {
		this.applications.run(10);
		return TestNode.node(this.two).diagnostics().status().warnings();
	}

	@Test
	void managersThatDelegateShareOneCacheAndSendNothingBack() {
		start(Delegating.class);
		assertThat(List.of("plain", "composite", "transactional")).allMatch(this::isShared);
		cache(this.one, "plain").put("tea", 2);
		this.applications.run(5);
		assertThat(cache(this.one, "plain").get("tea")).isNotNull();
		assertThat(warnings()).isEmpty();
	}

	@Test
	void aSecondLevelOfTheSameNameIsLeftAloneAndMentioned() {
		start(TwoLevels.class);
		cache(this.two, "second").put("tea", 1);
		cache(this.one, "first").clear();
		assertThat(isShared("first")).isTrue();
		assertThat(cache(this.two, "second").get("tea")).isNotNull();
		assertThat(warnings()).singleElement().asString().contains("'second' has it too", "gossip.cache.managers");
	}

	@Test
	void theApplicationCanNameTheManager() {
		start(TwoLevels.class, "--gossip.cache.managers=second");
		assertThat(isShared("second")).isTrue();
		assertThat(isShared("first")).isFalse();
		assertThat(warnings()).isEmpty();
	}

	@Test
	void managersWithoutAListedCacheAreNotTouched() {
		start(TwoLevels.class);
		CacheManager other = this.one.getBean("other", CacheManager.class);
		assertThat(other).isExactlyInstanceOf(ConcurrentMapCacheManager.class);
		assertThat(other.getCacheNames()).isEmpty();
	}

	@Test
	void anUnknownManagerFailsTheStart() {
		assertThatException().isThrownBy(() -> start(TwoLevels.class, "--gossip.cache.managers=frist"))
			.havingRootCause()
			.withMessageContainingAll("frist", "first");
	}

	@ParameterizedTest
	@ValueSource(classes = { FinalManager.class, FinalWrapper.class })
	void aFinalManagerIsSharedAndKeepsItsClass(Class<?> manager) {
		start(manager);
		assertThat(isShared(this.one.getBeanNamesForType(manager)[0])).isTrue();
		assertThat(this.one.getBean(manager)).isNotNull();
		assertThat(warnings()).isEmpty();
	}

	@Test
	void aFinalManagerThatRecreatesItsCachesIsSharedAgain() {
		start(FinalManager.class);
		String manager = this.two.getBeanNamesForType(FinalManager.class)[0];
		this.two.getBean(FinalManager.class).setCacheLoader((key) -> null);
		cache(this.two, manager).put("coffee", 1);
		assertThat(warnings()).isEmpty();
		assertThat(cache(this.two, manager).get("coffee")).isNull();
		assertThat(isShared(manager)).isTrue();
	}

	@Test
	void aSynchronizedLoadCallsItsOwnLoaderAndNotThatOfTheCache() {
		start(TwoLevels.class);
		this.one.getBean(CaffeineCacheManager.class).setCacheLoader((key) -> -1);
		assertThat(cache(this.one, "first").get("tea", () -> 7)).isEqualTo(7);
	}

	@Test
	void aFinalManagerWithoutAMapIsSharedThroughItsInterface() {
		start(FinalSingle.class);
		assertThat(isShared(this.one.getBeanNamesForType(CacheManager.class)[0])).isTrue();
	}

	@Test
	void theManagerOfACachingConfigurerIsSharedAlthoughItIsNoBean() {
		start(Configurer.class);
		SharedCachesTests.Prices prices = this.two.getBean(SharedCachesTests.Prices.class);
		this.one.getBean(SharedCachesTests.Prices.class).change("milk", 1);
		this.applications.run(1);
		assertThat(prices.get("milk")).isOne();
		this.one.getBean(SharedCachesTests.Prices.class).change("milk", 2);
		this.applications.run(1);
		assertThat(prices.get("milk")).isEqualTo(2);
		assertThat(warnings()).isEmpty();
	}

	@Test
	void aCacheThatNoManagerHasIsReported() {
		start(Object.class);
		assertThat(warnings()).singleElement().asString().contains("'prices' is not shared", "no cache manager");
	}

	@Test
	void aRegionOfHibernateIsReportedAlthoughAManagerWouldCreateACacheOfItsName() {
		start(Persistence.class);
		assertThat(warnings()).singleElement().asString().contains("'prices' is not shared", "region of Hibernate");
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(GossipCacheAutoConfiguration.class)
	static class Sharing {

	}

	static class Delegating {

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

	static class TwoLevels {

		@Bean
		CacheManager second() {
			return new ConcurrentMapCacheManager("prices");
		}

		@Bean
		@Primary
		CacheManager first() {
			return new CaffeineCacheManager();
		}

		@Bean
		CacheManager other() {
			return new ConcurrentMapCacheManager();
		}

	}

	static final class FinalManager extends CaffeineCacheManager {

	}

	static final class FinalWrapper implements CacheManager {

		private final CacheManager delegate = new ConcurrentMapCacheManager();

		@Override
		public Cache getCache(String name) {
			return this.delegate.getCache(name);
		}

		@Override
		public Collection<String> getCacheNames() {
			return this.delegate.getCacheNames();
		}

	}

	static final class FinalSingle implements CacheManager {

		private final Cache cache = new ConcurrentMapCache("prices");

		@Override
		public Cache getCache(String name) {
			return this.cache;
		}

		@Override
		public Collection<String> getCacheNames() {
			return List.of("prices");
		}

	}

	@EnableCaching
	@Import(SharedCachesTests.Prices.class)
	static class Configurer implements CachingConfigurer {

		@Override
		public CacheManager cacheManager() {
			return new CaffeineCacheManager();
		}

	}

	static class Persistence {

		@Bean
		CacheManager manager() {
			return new CaffeineCacheManager();
		}

		@Bean
		EntityManagerFactory entityManagerFactory() {
			return new HibernatePersistenceConfiguration("shop").managedClass(Price.class)
				.jdbcUrl("jdbc:h2:mem:")
				.property("hibernate.cache.region.factory_class", new Regions())
				.createEntityManagerFactory();
		}

	}

	@Entity
	@org.hibernate.annotations.Cache(region = "prices", usage = CacheConcurrencyStrategy.READ_ONLY)
	static class Price {

		@Id
		long id;

	}

	/** Creates regions that store nothing. */
	@SuppressWarnings("serial")
	static class Regions extends RegionFactoryTemplate {

		private static DomainDataStorageAccess storage() {
			return (DomainDataStorageAccess) Proxy.newProxyInstance(Regions.class.getClassLoader(),
					new Class<?>[] { DomainDataStorageAccess.class }, (proxy, method, arguments) -> null);
		}

		@Override
		protected DomainDataStorageAccess createDomainDataStorageAccess(DomainDataRegionConfig config,
				DomainDataRegionBuildingContext context) {
			return storage();
		}

		@Override
		protected StorageAccess createQueryResultsRegionStorageAccess(String name, SessionFactoryImplementor factory) {
			return storage();
		}

		@Override
		protected StorageAccess createTimestampsRegionStorageAccess(String name, SessionFactoryImplementor factory) {
			return storage();
		}

		@Override
		protected void prepareForUse(SessionFactoryOptions options, Map<String, Object> settings) {
		}

		@Override
		protected void releaseFromUse() {
		}

	}

}
