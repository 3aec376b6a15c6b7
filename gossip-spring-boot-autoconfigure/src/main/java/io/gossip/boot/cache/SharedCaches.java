package io.gossip.boot.cache;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.gossip.ServiceMetadata;
import io.gossip.boot.autoconfigure.GossipLifecycle;
import io.gossip.boot.autoconfigure.GossipProperties;
import io.gossip.node.GossipNode;
import io.gossip.spi.NodeServices;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.config.BeanDefinition;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.interceptor.AbstractCacheResolver;
import org.springframework.cache.interceptor.BasicOperation;
import org.springframework.cache.interceptor.CacheAspectSupport;
import org.springframework.cache.interceptor.CacheOperation;
import org.springframework.cache.interceptor.CacheOperationSource;
import org.springframework.cache.interceptor.CachePutOperation;
import org.springframework.cache.interceptor.CacheResolver;
import org.springframework.context.SmartLifecycle;

/** The caches whose invalidations this instance shares with the others. */
final class SharedCaches implements SmartLifecycle {

	/** The last evictions are sent just before the node leaves. */
	private static final int PHASE = GossipLifecycle.LEAVE_PHASE + 1;

	/** Managers create caches on demand, so a problem may appear at any time. */
	private static final Duration CHECK_INTERVAL = Duration.ofSeconds(5);

	private final NodeServices services;

	private final ConfigurableListableBeanFactory beans;

	private final Map<String, CacheChannel> channels = new TreeMap<>();

	private final CacheManagers managers;

	private final NodeServices.TaskQueue checker;

	/** Why caches are not shared, as far as their managers cannot tell. */
	private final Map<String, String> bypassed = new ConcurrentHashMap<>();

	private boolean isConnected;

	private volatile boolean isRunning;

	SharedCaches(GossipNode node, GossipProperties.Cache properties, ConfigurableListableBeanFactory beans) {
		this.services = node.services();
		this.beans = beans;
		this.checker = this.services.newTaskQueue();
		Evictor evictor = new Evictor(this.services);
		Stream.concat(properties.names().stream(), properties.crossService().stream())
			.distinct()
			.forEach((name) -> this.channels.put(name, new CacheChannel(node, name,
					properties.crossService().contains(name), new KeyCodec(beans.getBeanClassLoader()), evictor)));
		this.managers = new CacheManagers(channels(), Set.copyOf(properties.managers()));
	}

	List<CacheChannel> channels() {
		return List.copyOf(this.channels.values());
	}

	/** Returns what takes the place of a bean. */
	CacheManager share(String beanName, CacheManager manager) {
		String[] all = this.beans.getBeanNamesForType(CacheManager.class, true, false);
		// Spring Cloud hides the manager of its load balancer from autowiring.
		boolean isDefault = is(beanName, BeanDefinition::isPrimary)
				|| (is(beanName, BeanDefinition::isAutowireCandidate)
						&& Arrays.stream(all).noneMatch((other) -> is(other, BeanDefinition::isPrimary)));
		return this.managers.addBean(beanName, manager, isDefault);
	}

	private boolean is(String beanName, Predicate<BeanDefinition> property) {
		return this.beans.containsBeanDefinition(beanName)
				&& property.test(this.beans.getMergedBeanDefinition(beanName));
	}

	/** Tells the other members which invalidations this instance wants to receive. */
	void publishIds() {
		this.services.putLibraryMetadata(ServiceMetadata.CACHES,
				String.join(",", channels().stream().flatMap((channel) -> channel.ids().stream()).toList()));
	}

	@Override
	public int getPhase() {
		return PHASE;
	}

	@Override
	public void start() {
		this.isRunning = true;
		if (!this.isConnected) {
			this.isConnected = true;
			publishIds();
			// With lazy initialization, this creates the managers.
			this.beans.getBeansOfType(CacheManager.class, false, true);
			this.beans.getBeansOfType(CacheAspectSupport.class).values().forEach(this::connect);
			HibernateRegions.in(this.beans)
				.forEach((region) -> this.bypassed.put(region, "it is a region of Hibernate, which does not use"
						+ " Spring's caches. Use a clustered provider for the second-level cache"));
			check();
		}
	}

	/** Lets the shared caches know for which annotation they are used. */
	private void connect(CacheAspectSupport aspect) {
		CacheResolver resolver = aspect.getCacheResolver();
		if (resolver instanceof AbstractCacheResolver simple) {
			simple.setCacheManager(this.managers.addDefault(simple.getCacheManager()));
		}
		CacheOperationSource source = aspect.getCacheOperationSource();
		if (source != null) {
			aspect.setCacheOperationSource((method, type) -> onInvocation(source.getCacheOperations(method, type)));
		}
		if (resolver != null) {
			aspect.setCacheResolver((context) -> forOperation(resolver.resolveCaches(context), context.getOperation()));
		}
	}

	/** An annotation that names its manager or resolver bypasses the default resolver. */
	private static @Nullable Collection<CacheOperation> onInvocation(@Nullable Collection<CacheOperation> operations) {
		for (CacheOperation operation : (operations != null) ? operations : List.<CacheOperation>of()) {
			if (operation instanceof CachePutOperation
					&& !(operation.getCacheManager().isEmpty() && operation.getCacheResolver().isEmpty())) {
				SharedCache.forgetMissesOfThread();
			}
		}
		return operations;
	}

	private Collection<? extends Cache> forOperation(Collection<? extends Cache> resolved, BasicOperation operation) {
		List<Cache> caches = new ArrayList<>(resolved.size());
		for (Cache cache : resolved) {
			if (cache instanceof SharedCache shared && operation instanceof CacheOperation known) {
				caches.add(shared.forOperation(known));
				continue;
			}
			caches.add(cache);
			if (this.channels.containsKey(cache.getName()) && !this.bypassed.containsKey(cache.getName())
					&& resolved.stream().noneMatch(SharedCache::isShared) && !this.managers.hasNames()
					&& !SharingManager.isRemote(cache) && !this.managers.repair(cache)) {
				this.bypassed.put(cache.getName(), "the CacheResolver returns a cache of another manager. Make that"
						+ " manager a bean, and name it in gossip.cache.managers");
			}
		}
		return caches;
	}

	private void check() {
		this.checker.schedule(CHECK_INTERVAL, this::check);
		if (this.isRunning) {
			this.channels.forEach((name, channel) -> {
				String why = this.bypassed.containsKey(name) ? this.bypassed.get(name)
						: this.managers.findProblem(channel);
				this.services.warn("cache " + name,
						(why != null) ? "The cache '" + name + "' is not shared, because " + why + "." : null);
			});
		}
	}

	@Override
	public void stop() {
		this.isRunning = false;
		this.channels.values().forEach(CacheChannel::flush);
	}

	@Override
	public boolean isRunning() {
		return this.isRunning;
	}

}
