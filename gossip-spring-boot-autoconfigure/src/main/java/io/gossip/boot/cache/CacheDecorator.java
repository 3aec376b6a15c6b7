package io.gossip.boot.cache;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.gossip.config.InvalidSettingException;
import org.aopalliance.intercept.MethodInterceptor;
import org.aopalliance.intercept.MethodInvocation;
import org.jspecify.annotations.Nullable;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.aop.scope.ScopedProxyUtils;
import org.springframework.aop.support.AopUtils;
import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.AbstractBeanDefinition;
import org.springframework.beans.factory.support.RootBeanDefinition;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CachingConfigurer;
import org.springframework.cache.interceptor.CacheInterceptor;
import org.springframework.core.NativeDetector;
import org.springframework.core.PriorityOrdered;
import org.springframework.util.ClassUtils;

/**
 * Puts a proxy in front of the chosen cache managers, which returns a {@link SharedCache}
 * for each listed name, and replaces Spring's interceptor for the cache annotations. The
 * choice follows from the bean definitions, so no other manager is created or called.
 */
final class CacheDecorator implements BeanPostProcessor, PriorityOrdered {

	/** The name under which a manager is decorated that is not a bean. */
	static final String NO_BEAN = "";

	/** The packages of caches that are the same for all instances anyway. */
	private static final List<String> REMOTE = List.of("org.springframework.data.", "org.redisson.", "com.hazelcast.",
			"org.apache.ignite.", "org.infinispan.client.hotrod.");

	private final ConfigurableListableBeanFactory beans;

	private final List<String> named;

	private final Supplier<SharedCaches> caches;

	private final Map<String, Sharing> decorated = new ConcurrentHashMap<>();

	CacheDecorator(ConfigurableListableBeanFactory beans, List<String> named, Supplier<SharedCaches> caches) {
		this.beans = beans;
		this.named = named;
		this.caches = caches;
	}

	/** Spring's interceptor is created together with the other post-processors. */
	@Override
	public int getOrder() {
		return LOWEST_PRECEDENCE;
	}

	@Override
	public Object postProcessAfterInitialization(Object bean, String beanName) {
		if (bean.getClass() == CacheInterceptor.class) {
			return new SharingInterceptor((CacheInterceptor) bean, this.beans, this.caches);
		}
		boolean isScoped = ScopedProxyUtils.isScopedTarget(beanName);
		if (!(bean instanceof CacheManager manager)
				|| !isChosen(isScoped ? ScopedProxyUtils.getOriginalBeanName(beanName) : beanName)) {
			return bean;
		}
		if (isFinal(manager) && !definitionOf(beanName).getResolvableType().toClass().isInterface()) {
			throw new InvalidSettingException("cache.managers", beanName, "cannot be decorated, because its class is"
					+ " final. Declare the bean with the type CacheManager, or remove 'final'");
		}
		return decorate(beanName, manager);
	}

	/** Returns the beans that Spring's annotations could use. */
	List<String> candidates() {
		// Spring Cloud hides the manager of its load balancer, and the targets of scopes.
		return Stream.of(this.beans.getBeanNamesForType(CacheManager.class, true, false))
			.filter((name) -> definitionOf(name).isAutowireCandidate())
			.toList();
	}

	/** Returns the named beans, or else the one that Spring prefers, if there is one. */
	List<String> chosen() {
		if (!this.named.isEmpty()) {
			return this.named;
		}
		List<String> left = candidates();
		for (Predicate<BeanDefinition> preference : List.<Predicate<BeanDefinition>>of(CacheDecorator::isOfConfigurer,
				BeanDefinition::isPrimary, (bean) -> !bean.isFallback(),
				(bean) -> !(bean instanceof AbstractBeanDefinition known) || known.isDefaultCandidate())) {
			List<String> preferred = left.stream().filter((name) -> preference.test(definitionOf(name))).toList();
			left = preferred.isEmpty() ? left : preferred;
		}
		return (left.size() == 1) ? left : List.of();
	}

	boolean isChosen(String name) {
		List<String> chosen = chosen();
		return chosen.contains(name) || Stream.of(this.beans.getAliases(name)).anyMatch(chosen::contains);
	}

	boolean hasManagerWithoutBean() {
		return this.decorated.containsKey(NO_BEAN);
	}

