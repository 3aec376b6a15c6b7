package io.gossip.boot.cache;

import java.util.List;
import java.util.stream.Stream;

import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.autoconfigure.GossipProperties;
import io.gossip.boot.properties.PropertyCheck;
import io.gossip.micrometer.GossipMetrics;
import io.gossip.node.GossipNode;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.aot.hint.MemberCategory;
import org.springframework.aot.hint.RuntimeHints;
import org.springframework.aot.hint.RuntimeHintsRegistrar;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.autoconfigure.condition.SearchStrategy;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.cache.metrics.CacheMeterBinderProvider;
import org.springframework.boot.cache.metrics.CacheMetricsRegistrar;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.SimpleKey;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.ImportRuntimeHints;
import org.springframework.core.env.Environment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.util.function.SingletonSupplier;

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

	GossipCacheAutoConfiguration() {
	}

	@Bean
	@ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
	static CacheDecorator gossipCacheDecorator(ConfigurableListableBeanFactory beans, Environment environment,
			ObjectProvider<SharedCaches> caches) {
		return new CacheDecorator(beans, list(environment, "gossip.cache.managers"),
				SingletonSupplier.of(caches::getObject)::obtain);
	}

	private static List<String> list(Environment environment, String property) {
		return Binder.get(environment).bind(property, Bindable.listOf(String.class)).orElse(List.of());
	}

	@Bean
	@ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
	CacheSetupCheck gossipCacheSetupCheck(ConfigurableListableBeanFactory beans, CacheDecorator decorator,
			SharedCaches caches, GossipProperties properties) {
		return new CacheSetupCheck(beans, decorator, caches, properties.cache(), properties.enabled());
	}

	@Bean
	@ConditionalOnMissingBean(search = SearchStrategy.CURRENT)
	SharedCaches gossipSharedCaches(GossipNode node, GossipProperties properties,
			ConfigurableApplicationContext context) {
		new PropertyCheck(context.getEnvironment()).check("cache", GossipProperties.Cache.class);
		WarmUp warmUp = new WarmUp(context);
		context.addApplicationListener(warmUp);
		return new SharedCaches(node, properties.cache(), context::isClosed, warmUp::isThisThread);
	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass(MeterBinder.class)
	static class CacheMetricsConfiguration {

		@Bean
		@ConditionalOnMissingBean(name = "gossipCacheMetrics")
		MeterBinder gossipCacheMetrics(SharedCaches caches, GossipNode node) {
			return (registry) -> {
				for (CacheChannel channel : caches.channels()) {
					Tags tags = GossipMetrics.clusterTag(node).and("cache", channel.name());
					FunctionCounter.builder("gossip.cache.keys.sent", channel, CacheChannel::keysSent)
						.description("Keys of a shared cache whose eviction this instance has published")
						.tags(tags)
						.register(registry);
					FunctionCounter.builder("gossip.cache.keys.received", channel, CacheChannel::keysReceived)
						.description("Keys of a shared cache that other instances have told this one to evict")
						.tags(tags)
						.register(registry);
					for (ClearCause cause : ClearCause.values()) {
						FunctionCounter.builder("gossip.cache.clears", channel, (each) -> each.clears(cause))
							.description("How often a shared cache was cleared on this instance")
							.tags(tags.and("cause", cause.tag()))
							.register(registry);
					}
				}
			};
		}

	}

	@Configuration(proxyBeanMethods = false)
	@ConditionalOnClass({ MeterBinder.class, CacheMeterBinderProvider.class })
	static class TargetMetricsConfiguration {

		/** Lets Spring Boot measure the cache behind a shared one. */
		@Bean
		@ConditionalOnMissingBean(name = "gossipCacheMeterBinderProvider")
		CacheMeterBinderProvider<SharedCache> gossipCacheMeterBinderProvider(
				ObjectProvider<CacheMeterBinderProvider<?>> providers) {
			return (cache, tags) -> (registry) -> new CacheMetricsRegistrar(registry, providers.stream().toList())
				.bindCacheToRegistry(cache.target(), Tags.of(tags).stream().toArray(Tag[]::new));
		}

	}

	/** Matches if the application lists caches. */
	static class OnListedCaches extends SpringBootCondition {

		@Override
		public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
			boolean isListed = Stream.of("gossip.cache.names", "gossip.cache.cross-service")
				.anyMatch((name) -> !list(context.getEnvironment(), name).isEmpty());
			return new ConditionOutcome(isListed, ConditionMessage.forCondition("Shared caches")
				.because(isListed ? "caches are listed" : "gossip.cache.names is empty"));
		}

	}

	/** Lets a native image read keys, and create the proxy of a manager. */
	static class CacheHints implements RuntimeHintsRegistrar {

		@Override
		public void registerHints(RuntimeHints hints, @Nullable ClassLoader classLoader) {
			hints.reflection().registerType(SimpleKey.class, MemberCategory.ACCESS_DECLARED_FIELDS);
			hints.reflection().registerType(CacheManager.class, MemberCategory.INVOKE_PUBLIC_METHODS);
			hints.reflection().registerTypeIfPresent(classLoader, "javax.cache.Cache");
			hints.proxies().registerJdkProxy(AopProxyUtils.completeJdkProxyInterfaces(CacheManager.class));
		}

	}

}
