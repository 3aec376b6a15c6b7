package io.gossip.boot.cache;

import java.lang.annotation.Annotation;
import java.util.List;
import java.util.stream.Stream;

import javax.cache.annotation.CacheDefaults;
import javax.cache.annotation.CacheInvocationContext;
import javax.cache.annotation.CacheMethodDetails;
import javax.cache.annotation.CacheRemove;
import javax.cache.annotation.CacheResolverFactory;
import javax.cache.annotation.CacheResult;

import io.gossip.boot.autoconfigure.SimulatedApplications;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.config.InvalidSettingException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.NamedCacheResolver;
import org.springframework.cache.support.CompositeCacheManager;
import org.springframework.cache.support.NoOpCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Primary;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** A start is refused if an annotation changes a local cache that is not listed. */
class ForgottenCacheTests {

	private static final String PRICES = "--gossip.cache.names=prices";

	@AutoClose
	private final SimulatedApplications applications = new SimulatedApplications();

	private ConfigurableApplicationContext start(Class<?> manager, Class<?> annotated, String arguments) {
		return this.applications.start(
				TestNode.application(manager).sources(annotated, CacheManagersTests.Sharing.class),
				arguments.split(" "));
	}

	static Stream<Arguments> forgotten() {
		return Stream.of(Arguments.of(Caffeine.class, Evicting.class, PRICES),
				Arguments.of(Caffeine.class, Putting.class, PRICES), Arguments.of(Maps.class, Evicting.class, PRICES),
				Arguments.of(TransactionAware.class, Evicting.class, PRICES),
				Arguments.of(WithoutBean.class, Evicting.class, PRICES),
				Arguments.of(Caffeine.class, NamingTheDefault.class, PRICES),
				Arguments.of(Caffeine.class, Removing.class, PRICES),
				Arguments.of(Caffeine.class, Evicting.class, "--gossip.cache.cross-service=prices"),
				Arguments.of(Caffeine.class, Evicting.class, PRICES + " --spring.main.lazy-initialization=true"),
				Arguments.of(Caffeine.class, Evicting.class, PRICES + " --gossip.cache.unshared=carts"));
	}

	@ParameterizedTest
	@MethodSource("forgotten")
	void anUnlistedLocalCacheThatIsChangedFailsTheStart(Class<?> manager, Class<?> annotated, String arguments) {
		assertThatExceptionOfType(InvalidSettingException.class).isThrownBy(() -> start(manager, annotated, arguments))
			.withMessageContainingAll("cache.names", "'stock' (" + annotated.getName() + ".sell)",
					"gossip.cache.unshared");
	}

