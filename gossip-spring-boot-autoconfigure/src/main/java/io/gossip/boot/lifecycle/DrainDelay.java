package io.gossip.boot.lifecycle;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

import io.gossip.GossipCluster;
import io.gossip.NodePhase;
import io.gossip.ServiceMetadata;
import io.gossip.node.GossipNode;

import org.springframework.beans.factory.BeanFactoryUtils;
import org.springframework.beans.factory.BeanNameAware;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.Lifecycle;
import org.springframework.context.Phased;
import org.springframework.context.SmartLifecycle;

/**
 * The first step of the shutdown that {@link GossipLifecycle} describes: tells the others
 * to stop calling this instance, and keeps all servers open for callers that have not
 * heard of it yet.
 */
final class DrainDelay implements SmartLifecycle, BeanNameAware {

	private final GossipNode node;

	private final Duration delay;

	private final Duration workTimeout;

	private final ConfigurableListableBeanFactory beans;

	private String beanName = "";

	private volatile boolean isRunning;

	DrainDelay(GossipNode node, Duration delay, Duration workTimeout, ConfigurableListableBeanFactory beans) {
		this.node = node;
		this.delay = delay;
		this.workTimeout = workTimeout;
		this.beans = beans;
	}

	@Override
	public void setBeanName(String name) {
		this.beanName = name;
	}

	/**
	 * Some servers, such as gRPC's, are in the highest phase too. Within a phase, Spring
	 * first stops the beans that depend on others.
	 */
	@Override
	@SuppressWarnings("ReferenceEquality")
	public void start() {
		this.isRunning = true;
		for (String name : this.beans.getBeanNamesForType(Lifecycle.class, false, false)) {
			String bean = BeanFactoryUtils.transformedBeanName(name);
			if (this.beans.getSingleton(bean) instanceof Phased other && other != this
					&& other.getPhase() == getPhase()) {
				this.beans.registerDependentBean(bean, this.beanName);
			}
		}
	}

	@Override
	public boolean isRunning() {
		return this.isRunning;
	}

	/** Blocks, because Spring would otherwise go on to the rest of the phase. */
	@Override
	public void stop() {
		this.isRunning = false;
		var _ = this.node.drainAsync(this.workTimeout);
		GossipCluster cluster = this.node.cluster();
		if (this.node.phase() != NodePhase.JOINED || cluster.view().size() <= 1
				|| ServiceMetadata.portOf(cluster.localMember().metadata()) == null) {
			return;
		}
		try {
			this.node.services().await(new CompletableFuture<>(), this.delay);
		}
		catch (TimeoutException | ExecutionException ex) {
			// The delay is over.
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
