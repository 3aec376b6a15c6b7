package io.gossip.boot.cache;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

import javax.cache.configuration.CompleteConfiguration;
import javax.cache.configuration.Configuration;

import io.gossip.boot.autoconfigure.GossipProperties;
import io.gossip.config.InvalidSettingException;
import jakarta.persistence.EntityManagerFactory;
import org.hibernate.cache.spi.CacheImplementor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.AbstractCacheResolver;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.SimpleCacheResolver;
import org.springframework.util.ClassUtils;

/**
 * Fails the start if the choice of the manager is ambiguous, a change of a listed cache
 * would not reach the other instances or would delete a row, or a cache has been
 * {@link ForgottenCaches forgotten}. Otherwise it logs which caches are shared.
 *
 * @param beans the beans of the context
 * @param decorator what has chosen the managers
 * @param caches the listed caches
 * @param properties what the application has listed and named
 * @param hasPeers whether the application takes part in a cluster
 */
record CacheSetupCheck(ConfigurableListableBeanFactory beans, CacheDecorator decorator, SharedCaches caches,
		GossipProperties.Cache properties, boolean hasPeers) implements SmartInitializingSingleton {

	private static final Logger LOGGER = LoggerFactory.getLogger("io.gossip.cache");

	private static final boolean JCACHE = ClassUtils.isPresent("javax.cache.Cache",
			CacheSetupCheck.class.getClassLoader());

	private static final String ACL_CACHE = "org.springframework.security.acls.domain.SpringCacheBasedAclCache";

	private static final String NO_MANAGER = "there is no CacheManager bean in this context. Add"
			+ " spring-boot-starter-cache and @EnableCaching, or list the cache only in the parent or child context"
			+ " that has the manager";

	@Override
	public void afterSingletonsInstantiated() {
		Collection<CacheAspectSupport> aspects = this.beans.getBeansOfType(CacheAspectSupport.class, false, false)
			.values();
		List<String> named = this.properties.managers();
		List<CacheManager> managers = named.isEmpty() ? List.of(defaultManager(aspects))
				: named.stream().map(this::namedManager).toList();
		Set<String> regions = ClassUtils.isPresent("org.hibernate.SessionFactory", getClass().getClassLoader())
				? Hibernate.regions(this.beans) : Set.of();
		for (CacheChannel channel : this.caches.channels()) {
			if (regions.contains(channel.name())) {
				throw unshareable(channel.name(),
						"it is a region of Hibernate, which does not use Spring's caches. Turn"
								+ " the second-level cache off, or follow the recipe for Hibernate in the guides");
			}
			List<@Nullable Cache> found = managers.stream()
				.<@Nullable Cache>map((manager) -> manager.getCache(channel.name()))
				.toList();
			if (JCACHE && found.stream()
				.anyMatch((cache) -> cache != null && AfterCompletion.unwrap(cache) instanceof SharedCache
						&& JCache.writesThrough(cache))) {
				throw unshareable(channel.name(),
						"it is a write-through JCache, whose CacheWriter would delete the row of"
								+ " each invalidated key. Turn write-through off and save in your own code, or move"
								+ " the name to gossip.cache.unshared");
			}
			if (channel.caches().isEmpty() && found.stream().noneMatch(SharedCache.class::isInstance)) {
				if (isForeign(managers.getFirst())) {
					throw unshareable(channel.name(), NO_MANAGER);
				}
				throw unshareable(channel.name(), "the chosen cache manager has no local cache of that name. Correct or"
						+ " remove the name, or set gossip.cache.managers to its manager, one of "
						+ this.decorator.candidates() + ". A cache on a server, such as Redis, must not be listed");
			}
		}
		refusePlainAclCaches();
		CacheAnnotations annotations = new CacheAnnotations(this.beans, this.decorator, this.caches, this.properties);
		annotations.check(aspects);
		if (this.hasPeers && named.isEmpty() && hasPlainResolver(aspects)) {
			annotations.refuseForgotten(managers.getFirst());
		}
		reportCaches(annotations.unlisted());
	}

	/**
	 * Spring Security evicts an ACL only if it finds it in the local cache. A subclass is
	 * trusted to know better.
	 */
	private void refusePlainAclCaches() {
		if (!this.hasPeers || !ClassUtils.isPresent(ACL_CACHE, this.beans.getBeanClassLoader())) {
			return;
		}
		Class<?> plain = ClassUtils.resolveClassName(ACL_CACHE, this.beans.getBeanClassLoader());
		Class<?> declared = ClassUtils.resolveClassName("org.springframework.security.acls.model.AclCache",
				plain.getClassLoader());
		for (Object acls : this.beans.getBeansOfType(declared).values()) {
			if (acls.getClass() == plain
					&& new DirectFieldAccessor(acls).getPropertyValue("cache") instanceof Cache cache
					&& AfterCompletion.unwrap(cache) instanceof SharedCache) {
				throw unshareable(cache.getName(), "Spring Security's SpringCacheBasedAclCache uses it, with which a"
						+ " deleted ACL would go on granting access on the other instances. Replace that bean with the"
						+ " subclass SharedAclCache from the guide on Spring Security's caches");
			}
		}
	}

	/** Any other resolver may take a cache from anywhere, or under another name. */
	private static boolean hasPlainResolver(Collection<CacheAspectSupport> aspects) {
		return !aspects.isEmpty() && aspects.stream()
			.map(CacheAspectSupport::getCacheResolver)
			.allMatch((resolver) -> resolver != null && resolver.getClass() == SimpleCacheResolver.class);
	}

	/**
	 * The remaining caches are no reason for a warning, because they may be on a server.
	 */
	private void reportCaches(List<String> unshared) {
		List<String> shared = this.caches.channels().stream().map(CacheChannel::name).toList();
		this.caches.setUnshared(unshared);
		LOGGER.info("Shared caches: {}{}", String.join(", ", shared),
				unshared.isEmpty() ? "" : ". Changed by annotations, but not shared: " + String.join(", ", unshared)
						+ ". Add those that are local to gossip.cache.names");
	}

	private CacheManager namedManager(String name) {
		if (this.beans.containsBean(name) && this.beans.getBean(name) instanceof CacheManager manager) {
			return manager;
		}
		throw new InvalidSettingException("cache.managers", name,
				"must be one of the beans " + this.decorator.candidates());
	}

	@SuppressWarnings("ReferenceEquality") // a proxy equals other proxies
	private CacheManager defaultManager(Collection<CacheAspectSupport> aspects) {
		CacheResolver resolver = aspects.stream().findFirst().map(CacheAspectSupport::getCacheResolver).orElse(null);
		List<String> candidates = this.decorator.candidates();
		if (resolver instanceof AbstractCacheResolver simple) {
			CacheManager used = simple.getCacheManager();
			List<String> names = candidates.stream()
				.filter((name) -> this.beans.containsSingleton(name) && this.beans.getBean(name) == used)
				.toList();
			if (names.isEmpty() && isForeign(used)) {
				return used;
			}
			if (names.isEmpty()) {
				// The manager of a CachingConfigurer need not be a bean.
				simple.setCacheManager(this.decorator.decorate(CacheDecorator.NO_BEAN, used));
			}
			else if (names.stream().noneMatch(this.decorator::isChosen)) {
				throw ambiguous("the annotations use " + names + ", which is not the primary cache manager");
			}
			return simple.getCacheManager();
		}
		CacheManager unique = (resolver == null || candidates.size() <= 1)
				? this.beans.getBeanProvider(CacheManager.class).getIfUnique() : null;
		if (unique == null && candidates.isEmpty()) {
			throw unshareable(this.caches.channels().iterator().next().name(), NO_MANAGER);
		}
		if (unique == null) {
			throw ambiguous("any of " + candidates + " could be meant");
		}
		return unique;
	}

	/** Returns whether a manager is the bean of a parent, or hidden by a library. */
	@SuppressWarnings("ReferenceEquality")
	private boolean isForeign(CacheManager manager) {
		return this.decorator.candidates().isEmpty()
				&& this.beans.getBeanProvider(CacheManager.class).getIfUnique() == manager;
	}

	static InvalidSettingException unshareable(String cache, String reason) {
		return new InvalidSettingException("cache.names", "'" + cache + "'", "cannot be shared, because " + reason);
	}

	static InvalidSettingException ambiguous(String reason) {
		return new InvalidSettingException("cache.managers", "not set",
				"must name the beans whose local caches are shared, because " + reason);
	}

	/** This class is loaded only if JCache is present. */
	private static final class JCache {

		/** Ehcache throws if a cache from XML is asked for its complete configuration. */
		@SuppressWarnings("unchecked")
		static boolean writesThrough(Cache cache) {
			return cache.getNativeCache() instanceof javax.cache.Cache<?, ?> actual
					&& actual.getConfiguration(Configuration.class) instanceof CompleteConfiguration<?, ?> complete
					&& complete.isWriteThrough();
		}

	}

	/** This class is loaded only if Hibernate is present. */
	private static final class Hibernate {

		static Set<String> regions(ConfigurableListableBeanFactory beans) {
			Set<String> regions = new HashSet<>();
			for (EntityManagerFactory factory : beans.getBeansOfType(EntityManagerFactory.class).values()) {
				if (factory.getCache() instanceof CacheImplementor cache && cache.getCacheRegionNames() != null) {
					regions.addAll(cache.getCacheRegionNames());
				}
			}
			return regions;
		}

	}

}
