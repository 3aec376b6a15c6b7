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

import io.gossip.boot.autoconfigure.GossipProperties;
import io.gossip.config.InvalidSettingException;

import org.springframework.aop.framework.autoproxy.AutoProxyUtils;
import org.springframework.beans.factory.annotation.BeanFactoryAnnotationUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheEvictOperation;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.cache.interceptor.CachePutOperation;
import org.springframework.core.annotation.MergedAnnotation;
import org.springframework.core.annotation.MergedAnnotations;
import org.springframework.core.annotation.MergedAnnotations.SearchStrategy;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;

/**
 * Finds the caches that the annotations of all beans use and change, and refuses an
 * annotation that does not fit the listed caches.
 */
final class CacheAnnotations {

	private static final List<String> JCACHE_CHANGES = List.of("CachePut", "CacheRemove", "CacheRemoveAll");

	private final ConfigurableListableBeanFactory beans;

	private final CacheDecorator decorator;

	private final SharedCaches caches;

	private final GossipProperties.Cache properties;

	private final Set<String> changed = new TreeSet<>();

	private final Set<String> used = new HashSet<>();

	private final ForgottenCaches forgotten = new ForgottenCaches();

	CacheAnnotations(ConfigurableListableBeanFactory beans, CacheDecorator decorator, SharedCaches caches,
			GossipProperties.Cache properties) {
		this.beans = beans;
		this.decorator = decorator;
		this.caches = caches;
		this.properties = properties;
	}

	/** Reads all annotations, which the other methods rely on. */
	void check(Collection<CacheAspectSupport> aspects) {
		for (String name : this.beans.getBeanDefinitionNames()) {
			Class<?> type = userClassOf(name);
			for (Method method : methodsOf(type)) {
				checkJCache(method, type);
				aspects.forEach((aspect) -> checkAnnotations(aspect, method, type));
			}
		}
		this.properties.unshared().forEach(this.changed::remove);
		checkSpelling();
	}

	/** Returns the changed caches that no property names. */
	List<String> unlisted() {
		return this.changed.stream().filter((name) -> !name.isEmpty() && this.caches.find(name) == null).toList();
	}

	/** Fails the start if one of the {@link #unlisted} caches is local. */
	void refuseForgotten(CacheManager defaultManager) {
		this.forgotten.refuse(defaultManager, unlisted(), this.properties.names());
	}

	/** A manager creates any cache on demand, so a misspelled name would go unnoticed. */
	private void checkSpelling() {
		for (CacheChannel channel : this.caches.channels()) {
			String listed = channel.name();
			if (this.used.contains(listed) || this.changed.contains(listed)) {
				continue;
			}
			String unquoted = listed.replaceAll("[\"'\\p{Pi}\\p{Pf}\\p{Cf}]", "").strip();
			List<String> readings = Stream.concat(Stream.of(unquoted), Stream.of(unquoted.split("[\\s\\h;,]+")))
				.toList();
			for (String meant : this.changed) {
				if (!meant.isEmpty() && this.caches.find(meant) == null
						&& readings.stream().anyMatch(meant::equalsIgnoreCase)) {
					throw new InvalidSettingException("cache.names", "'" + listed + "'",
							"is used by no annotation, and looks like a misspelling of '" + meant
									+ "'. That cache is changed but not shared, so other instances would keep stale"
									+ " entries. Write the names in their exact letter case. Separate them with"
									+ " commas, and use no quotes");
				}
			}
		}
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

	private void checkJCache(Method method, Class<?> type) {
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
			this.changed.add(cache);
			if (Stream.of(found, defaults)
				.noneMatch((each) -> each.isPresent() && each.hasNonDefaultValue("cacheResolverFactory"))) {
				this.forgotten.addChange(cache, method);
			}
			// JCache's annotations ask a CachingConfigurer for a manager of their own.
			boolean isUnsent = annotation.equals("CachePut") || this.decorator.hasManagerWithoutBean();
			if (isUnsent && this.caches.find(cache) != null) {
				throw CacheSetupCheck.unshareable(cache,
						"JCache's @" + annotation + " on " + ClassUtils.getQualifiedMethodName(method)
								+ " would not always evict the entry on the other instances. Use Spring's cache"
								+ " annotations. Alternatively, use JCache's @CacheRemove with a CacheManager bean");
			}
		}
	}

	private void checkAnnotations(CacheAspectSupport aspect, Method method, Class<?> type) {
		CacheOperationSource source = aspect.getCacheOperationSource();
		Collection<CacheOperation> operations = (source != null) ? source.getCacheOperations(method, type) : null;
		for (CacheOperation operation : Objects.requireNonNullElse(operations, List.<CacheOperation>of())) {
			this.used.addAll(operation.getCacheNames());
			if (operation instanceof CacheEvictOperation || operation instanceof CachePutOperation) {
				this.changed.addAll(operation.getCacheNames());
				if (usesDefaultManager(operation)) {
					operation.getCacheNames().forEach((name) -> this.forgotten.addChange(name, method));
				}
			}
			String cache = operation.getCacheNames()
				.stream()
				.filter((name) -> this.caches.find(name) != null)
				.findAny()
				.orElse(null);
			String where = ClassUtils.getQualifiedMethodName(method);
			if (cache != null && operation instanceof CachePutOperation && !(aspect instanceof SharingInterceptor)) {
				throw CacheSetupCheck.unshareable(cache,
						"the @CachePut on " + where + " is handled by " + aspect.getClass().getName()
								+ ", which would not evict the entry on the other instances."
								+ " Use @CacheEvict. Alternatively, use Spring's own interceptor in proxy mode");
			}
			String manager = operation.getCacheManager();
			if (cache != null && this.properties.managers().isEmpty() && !manager.isEmpty() && !isChosen(manager)) {
				throw CacheSetupCheck
					.ambiguous(where + " takes the cache '" + cache + "' from the manager '" + manager + "'");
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

}
