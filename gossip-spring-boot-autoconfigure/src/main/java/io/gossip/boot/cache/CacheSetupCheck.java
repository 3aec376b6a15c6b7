package io.gossip.boot.cache;

import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import javax.cache.configuration.CompleteConfiguration;
import javax.cache.configuration.Configuration;

import io.gossip.boot.autoconfigure.GossipProperties;
import io.gossip.config.InvalidSettingException;
import jakarta.persistence.EntityManagerFactory;
import org.hibernate.cache.spi.CacheImplementor;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.AbstractCacheResolver;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.cache.interceptor.CachePutOperation;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.cache.interceptor.SimpleCacheResolver;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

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

	private static final List<String> JCACHE_CHANGES = List.of("CachePut", "CacheRemove", "CacheRemoveAll");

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
				if (isForeign(managers.get(0))) {
					throw unshareable(channel.name(), NO_MANAGER);
				}
				throw unshareable(channel.name(), "the chosen cache manager has no local cache of that name. Correct or"
						+ " remove the name, or set gossip.cache.managers to its manager, one of "
						+ this.decorator.candidates() + ". A cache on a server, such as Redis, must not be listed");
			}
		}
		Set<String> changed = new TreeSet<>();
		Set<String> used = new HashSet<>();
		ForgottenCaches forgotten = new ForgottenCaches();
		for (String name : this.beans.getBeanDefinitionNames()) {
			Class<?> type = userClassOf(name);
			for (Method method : methodsOf(type)) {
				checkJCache(method, type, changed, forgotten);
				aspects.forEach((aspect) -> checkAnnotations(aspect, method, type, changed, used, forgotten));
			}
		}
		this.properties.unshared().forEach(changed::remove);
		checkSpelling(changed, used);
		List<String> unlisted = changed.stream()
			.filter((name) -> !name.isEmpty() && this.caches.find(name) == null)
			.toList();
		if (this.hasPeers && named.isEmpty() && hasPlainResolver(aspects)) {
			forgotten.refuse(managers.get(0), unlisted, this.properties.names());
		}
		reportCaches(unlisted);
	}

	/** Any other resolver may take a cache from anywhere, or under another name. */
	private static boolean hasPlainResolver(Collection<CacheAspectSupport> aspects) {
		return !aspects.isEmpty() && aspects.stream()
			.map(CacheAspectSupport::getCacheResolver)
			.allMatch((resolver) -> resolver != null && resolver.getClass() == SimpleCacheResolver.class);
	}

	/** A manager creates any cache on demand, so a misspelled name would go unnoticed. */
	private void checkSpelling(Set<String> changed, Set<String> used) {
		for (CacheChannel channel : this.caches.channels()) {
			String listed = channel.name();
			if (used.contains(listed) || changed.contains(listed)) {
				continue;
			}
			String unquoted = listed.replaceAll("[\"'\\p{Pi}\\p{Pf}\\p{Cf}]", "").strip();
			List<String> readings = Stream.concat(Stream.of(unquoted), Stream.of(unquoted.split("[\\s\\h;,]+")))
				.toList();
			for (String meant : changed) {
				if (!meant.isEmpty() && this.caches.find(meant) == null
						&& readings.stream().anyMatch(meant::equalsIgnoreCase)) {
					throw new InvalidSettingException("cache.names", "'" + listed + "'",
							"is used by no annotation, while the cache '" + meant
									+ "' is changed but not shared. Write the names in their exact letter case,"
									+ " without quotes, and separated by commas");
				}
			}
		}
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

	private Class<?> userClassOf(String bean) {
		Class<?> type = this.beans.getType(bean, false);
		if (type != null && Proxy.isProxyClass(type)) {
			type = AutoProxyUtils.determineTargetClass(this.beans, bean);
		}
		return (type != null) ? ClassUtils.getUserClass(type) : Object.class;
	}

	private static Method[] methodsOf(Class<?> type) {
		try {
			return ReflectionUtils.getUniqueDeclaredMethods(type, ReflectionUtils.USER_DECLARED_METHODS);
		}
		catch (IllegalStateException ex) {
			// Some library beans have methods with types that are not on the class path.
			return new Method[0];
		}
	}

	private void checkJCache(Method method, Class<?> type, Set<String> changed, ForgottenCaches forgotten) {
		MergedAnnotations annotations = MergedAnnotations.from(method, SearchStrategy.TYPE_HIERARCHY);
		for (String annotation : JCACHE_CHANGES) {
			MergedAnnotation<?> found = annotations.get("javax.cache.annotation." + annotation);
			if (!found.isPresent()) {
				continue;
			}
			MergedAnnotation<?> defaults = MergedAnnotations.from(type, SearchStrategy.TYPE_HIERARCHY)
				.get("javax.cache.annotation.CacheDefaults");
			String cache = found.hasNonDefaultValue("cacheName") ? found.getString("cacheName")
					: defaults.getValue("cacheName", String.class).orElse("");
			changed.add(cache);
			if (Stream.of(found, defaults)
				.noneMatch((each) -> each.isPresent() && each.hasNonDefaultValue("cacheResolverFactory"))) {
				forgotten.addChange(cache, method);
			}
			// JCache's annotations ask a CachingConfigurer for a manager of their own.
			boolean isUnsent = annotation.equals("CachePut") || this.decorator.hasManagerWithoutBean();
			if (isUnsent && this.caches.find(cache) != null) {
				throw unshareable(cache,
						"JCache's @" + annotation + " on " + ClassUtils.getQualifiedMethodName(method)
								+ " would not always be sent. Use Spring's annotations, or @CacheRemove with a"
								+ " CacheManager bean");
			}
		}
	}

	private void checkAnnotations(CacheAspectSupport aspect, Method method, Class<?> type, Set<String> changed,
			Set<String> used, ForgottenCaches forgotten) {
		CacheOperationSource source = aspect.getCacheOperationSource();
		Collection<CacheOperation> operations = (source != null) ? source.getCacheOperations(method, type) : null;
		for (CacheOperation operation : Objects.requireNonNullElse(operations, List.<CacheOperation>of())) {
			used.addAll(operation.getCacheNames());
			if (operation instanceof CacheEvictOperation || operation instanceof CachePutOperation) {
				changed.addAll(operation.getCacheNames());
				if (usesDefaultManager(operation)) {
					operation.getCacheNames().forEach((name) -> forgotten.addChange(name, method));
				}
			}
			String cache = operation.getCacheNames()
				.stream()
				.filter((name) -> this.caches.find(name) != null)
				.findAny()
				.orElse(null);
			String where = ClassUtils.getQualifiedMethodName(method);
			if (cache != null && operation instanceof CachePutOperation && !(aspect instanceof SharingInterceptor)) {
				throw unshareable(cache, "the @CachePut on " + where + " would not be sent by "
						+ aspect.getClass().getName() + ". Use @CacheEvict, or Spring's own interceptor in proxy mode");
			}
			String manager = operation.getCacheManager();
			if (cache != null && this.properties.managers().isEmpty() && !manager.isEmpty() && !isChosen(manager)) {
				throw ambiguous(where + " takes the cache '" + cache + "' from the manager '" + manager + "'");
			}
		}
	}

	private boolean usesDefaultManager(CacheOperation operation) {
		String manager = operation.getCacheManager();
		return operation.getCacheResolver().isEmpty()
				&& (manager.isEmpty() || (isChosen(manager) && !this.decorator.hasManagerWithoutBean()));
	}

	private boolean isChosen(String qualifier) {
		return this.decorator.chosen()
			.stream()
			.anyMatch((name) -> BeanFactoryAnnotationUtils.isQualifierMatch(qualifier::equals, name, this.beans));
	}

	private static InvalidSettingException unshareable(String cache, String reason) {
		return new InvalidSettingException("cache.names", "'" + cache + "'", "cannot be shared, because " + reason);
	}

	private static InvalidSettingException ambiguous(String reason) {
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
