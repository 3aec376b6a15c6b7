package io.gossip.boot.lifecycle;

import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executor;

import io.gossip.NodePhase;
import io.gossip.boot.GossipNodeBuilderCustomizer;
import io.gossip.config.SeedProvider;
import io.gossip.node.GossipNode;

import org.springframework.beans.DirectFieldAccessor;
import org.springframework.beans.factory.BeanNameAware;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.SmartLifecycle;

/**
 * The last step of the shutdown that {@link GossipLifecycle} describes. It is a bean of
 * its own because a bean has only one phase. It must not depend on that bean, since
 * Spring would then stop it first.
 *
 * <p>
 * If the context is closing, the node leaves only when this bean is destroyed, after all
 * beans that the node does not need. Their destroy methods may still use the cluster or
 * evict from a cache, and so may the last tasks of executors.
 */
final class NodeShutdown implements SmartLifecycle, BeanNameAware, DisposableBean {

	/** A private field of Spring's {@code DefaultSingletonBeanRegistry}. */
	private static final String DISPOSABLE_BEANS = "disposableBeans";

	private final GossipNode node;

	private final NodeStarter starter;

	private final ConfigurableApplicationContext context;

	private String beanName = "";

	NodeShutdown(GossipNode node, NodeStarter starter, ConfigurableApplicationContext context) {
		this.node = node;
		this.starter = starter;
		this.context = context;
	}

	@Override
	public void setBeanName(String name) {
		this.beanName = name;
	}

	/** Runs a step of the shutdown in a lane of the node, if that is running. */
	static void inBackground(GossipNode node, Runnable step, Runnable callback) {
		Executor executor = isRunning(node) ? node.services().newTaskQueue() : Runnable::run;
		executor.execute(() -> {
			try {
				step.run();
			}
			finally {
				callback.run();
			}
		});
	}

	private static boolean isRunning(GossipNode node) {
		return node.phase() != NodePhase.STOPPED && node.phase() != NodePhase.BROKEN;
	}

	@Override
	public int getPhase() {
		return GossipLifecycle.LEAVE_PHASE;
	}

	@Override
	public void start() {
		// The node starts after the web server, unless a bean needs it before.
		this.starter.expectStart();
	}

	@Override
	public boolean isRunning() {
		return isRunning(this.node);
	}

	@Override
	public void stop(Runnable callback) {
		if (this.context.isClosed()) {
			stop();
			callback.run();
		}
		else {
			inBackground(this.node, this::stop, callback);
		}
	}

	@Override
	public void stop() {
		if (!this.context.isClosed()) {
			leave();
			return;
		}
		outliveOthers(this.context.getBeanFactory());
	}

	private void outliveOthers(ConfigurableListableBeanFactory beans) {
		for (String name : beans.getSingletonNames()) {
			// Spring does not know of these dependencies, because they were looked up.
			Object bean = beans.getSingleton(name);
			if (bean instanceof NodeParticipant || bean instanceof SeedProvider
					|| bean instanceof GossipNodeBuilderCustomizer) {
				beans.registerDependentBean(name, this.beanName);
			}
		}
		Set<String> needed = new HashSet<>();
		addWithDependencies(this.beanName, beans, needed);
		// This keeps Spring's order, in which the youngest bean is destroyed first.
		disposableNames(beans).reversed()
			.stream()
			.filter((name) -> !needed.contains(name))
			.forEach((name) -> beans.registerDependentBean(this.beanName, name));
	}

	/**
	 * Returns the beans that Spring will destroy, the oldest first, for which it has no
	 * API. Its list of singletons is only a fallback: that has another order if circular
	 * references are allowed, and even a bean without a destroy method would make Spring
	 * destroy its dependents early.
	 */
	private static List<String> disposableNames(ConfigurableListableBeanFactory beans) {
		DirectFieldAccessor fields = new DirectFieldAccessor(beans);
		if (fields.isReadableProperty(DISPOSABLE_BEANS)
				&& fields.getPropertyValue(DISPOSABLE_BEANS) instanceof Map<?, ?> disposable) {
			synchronized (disposable) {
				return Arrays.asList(disposable.keySet().stream().map(String::valueOf).toArray(String[]::new));
			}
		}
		return Arrays.asList(beans.getSingletonNames());
	}

	private static void addWithDependencies(String name, ConfigurableListableBeanFactory beans, Set<String> found) {
		if (found.add(name)) {
			Arrays.stream(beans.getDependenciesForBean(name))
				.forEach((next) -> addWithDependencies(next, beans, found));
		}
	}

	@Override
	public void destroy() {
		leave();
	}

	private void leave() {
		this.starter.endStart();
		this.starter.participants.forEach(NodeParticipant::beforeLeave);
		this.node.leave();
		this.node.halt();
	}

}
