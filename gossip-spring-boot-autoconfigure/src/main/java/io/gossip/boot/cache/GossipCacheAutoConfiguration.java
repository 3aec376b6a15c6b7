package io.gossip.boot.cache;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.autoconfigure.GossipProperties;
import io.gossip.boot.autoconfigure.PropertyCheck;
import io.gossip.config.InvalidSettingException;
import io.gossip.node.GossipNode;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.jspecify.annotations.Nullable;

import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.aot.hint.TypeReference;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.cache.support.AbstractCacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.ClassUtils;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for cache invalidation across
 * instances. An eviction from a cache listed in {@code gossip.cache.names} is applied on
 * all instances of the service.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnClass(GossipNode.class)
@Conditional(GossipCacheAutoConfiguration.OnListedCaches.class)
@ConditionalOnSingleCandidate(GossipNode.class)
@ConditionalOnBean(GossipProperties.class)
@ImportRuntimeHints(GossipCacheAutoConfiguration.CacheHints.class)
public final class GossipCacheAutoConfiguration {

	/** The superclass of {@link SharedCache}, which is in an optional library. */
	private static final String DECORATOR = "org.springframework.cache.transaction.TransactionAwareCacheDecorator";

	/** Each cache takes 13 bytes of the node's metadata, or 26 across services. */
	private static final int CACHES_MAX = 128;

	GossipCacheAutoConfiguration() {
	}

	@Bean
	@ConditionalOnMissingBean
	SharedCaches gossipSharedCaches(GossipNode node, GossipProperties properties, ConfigurableListableBeanFactory beans,
			Environment environment) {
		new PropertyCheck(environment).check("cache", GossipProperties.Cache.class);
		GossipProperties.Cache cache = properties.cache();
		if (!ClassUtils.isPresent(DECORATOR, getClass().getClassLoader()) || !AfterCommit.TRANSACTIONS) {
			throw new InvalidSettingException("cache.names", cache.names(),
					"needs spring-context-support and spring-tx. Add spring-boot-starter-cache");
		}
		List<String> names = Stream.concat(cache.names().stream(), cache.crossService().stream()).distinct().toList();
		if (names.size() > CACHES_MAX || names.stream().anyMatch(String::isBlank)) {
			throw new InvalidSettingException("cache.names", names, "must contain at most " + CACHES_MAX
					+ " names together with gossip.cache.cross-service, and no empty one");
		}
		for (String manager : cache.managers()) {
			if (!beans.containsBeanDefinition(manager)) {
				throw new InvalidSettingException("cache.managers", manager, "must be one of the CacheManager beans "
						+ Arrays.toString(beans.getBeanNamesForType(CacheManager.class, true, false)));
			}
		}
		return new SharedCaches(node, cache, beans);
	}

	@Bean
	@ConditionalOnMissingBean(name = "gossipCacheManagerPostProcessor")
	static BeanPostProcessor gossipCacheManagerPostProcessor(ObjectProvider<SharedCaches> caches) {
		return new BeanPostProcessor() {

			@Override
			public Object postProcessAfterInitialization(Object bean, String beanName) {
				return (bean instanceof CacheManager manager) ? caches.getObject().share(beanName, manager) : bean;
			}

		};
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(MeterBinder.class)
	static class CacheMetricsConfiguration {

		@Bean
		@ConditionalOnMissingBean(name = "gossipCacheMetrics")
		MeterBinder gossipCacheMetrics(SharedCaches caches) {
			return (registry) -> {
				for (CacheChannel channel : caches.channels()) {
					for (ClearCause cause : ClearCause.values()) {
						FunctionCounter.builder("gossip.cache.clears", channel, (each) -> each.clears(cause))
							.description("How often a shared cache was cleared on this instance")
							.tags("cache", channel.name(), "cause", cause.tag())
							.register(registry);
					}
				}
			};
		}

	}

	/** Matches if the application lists caches. */
	static class OnListedCaches extends SpringBootCondition {

		@Override
		public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
			Binder binder = Binder.get(context.getEnvironment());
			boolean isListed = Stream.of("gossip.cache.names", "gossip.cache.cross-service")
				.anyMatch((name) -> !binder.bind(name, Bindable.listOf(String.class)).orElse(List.of()).isEmpty());
			return new ConditionOutcome(isListed, ConditionMessage.forCondition("Shared caches")
				.because(isListed ? "caches are listed" : "gossip.cache.names is empty"));
		}

	}

	/** Lets a native image read keys, and reach the maps of Spring's cache managers. */
	static class CacheHints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
			Stream
				.of(SimpleKey.class.getName(), AbstractCacheManager.class.getName(),
						ConcurrentMapCacheManager.class.getName(),
						"org.springframework.cache.caffeine.CaffeineCacheManager")
				.forEach((type) -> hints.reflection()
					.registerType(TypeReference.of(type), MemberCategory.ACCESS_DECLARED_FIELDS));
		}

	}

}
