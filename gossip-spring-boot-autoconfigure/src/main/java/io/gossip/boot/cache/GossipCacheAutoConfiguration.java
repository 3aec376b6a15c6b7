package io.gossip.boot.cache;

import java.nio.charset.StandardCharsets;
import java.util.Set;

import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.autoconfigure.GossipProperties;
import io.gossip.config.InvalidSettingException;
import io.gossip.node.GossipNode;

import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionMessage;
import org.springframework.boot.autoconfigure.condition.ConditionalOnBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.boot.autoconfigure.condition.OnPropertyListCondition;
import org.springframework.cache.CacheManager;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Conditional;
import org.springframework.util.ClassUtils;

/**
 * {@link EnableAutoConfiguration Auto-configuration} for cache invalidation across
 * instances: what one instance evicts from a cache in {@code gossip.cache.names}, all
 * instances evict.
 */
@AutoConfiguration(after = GossipAutoConfiguration.class)
@ConditionalOnClass(GossipNode.class)
@Conditional(GossipCacheAutoConfiguration.OnCacheNames.class)
@ConditionalOnSingleCandidate(GossipNode.class)
@ConditionalOnBean(GossipProperties.class)
public final class GossipCacheAutoConfiguration {

	/** The superclass of {@link SharedCache}, which is in an optional library. */
	private static final String DECORATOR = "org.springframework.cache.transaction.TransactionAwareCacheDecorator";

	/**
	 * The maximum length of a cache name. Each message about evicted keys contains the
	 * name.
	 */
	private static final int NAME_BYTES_MAX = 100;

	GossipCacheAutoConfiguration() {
	}

	@Bean
	@ConditionalOnMissingBean
	SharedCaches gossipSharedCaches(GossipNode node, GossipProperties properties) {
		if (!ClassUtils.isPresent(DECORATOR, getClass().getClassLoader())) {
			throw new InvalidSettingException("cache.names", properties.cache().names(),
					"needs the library org.springframework:spring-context-support. Add spring-boot-starter-cache");
		}
		for (String name : properties.cache().names()) {
			if (name.isBlank() || name.getBytes(StandardCharsets.UTF_8).length > NAME_BYTES_MAX) {
				throw new InvalidSettingException("cache.names", "'" + name + "'",
						"must contain only names of 1 to " + NAME_BYTES_MAX + " bytes");
			}
		}
		return new SharedCaches(node, Set.copyOf(properties.cache().names()));
	}

	@Bean
	@ConditionalOnMissingBean(name = "gossipCacheManagerPostProcessor")
	static BeanPostProcessor gossipCacheManagerPostProcessor(ObjectProvider<SharedCaches> caches) {
		return new BeanPostProcessor() {

			@Override
			public Object postProcessAfterInitialization(Object bean, String beanName) {
				return (bean instanceof CacheManager manager) ? caches.getObject().share(manager) : bean;
			}

		};
	}

	/** Matches if the application lists caches. */
	static class OnCacheNames extends OnPropertyListCondition {

		OnCacheNames() {
			super("gossip.cache.names", () -> ConditionMessage.forCondition("Shared caches"));
		}

	}

}
