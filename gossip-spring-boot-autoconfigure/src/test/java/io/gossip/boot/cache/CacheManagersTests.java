package io.gossip.boot.cache;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

import javax.cache.annotation.CacheDefaults;
import javax.cache.annotation.CacheValue;
import javax.cache.configuration.MutableConfiguration;

import io.gossip.boot.autoconfigure.SimulatedApplications;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.config.InvalidSettingException;
import io.gossip.testing.Sweep;
import jakarta.persistence.Entity;
import jakarta.persistence.EntityManagerFactory;
import jakarta.persistence.Id;
import org.assertj.core.api.InstanceOfAssertFactories;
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
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.predicate.RuntimeHintsPredicates;
import org.springframework.beans.factory.ObjectFactory;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.aot.BeanInstanceSupplier;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.AnnotationCacheOperationSource;
import org.springframework.cache.annotation.CacheConfig;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.Caching;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.cache.interceptor.SimpleCacheResolver;
import org.springframework.cache.jcache.JCacheCache;
import org.springframework.cache.support.CompositeCacheManager;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.context.annotation.Primary;
import org.springframework.context.annotation.Scope;
import org.springframework.context.annotation.ScopedProxyMode;
import org.springframework.context.support.SimpleThreadScope;
import org.springframework.core.NestedExceptionUtils;
import org.springframework.samples.Clinic;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Which cache managers are shared, and which set-ups are refused. */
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
	void theApplicationCanNameTheManager() {
		start(TwoLevels.class, "--gossip.cache.managers=second");
		assertThat(isShared("second")).isTrue();
		assertThat(isShared("first")).isFalse();
		assertThat(warnings()).isEmpty();
	}

	@Test
	void namingAManagerThatTheAnnotationsDoNotUseIsReported() {
		start(AnnotatedTwoLevels.class, "--gossip.cache.managers=second");
		this.two.getBean(Prices.class).get("milk", 1);
		assertThat(warnings()).singleElement().asString().contains("'prices' is not shared");
	}

	@Test
	void aSynchronizedLoadCallsItsOwnLoaderAndNotThatOfTheCache() {
		start(TwoLevels.class);
		this.one.getBean(CaffeineCacheManager.class).setCacheLoader((key) -> -1);
		assertThat(cache(this.one, "first").get("tea", () -> 7)).isEqualTo(7);
	}

	@ParameterizedTest
	@ValueSource(classes = { WriteThrough.class, WriteThroughBehindAProxy.class })
	void aWriteThroughJCacheIsRefused(Class<?> source) {
		assertThatExceptionOfType(InvalidSettingException.class).isThrownBy(() -> start(source))
			.withMessageContaining("write-through");
	}

	@Test
	void aNativeImageCanFindOutThatJCacheIsPresent() {
		RuntimeHints hints = new RuntimeHints();
		new GossipCacheAutoConfiguration.CacheHints().registerHints(hints, getClass().getClassLoader());
		assertThat(RuntimeHintsPredicates.reflection().onType(javax.cache.Cache.class)).accepts(hints);
	}

	@Test
	void theManagerOfACachingConfigurerIsSharedAlthoughItIsNoBean() {
		start(Configurer.class);
		Prices prices = this.two.getBean(Prices.class);
		assertThat(prices.get("milk", 1)).isOne();
		this.one.getBean(Prices.class).replace("milk", 2);
		this.applications.run(1);
		assertThat(prices.get("milk", 2)).isEqualTo(2);
		assertThat(warnings()).isEmpty();
	}

	private boolean isPutSent(Consumer<Prices> put) {
		Prices prices = this.two.getBean(Prices.class);
		prices.get("milk", 1);
		put.accept(this.one.getBean(Prices.class));
		this.applications.run(1);
		return prices.get("milk", 2) == 2;
	}

	@Test
	void onlyThePrimaryManagerIsSharedAndNoOtherIsCreated() {
		start(TwoLevels.class);
		assertThat(this.one.getBeanFactory().containsSingleton("other")).isFalse();
		assertThat(this.one.getBean("other", CacheManager.class).getCacheNames()).isEmpty();
		assertThat(isShared("first")).isTrue();
		assertThat(isShared("second")).isFalse();
		assertThat(warnings()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "plain", "plain,composite,transactional" })
	void managersThatDelegateSendNothingBack(String managers) {
		start(Delegating.class, "--gossip.cache.managers=" + managers);
		assertThat(isShared("composite")).isTrue();
		assertThat(isPutSent((prices) -> prices.replace("milk", 2))).isTrue();
		this.applications.run(5);
		assertThat(cache(this.one, "composite").get("milk")).isNotNull();
	}

	@ParameterizedTest
	@ValueSource(classes = { AnnotatedTwoLevels.class, TransactionAware.class })
	void aPutWhoseTransactionIsRolledBackLeavesNeitherValueOnAnyInstance(Class<?> source) {
		start(source);
		Prices writer = this.one.getBean(Prices.class);
		writer.get("milk", 1);
		assertThat(isPutSent((prices) -> rollBack(() -> prices.replace("milk", 7)))).isTrue();
		assertThat(writer.get("milk", 2)).isEqualTo(2);
	}

	@ParameterizedTest
	@Sweep(sample = { "key", "all first" }, rest = { "all", "key first" })
	void anEvictionThroughATransactionAwareWrapperIsSentAfterARollback(String kind) {
		start(Layered.class, "--gossip.cache.managers=local");
		Prices reader = this.two.getBean(Prices.class);
		reader.get("milk", 1);
		rollBack(() -> this.one.getBean(Prices.class).evict(kind));
		this.applications.run(1);
		assertThat(reader.get("milk", 2)).isEqualTo(2);
	}

	@Test
	void aTransactionAwareManagerStoresOnlyAfterACommit() {
		start(TransactionAware.class);
		Prices prices = this.one.getBean(Prices.class);
		assertThat(isPutSent((same) -> rollBack(() -> prices.get("milk", 7)))).isFalse();
		assertThat(prices.get("milk", 1)).isOne();
		new TransactionTemplate(new SharedCachesTests.NoTransactions()).execute((status) -> prices.replace("milk", 7));
		assertThat(prices.get("milk", 1)).isEqualTo(7);
	}

	private static void rollBack(Runnable work) {
		new TransactionTemplate(new SharedCachesTests.NoTransactions()).executeWithoutResult((status) -> {
			work.run();
			status.setRollbackOnly();
		});
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|',
			value = { "prices,users,orders,carts | carts, orders, prices, users",
					"prices | prices. Changed by annotations, but not shared: carts, orders, users."
							+ " Add those that are local to gossip.cache.names" })
	@ExtendWith(OutputCaptureExtension.class)
	void oneLineNamesTheSharedCachesAndThoseThatAreChangedButNotShared(String names, String text,
			CapturedOutput output) {
		this.two = this.applications.start(TestNode.application(ManyCaches.class).sources(Sharing.class),
				"--gossip.cache.names=" + names, "--gossip.cache.managers=manager",
				"--logging.level.io.gossip.cache=info", "--spring.main.lazy-initialization=true");
		assertThat(output.getOut().lines()).filteredOn((line) -> line.contains("Shared caches"))
			.singleElement()
			.asString()
			.contains("INFO")
			.endsWith("Shared caches: " + text);
		assertThat(this.two.getBean(SharedCaches.class).describe(TestNode.cluster(this.two).view()).unshared())
			.isEqualTo(Stream.of("carts", "orders", "users").filter((name) -> !names.contains(name)).toList());
		assertThat(warnings()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "Users", "\"prices,users\"", "'users'", "prices users", "prices;users" })
	void aListedNameThatMisspellsAChangedCacheFailsTheStart(String names) {
		assertThatExceptionOfType(Exception.class)
			.isThrownBy(() -> TestNode.application(ManyCaches.class)
				.sources(Sharing.class)
				.web(WebApplicationType.NONE)
				.run("--gossip.cache.names=" + names, "--gossip.enabled=false")
				.close())
			.withStackTraceContaining("is changed but not shared");
	}

	@Test
	void anUnusedNameIsNoMistakeIfTheSimilarCacheIsSharedToo() {
		this.two = this.applications.start(TestNode.application(ManyCaches.class).sources(Sharing.class),
				"--gossip.cache.names=users,Users,Countries", "--gossip.cache.unshared=carts,orders,prices");
		assertThat(this.two.getBean(SharedCaches.class).channels()).hasSize(3);
	}

	@Test
	void aPutThroughTwoLevelsEvictsOnlyTheFirstLevelOfTheOthers() {
		start(Layered.class, "--gossip.cache.managers=local");
		assertThat(isPutSent((prices) -> prices.replace("milk", 2))).isTrue();
		assertThat(this.two.getBean(Layered.class).evictions).isZero();
		assertThat(warnings()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aRefreshedManagerStaysSharedEvenForThoseWhoHoldItsCache(boolean isInterface) {
		start(isInterface ? RefreshedInterface.class : Refreshed.class);
		Cache held = cache(this.two, "cacheManager");
		for (int i = 0; i < 3; i++) {
			this.one.getBean(org.springframework.cloud.context.scope.refresh.RefreshScope.class).refreshAll();
			this.two.getBean(org.springframework.cloud.context.scope.refresh.RefreshScope.class).refreshAll();
			assertThat(isPutSent((prices) -> prices.replace("milk", 2))).isTrue();
			assertThat(held.get("milk", Integer.class)).isEqualTo(2);
			assertThat(isShared("cacheManager")).isTrue();
		}
	}

	@Test
	void aManagerWithACachePerTenantKeepsThemApartAndInvalidatesEach() {
		start(Tenants.class);
		Cache first = Tenants.cacheOf("first", this.two);
		Cache second = Tenants.cacheOf("second", this.two);
		first.put("tea", 1);
		assertThat(second.get("tea")).isNull();
		second.put("tea", 2);
		assertThat(first.get("tea", Integer.class)).isOne();
		Tenants.cacheOf("first", this.one).evict("tea");
		this.applications.run(1);
		assertThat(first.get("tea")).isNull();
	}

	@Test
	void managersInAScopeForEachTenantKeepTheirValuesApartAndAreInvalidated() {
		start(ScopedTenants.class);
		TenantScope scope = this.two.getBean(TenantScope.class);
		Prices prices = this.two.getBean(Prices.class);
		scope.tenant = "a";
		Cache held = cache(this.two, "cacheManager");
		assertThat(prices.get("tea", 1)).isOne();
		scope.tenant = "b";
		assertThat(prices.get("tea", 2)).isEqualTo(2);
		assertThat(held.get("tea", Integer.class)).isOne();
		scope.tenant = "a";
		assertThat(prices.get("tea", 3)).as("the value of the first load").isOne();
		this.one.getBean(Prices.class).replace("tea", 4);
		this.applications.run(1);
		assertThat(prices.get("tea", 4)).isEqualTo(4);
		scope.tenant = "b";
		assertThat(prices.get("tea", 5)).isEqualTo(5);
	}

	@Test
	void aPutThroughTwoLevelsOutdatesALoadAlthoughItsThreadOnceMissedTheKey() {
		start(Layered.class, "--gossip.cache.managers=local");
		Cache local = cache(this.one, "local");
		Cache loading = new InvocationCache((SharedCache) local, new CacheableOperation.Builder().build(),
				(action) -> false);
		local.get("milk");
		loading.get("milk");
		this.one.getBean(Prices.class).replace("milk", 2);
		loading.put("milk", 1);
		assertThat(this.one.getBean(Prices.class).get("milk", 2)).isEqualTo(2);
	}

	@Test
	void theBeanOfACachingConfigurerIsAlsoChosenAheadOfTime() {
		DefaultListableBeanFactory beans = new DefaultListableBeanFactory();
		RootBeanDefinition generated = new RootBeanDefinition(CacheManager.class);
		generated.setInstanceSupplier(BeanInstanceSupplier.forFactoryMethod(ConfiguredBean.class, "cacheManager"));
		beans.registerBeanDefinition("cacheManager", generated);
		beans.registerBeanDefinition("other", new RootBeanDefinition(CaffeineCacheManager.class));
		assertThat(new CacheDecorator(beans, List.of(), () -> null).chosen()).containsExactly("cacheManager");
	}

	@ParameterizedTest
	@ValueSource(classes = { Object.class, Annotated.class })
	void aChildContextCannotShareTheManagerOfItsParent(Class<?> child) {
		ConfigurableApplicationContext parent = this.applications.start(FinalBehindInterface.class);
		assertThatException()
			.isThrownBy(() -> TestNode.application(child)
				.sources(Sharing.class)
				.parent(parent)
				.web(WebApplicationType.NONE)
				.run(NAMES))
			.withMessageContaining("only in the parent or child context that has the manager");
	}

	@Test
	void theBeanOfACachingConfigurerIsChosenAmongSeveral() {
		start(ConfiguredBean.class);
		assertThat(isShared("cacheManager")).isTrue();
		assertThat(isPutSent((prices) -> prices.replace("milk", 2))).isTrue();
	}

	@Test
	void aFinalManagerIsSharedThroughItsInterface() {
		start(FinalBehindInterface.class);
		assertThat(isShared("manager")).isTrue();
	}

	@Test
	void aPutThatNamesItsResolverIsSent() {
		start(Resolving.class);
		assertThat(isPutSent((prices) -> this.one.getBean(Resolving.class).replace("milk"))).isTrue();
		assertThat(TestNode.status(this.one).warnings()).isEmpty();
		this.one.getBean(Resolving.class).evictElsewhere("milk");
		assertThat(TestNode.status(this.one).warnings()).singleElement().asString().contains("from another manager");
	}

	@Test
	void aChildContextSharesItsOwnCachesThroughTheNodeOfItsParent() {
		ConfigurableApplicationContext parent = this.applications.start(Object.class);
		this.two = this.applications.start(TestNode.application(FinalBehindInterface.class).sources(Sharing.class),
				NAMES);
		try (ConfigurableApplicationContext child = TestNode.application(FinalBehindInterface.class)
			.sources(Sharing.class)
			.parent(parent)
			.web(WebApplicationType.NONE)
			.run(NAMES)) {
			this.one = child;
			this.applications.run(1);
			assertThat(isShared("manager")).isTrue();
		}
	}

	static Stream<Arguments> refusedSetUps() {
		return Stream.of(Arguments.of(Object.class, "", "there is no CacheManager bean"),
				Arguments.of(TwoLevels.class, "frist", "frist: it must be one of the beans [second, first, other]"),
				Arguments.of(Ambiguous.class, "", "any of [a, b] could be meant"),
				Arguments.of(Ambiguous.class, "a", "has no local cache of that name"),
				Arguments.of(FinalManager.class, "", "Declare the bean with the type CacheManager"),
				Arguments.of(Persistence.class, "", "region of Hibernate"),
				Arguments.of(JCachePut.class, "", "JCache's @CachePut on"),
				Arguments.of(BelowSpring.class, "", "JCache's @CachePut on org.springframework.samples"),
				Arguments.of(JCacheWithoutBean.class, "", "JCache's @CacheRemove on"),
				Arguments.of(OtherManager.class, "", "takes the cache 'prices' from the manager 'second'"),
				Arguments.of(ConfiguredSecond.class, "", "the annotations use [second]"),
				Arguments.of(OwnInterceptor.class, "", "Use @CacheEvict"));
	}

	@ParameterizedTest
	@MethodSource("refusedSetUps")
	void aSetUpThatCannotWorkFailsTheStartAndSaysWhatToDo(Class<?> source, String managers, String message) {
		assertThatException()
			.isThrownBy(() -> TestNode.application(source)
				.sources(Sharing.class)
				.web(WebApplicationType.NONE)
				.run(NAMES, "--gossip.cache.managers=" + managers, "--gossip.enabled=false",
						"--spring.main.lazy-initialization=true"))
			.extracting(NestedExceptionUtils::getMostSpecificCause, InstanceOfAssertFactories.THROWABLE)
			.isInstanceOf(InvalidSettingException.class)
			.hasMessageContaining(message);
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(GossipCacheAutoConfiguration.class)
	static class Sharing {

	}

	@EnableCaching
	@Import(Prices.class)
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

	@EnableCaching
	@Import(Prices.class)
	static class TransactionAware {

		@Bean
		CacheManager manager() {
			return new TransactionAwareCacheManagerProxy(new CaffeineCacheManager());
		}

	}

	@EnableCaching
	@Import({ Prices.class, FinalBehindInterface.class, BehindJdkProxy.class })
	@CacheConfig(cacheNames = "orders")
	static class ManyCaches {

		@CachePut
		public int order(String user) {
			return 1;
		}

		@javax.cache.annotation.CacheRemove(cacheName = "carts")
		public void empty(String cart) {
		}

		@Cacheable("countries")
		public int neverChanges(String country) {
			return 1;
		}

	}

	@Lazy(false)
	static class BehindJdkProxy implements Runnable {

		@Override
		@CacheEvict("users")
		public void run() {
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
		@Lazy
		CacheManager other() {
			return new ConcurrentMapCacheManager();
		}

	}

	@EnableCaching
	@Import(Prices.class)
	static class AnnotatedTwoLevels extends TwoLevels {

	}

	static final class FinalManager extends CaffeineCacheManager {

	}

	@EnableCaching
	@Import(Prices.class)
	static class Configurer implements CachingConfigurer {

		@Override
		public CacheManager cacheManager() {
			return new CaffeineCacheManager();
		}

	}

	static class WriteThrough {

		@Bean
		@SuppressWarnings("unchecked")
		CacheManager jCache() {
			Map<String, Object> answers = Map.of("getName", "prices", "getConfiguration",
					new MutableConfiguration<>().setWriteThrough(true));
			Object actual = Proxy.newProxyInstance(getClass().getClassLoader(),
					new Class<?>[] { javax.cache.Cache.class },
					(proxy, method, arguments) -> answers.get(method.getName()));
			SimpleCacheManager manager = new SimpleCacheManager();
			manager.setCaches(List.of(new JCacheCache((javax.cache.Cache<Object, Object>) actual)));
			return manager;
		}

	}

	@Configuration
	@EnableCaching
	static class WriteThroughBehindAProxy extends WriteThrough implements CachingConfigurer {

		@Override
		public CacheManager cacheManager() {
			return new TransactionAwareCacheManagerProxy(jCache());
		}

	}

	static class Prices {

		@Cacheable(cacheNames = "prices", key = "#p0")
		public int get(String item, int stored) {
			return stored;
		}

		@Caching(evict = { @CacheEvict(cacheNames = "prices", condition = "#p0 == 'key'", key = "'milk'"),
				@CacheEvict(cacheNames = "prices", condition = "#p0 == 'all'", allEntries = true),
				@CacheEvict(cacheNames = "prices", condition = "#p0 == 'key first'", key = "'milk'",
						beforeInvocation = true),
				@CacheEvict(cacheNames = "prices", condition = "#p0 == 'all first'", allEntries = true,
						beforeInvocation = true) })
		public void evict(String kind) {
		}

		@CachePut(cacheNames = "prices", key = "#p0")
		public int replace(String item, int price) {
			return price;
		}

	}

	/** Has a second level that counts evictions, and stores nothing. */
	@EnableCaching
	@Import(Prices.class)
	static class Layered {

		private int evictions;

		@Bean
		CacheManager local() {
			return new CaffeineCacheManager();
		}

		@Bean
		@Primary
		CacheManager layered(@Qualifier("local") CacheManager local) {
			SimpleCacheManager manager = new SimpleCacheManager();
			manager.setCaches(List.of(new TransactionAwareCacheDecorator(local.getCache("prices")) {

				@Override
				public void evict(Object key) {
					Layered.this.evictions++;
					super.evict(key);
				}

			}));
			return manager;
		}

	}

	@EnableCaching
	@Import(Prices.class)
	@ImportAutoConfiguration(RefreshAutoConfiguration.class)
	static class Refreshed {

		@Bean
		@RefreshScope
		CaffeineCacheManager cacheManager() {
			return new CaffeineCacheManager();
		}

	}

	@EnableCaching
	@Import(Prices.class)
	@ImportAutoConfiguration(RefreshAutoConfiguration.class)
	static class RefreshedInterface {

		@Bean
		@RefreshScope
		CacheManager cacheManager() {
			return new CaffeineCacheManager();
		}

	}

	@Configuration
	@EnableCaching
	@Import(Prices.class)
	static class ConfiguredBean extends TwoLevels implements CachingConfigurer {

		@Bean
		@Override
		public CacheManager cacheManager() {
			return new CaffeineCacheManager();
		}

	}

	@Configuration
	@EnableCaching
	static class ConfiguredSecond extends TwoLevels implements CachingConfigurer {

		@Override
		public CacheManager cacheManager() {
			return second();
		}

	}

	static class FinalBehindInterface {

		@Bean
		CacheManager manager() {
			return new FinalManager();
		}

	}

	static class Ambiguous {

		@Bean
		CacheManager a() {
			return new ConcurrentMapCacheManager("users");
		}

		@Bean
		CacheManager b() {
			return new CaffeineCacheManager();
		}

	}

	@CacheDefaults(cacheName = "prices")
	static class JCachePut extends FinalBehindInterface {

		@javax.cache.annotation.CachePut
		public void replace(String item, @CacheValue int price) {
		}

	}

	@Import(Clinic.class)
	static class BelowSpring extends FinalBehindInterface {

	}

	static class JCacheWithoutBean extends Configurer {

		@javax.cache.annotation.CacheRemove(cacheName = "prices")
		public void change(String item) {
		}

	}

	@EnableCaching
	static class Annotated {

	}

	static class Tenants {

		private String tenant = "none";

		static Cache cacheOf(String tenant, ConfigurableApplicationContext context) {
			context.getBean(Tenants.class).tenant = tenant;
			return cache(context, "manager");
		}

		@Bean
		CacheManager manager() {
			return new CaffeineCacheManager() {

				@Override
				public Cache getCache(String name) {
					return super.getCache(Tenants.this.tenant + ":" + name);
				}

			};
		}

	}

	@EnableCaching
	@Import({ Prices.class, TenantScope.class })
	static class ScopedTenants {

		@Bean
		@Scope(scopeName = "tenant", proxyMode = ScopedProxyMode.TARGET_CLASS)
		CaffeineCacheManager cacheManager() {
			return new CaffeineCacheManager();
		}

	}

	static class TenantScope extends SimpleThreadScope implements BeanFactoryPostProcessor {

		private String tenant = "none";

		@Override
		public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
			beans.registerScope("tenant", this);
		}

		@Override
		public Object get(String name, ObjectFactory<?> factory) {
			return super.get(this.tenant + ":" + name, factory);
		}

	}

	@EnableCaching
	static class OtherManager extends TwoLevels {

		@CacheEvict(cacheNames = "prices", cacheManager = "second")
		public void change(String item) {
		}

	}

	@Import(Prices.class)
	static class OwnInterceptor extends FinalBehindInterface {

		@Bean
		@SuppressWarnings("serial")
		CacheInterceptor interceptor() {
			CacheInterceptor interceptor = new CacheInterceptor() {
			};
			interceptor.setCacheOperationSource(new AnnotationCacheOperationSource());
			return interceptor;
		}

	}

	@EnableCaching
	@Import({ Prices.class, Resolvers.class })
	static class Resolving {

		@CachePut(cacheNames = "prices", cacheResolver = "own")
		public int replace(String item) {
			return 2;
		}

		@CacheEvict(cacheNames = "prices", cacheResolver = "elsewhere")
		public void evictElsewhere(String item) {
		}

	}

	static class Resolvers extends FinalBehindInterface {

		@Bean
		CacheResolver own(CacheManager manager) {
			return (context) -> List.of(manager.getCache("prices"));
		}

		@Bean
		CacheResolver elsewhere() {
			return new SimpleCacheResolver(new CaffeineCacheManager());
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