	private static boolean isOfConfigurer(BeanDefinition bean) {
		Method factory = (bean instanceof RootBeanDefinition root) ? root.getResolvedFactoryMethod() : null;
		return factory != null && factory.getName().equals("cacheManager")
				&& CachingConfigurer.class.isAssignableFrom(factory.getDeclaringClass());
	}

	private BeanDefinition definitionOf(String name) {
		return this.beans.containsBeanDefinition(name) ? this.beans.getMergedBeanDefinition(name)
				: new RootBeanDefinition(CacheManager.class);
	}

	private static boolean isFinal(CacheManager manager) {
		return !AopUtils.isAopProxy(manager) && Modifier.isFinal(manager.getClass().getModifiers()
				| ClassUtils.getMethod(manager.getClass(), "getCache", String.class).getModifiers());
	}

	/** Returns a subclass if possible, so that beans can still inject it by its class. */
	CacheManager decorate(String name, CacheManager manager) {
		Sharing sharing = this.decorated.computeIfAbsent(name, (absent) -> new Sharing(name, manager));
		sharing.manager = manager;
		ProxyFactory factory = new ProxyFactory(manager);
		if (NativeDetector.inNativeImage()) {
			factory.setInterfaces(CacheManager.class);
		}
		factory.setProxyTargetClass(!isFinal(manager) && !NativeDetector.inNativeImage());
		factory.addAdvice(sharing);
		return (CacheManager) factory.getProxy(this.beans.getBeanClassLoader());
	}

	static boolean canShare(Cache cache) {
		Cache actual = AfterCompletion.unwrap(cache);
		return !(actual instanceof SharedCache) && Stream.of(actual, actual.getNativeCache())
			.noneMatch((part) -> REMOTE.stream().anyMatch(part.getClass().getName()::startsWith));
	}

	/** The shared caches of one bean, which outlive it if it is in the refresh scope. */
	private final class Sharing implements MethodInterceptor {

		private final Map<String, LocalEntries> entries = new ConcurrentHashMap<>();

		/** The cache that was last returned for each name. */
		private final Map<String, SharedCache> shared = new ConcurrentHashMap<>();

		private final String name;

		/** Any other scope may have several managers at a time, as for tenants. */
		private final boolean isInRefreshScope;

		private volatile CacheManager manager;

		private Sharing(String name, CacheManager manager) {
			this.name = name;
			this.isInRefreshScope = ScopedProxyUtils.isScopedTarget(name)
					&& "refresh".equals(definitionOf(name).getScope());
			this.manager = manager;
		}

		@Override
		public @Nullable Object invoke(MethodInvocation call) throws Throwable {
			String method = call.getMethod().getName();
			if (method.equals("getCacheNames")) {
				// Spring Boot has metrics only for the caches that exist at startup.
				CacheDecorator.this.caches.get().channels().forEach((channel) -> this.manager.getCache(channel.name()));
			}
			Object result = call.proceed();
			if (method.equals("resetCaches")) {
				this.shared.values().forEach(SharedCache::clear);
			}
			if (method.equals("getCache") && result instanceof Cache cache) {
				CacheChannel channel = CacheDecorator.this.caches.get().find(String.valueOf(call.getArguments()[0]));
				if (channel != null && (this.shared.containsKey(channel.name()) || canShare(cache))) {
					return share(channel, cache, (CacheManager) Objects.requireNonNull(call.getThis()));
				}
			}
			return result;
		}

		private SharedCache share(CacheChannel channel, Cache cache, CacheManager source) {
			String cacheName = channel.name();
			LocalEntries local = this.entries.computeIfAbsent(cacheName, (absent) -> channel.connect());
			local.add(cache, () -> source.getCache(cacheName));
			SharedCache shared = this.shared.get(cacheName);
			if (shared == null || !shared.target().equals(cache)) {
				shared = new SharedCache(channel, local, !this.isInRefreshScope ? () -> cache : () -> {
					// After a refresh, this creates and decorates the next manager.
					CacheDecorator.this.beans.getBean(this.name);
					return local.add(Objects.requireNonNullElse(this.manager.getCache(cacheName), cache),
							() -> this.manager.getCache(cacheName));
				});
				this.shared.put(cacheName, shared);
			}
			return shared;
		}

	}

}