	@Test
	void oneRefusalNamesAllForgottenCaches() {
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> start(Caffeine.class, EvictingThree.class, PRICES))
			.withMessageContainingAll("'carts' (", "'stock' (")
			.withMessageNotContaining("'prices' (");
	}

	static Stream<Arguments> healthy() {
		return Stream.of(Arguments.of(Caffeine.class, Evicting.class, PRICES + ",stock"),
				Arguments.of(Caffeine.class, Evicting.class, PRICES + " --gossip.cache.cross-service=stock"),
				Arguments.of(Caffeine.class, Evicting.class, "--gossip.cache.names="),
				Arguments.of(Caffeine.class, Evicting.class, PRICES + " --gossip.enabled=false"),
				Arguments.of(Caffeine.class, Evicting.class, PRICES + " --gossip.cache.managers=manager"),
				Arguments.of(Caffeine.class, OnlyReading.class, PRICES),
				Arguments.of(OnlyPricesAreLocal.class, Evicting.class, PRICES),
				Arguments.of(FixedNames.class, Evicting.class, PRICES),
				Arguments.of(OwnDefaultResolver.class, Evicting.class, PRICES),
				Arguments.of(Caffeine.class, NamingAResolver.class, PRICES),
				Arguments.of(Caffeine.class, RemovingWithAResolver.class, PRICES),
				Arguments.of(Caffeine.class, RemovingWithAResolverOfTheClass.class, PRICES));
	}

	@ParameterizedTest
	@MethodSource("healthy")
	void aSetUpWithoutAForgottenCacheStarts(Class<?> manager, Class<?> annotated, String arguments) {
		assertThat(start(manager, annotated, arguments).isRunning()).isTrue();
	}

	@Test
	void aCacheOfASecondManagerNeedsNoListingAndItsManagerIsNotCreated() {
		ConfigurableApplicationContext context = start(Caffeine.class, NamingASecond.class, PRICES);
		assertThat(context.getBeanFactory().containsSingleton("second")).isFalse();
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void aCacheThatIsLocalOnPurposeIsNeitherSharedNorAdvisedOn(CapturedOutput output) {
		ConfigurableApplicationContext context = start(Caffeine.class, Evicting.class,
				PRICES + " --gossip.cache.unshared=stock --logging.level.io.gossip.cache=info");
		assertThat(output.getOut().lines()).anyMatch((line) -> line.endsWith("Shared caches: prices"));
		CachesDescriptor caches = context.getBean(SharedCaches.class).describe(TestNode.cluster(context).view());
		assertThat(caches.shared()).extracting(CachesDescriptor.Shared::name).containsExactly("prices");
		assertThat(caches.unshared()).isEmpty();
	}

	@EnableCaching
	static class Caffeine {

		@Bean
		@Primary
		CacheManager manager() {
			return new CaffeineCacheManager();
		}

	}

	@EnableCaching
	static class Maps {

		@Bean
		CacheManager manager() {
			return new ConcurrentMapCacheManager();
		}

	}

	@EnableCaching
	static class TransactionAware {

		@Bean
		CacheManager manager() {
			return new TransactionAwareCacheManagerProxy(new CaffeineCacheManager());
		}

	}

	@EnableCaching
	static class WithoutBean implements CachingConfigurer {

		@Override
		public CacheManager cacheManager() {
			return new CaffeineCacheManager();
		}

	}

	/** All other caches come from another provider, as they would from Redis. */
	@EnableCaching
	static class OnlyPricesAreLocal {

		@Bean
		CacheManager manager() {
			return new CompositeCacheManager(new CaffeineCacheManager("prices"), new NoOpCacheManager());
		}

	}

	@EnableCaching
	static class FixedNames {

		@Bean
		CacheManager manager() {
			return new CaffeineCacheManager("prices");
		}

	}

	@Configuration
	@EnableCaching
	static class OwnDefaultResolver implements CachingConfigurer {

		@Bean
		CacheManager manager() {
			return new CaffeineCacheManager();
		}

		@Override
		public CacheResolver cacheResolver() {
			return new NamedCacheResolver(manager(), "prices");
		}

	}

	static class Evicting {

		@CacheEvict("stock")
		public void sell(String item) {
		}

	}

	static class EvictingThree {

		@CacheEvict({ "prices", "stock", "carts" })
		public void sell(String item) {
		}

	}

	static class Putting {

		@CachePut("stock")
		public int sell(String item) {
			return 0;
		}

	}

	static class OnlyReading {

		@Cacheable("stock")
		public int count(String item) {
			return 0;
		}

	}

	static class NamingTheDefault {

		@CacheEvict(cacheNames = "stock", cacheManager = "manager")
		public void sell(String item) {
		}

	}

	static class NamingASecond {

		@Bean
		@Lazy
		static CacheManager second() {
			return new CaffeineCacheManager();
		}

		@CacheEvict(cacheNames = "stock", cacheManager = "second")
		public void sell(String item) {
		}

	}

	static class NamingAResolver {

		@Bean
		static CacheResolver own() {
			return (context) -> List.of();
		}

		@CacheEvict(cacheNames = "stock", cacheResolver = "own")
		public void sell(String item) {
		}

	}

	static class Removing {

		@CacheRemove(cacheName = "stock")
		public void sell(String item) {
		}

	}

	static class RemovingWithAResolver {

		@CacheRemove(cacheName = "stock", cacheResolverFactory = OwnResolvers.class)
		public void sell(String item) {
		}

	}

	@CacheDefaults(cacheName = "stock", cacheResolverFactory = OwnResolvers.class)
	static class RemovingWithAResolverOfTheClass {

		@CacheRemove
		public void sell(String item) {
		}

	}

	static class OwnResolvers implements CacheResolverFactory {

		@Override
		public javax.cache.annotation.CacheResolver getCacheResolver(CacheMethodDetails<? extends Annotation> method) {
			return new javax.cache.annotation.CacheResolver() {

				@Override
				public <K, V> javax.cache.Cache<K, V> resolveCache(CacheInvocationContext<? extends Annotation> call) {
					throw new UnsupportedOperationException();
				}

			};
		}

		@Override
		public javax.cache.annotation.CacheResolver getExceptionCacheResolver(CacheMethodDetails<CacheResult> method) {
			return getCacheResolver(method);
		}

	}

}
