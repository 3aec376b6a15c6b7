package io.gossip.boot.autoconfigure;

import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantReadWriteLock;

import io.gossip.GossipCluster;
import io.gossip.Internal;
import io.gossip.Subscription;
import io.gossip.Topic;
import io.gossip.TopicMessage;
import io.gossip.node.GossipNode;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.ResolvableType;

/**
 * Republishes the node's events as Spring application events, with the guarantees that
 * {@link io.gossip.boot} describes. Each event is published from the node's listener
 * queue that delivers it. Events that occur before the context has been refreshed are
 * held back until then. When the context closes, events continue until the node is about
 * to leave.
 *
 * @hidden
 */
@Internal
public final class GossipEventPublisher implements SmartInitializingSingleton,
		ApplicationListener<ApplicationContextEvent>, SmartLifecycle, DisposableBean {

	/** How long a closing context waits for listeners that are still running. */
	private static final long LISTENERS_SECONDS = 2;

	/** With more events than this before the refresh, the node's queues must wait. */
	private static final int HELD_MAX = 10_000;

	private final GossipNode node;

	private final ConfigurableApplicationContext context;

	/** The listeners of the context, then those of its parents. */
	private final List<ContextListeners> listeners = new CopyOnWriteArrayList<>();

	/** The subscriptions to the node of a parent, which outlives this context. */
	private final List<Subscription> onParentNode = new CopyOnWriteArrayList<>();

	/** The events from before the refresh. It is also the lock for publishing them. */
	private final Deque<ApplicationEvent> held = new ArrayDeque<>();

	private final CountDownLatch refreshed = new CountDownLatch(1);

	/** Publishing threads hold the read lock, so that {@link #close()} can await them. */
	private final ReentrantReadWriteLock publishing = new ReentrantReadWriteLock();

	private volatile boolean isRunning;

	private volatile boolean isClosing;

	private volatile boolean closed;

	GossipEventPublisher(GossipNode node, ConfigurableApplicationContext context) {
		this.node = node;
		this.context = context;
	}

	@Override
	public int getPhase() {
		return GossipLifecycle.LEAVE_PHASE + 1;
	}

	@Override
	public void start() {
		this.isRunning = true;
	}

	@Override
	public boolean isRunning() {
		return this.isRunning;
	}

	@Override
	public void stop() {
		this.isRunning = false;
		closeIfStopped();
	}

	/** A context that is only stopped may start again, and keeps its listeners. */
	private void closeIfStopped() {
		if (this.isClosing && !this.isRunning) {
			close();
		}
	}

	@Override
	public void afterSingletonsInstantiated() {
		boolean definesNode = this.context.getBeansOfType(GossipNode.class).containsValue(this.node);
		// A parent context publishes the events of its node itself.
		if (definesNode) {
			GossipCluster cluster = this.node.cluster();
			cluster.subscribe(this::publish);
			cluster.values().subscribe(this::publish);
			this.node.services().subscribeToOwners(this::publish);
		}
		this.context.getBeansOfType(Topic.class).forEach((name, topic) -> publishMessages(name, topic, definesNode));
	}

	private void publishMessages(String beanName, Topic<?> topic, boolean definesNode) {
		ConfigurableListableBeanFactory beans = this.context.getBeanFactory();
		ResolvableType declared = beans.containsBeanDefinition(beanName)
				? beans.getMergedBeanDefinition(beanName).getResolvableType().as(Topic.class).getGeneric()
				: ResolvableType.NONE;
		Subscription messages = topic.subscribe((message) -> {
			ResolvableType payload = (declared.resolve() != null) ? declared
					: ResolvableType.forInstance(message.payload());
			publish(new PayloadApplicationEvent<>(this.context, message,
					ResolvableType.forClassWithGenerics(TopicMessage.class, payload)));
		});
		Subscription missed = topic.onMissed(this::publish);
		if (!definesNode) {
			Collections.addAll(this.onParentNode, messages, missed);
		}
	}

	@Override
	public void onApplicationEvent(ApplicationContextEvent event) {
		if (!this.context.equals(event.getApplicationContext())) {
			// from a child, such as the management context
			return;
		}
		if (event instanceof ContextRefreshedEvent) {
			for (ApplicationContext each = this.context; each != null; each = each.getParent()) {
				this.listeners.add(new ContextListeners(each, this.node.services()));
			}
			this.refreshed.countDown();
			this.node.services().newTaskQueue().execute(this::publishHeld);
		}
		else if (event instanceof ContextClosedEvent) {
			this.isClosing = true;
			closeIfStopped();
		}
	}

	/**
	 * Publishes an event on the calling thread, or holds it if the context is not
	 * refreshed yet. Unlike {@link ApplicationContext#publishEvent(Object)}, this method
	 * logs the exception of a listener and continues with the next one.
	 */
	public void publish(Object event) {
		ApplicationEvent wrapped = (event instanceof ApplicationEvent ready) ? ready
				: new PayloadApplicationEvent<>(this.context, event);
		synchronized (this.held) {
			if (this.refreshed.getCount() > 0 && this.held.size() < HELD_MAX) {
				this.held.add(wrapped);
				return;
			}
		}
		try {
			this.refreshed.await();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return;
		}
		publishHeld();
		multicast(wrapped);
	}

	private void publishHeld() {
		synchronized (this.held) {
			for (ApplicationEvent event = this.held.poll(); event != null; event = this.held.poll()) {
				multicast(event);
			}
		}
	}

	private void multicast(ApplicationEvent event) {
		this.publishing.readLock().lock();
		try {
			if (!this.closed) {
				this.listeners.forEach((each) -> each.publish(event));
			}
		}
		finally {
			this.publishing.readLock().unlock();
		}
	}

	@Override
	public void destroy() {
		close();
		this.onParentNode.forEach(Subscription::close);
	}

	/**
	 * Stops publishing and waits for running listeners, because Spring is about to
	 * destroy the beans that they use.
	 */
	private void close() {
		boolean wasClosed = this.closed;
		this.closed = true;
		this.refreshed.countDown();
		// A listener that closes the context must not wait for itself.
		if (wasClosed || this.publishing.getReadHoldCount() > 0) {
			return;
		}
		try {
			if (this.publishing.writeLock().tryLock(LISTENERS_SECONDS, TimeUnit.SECONDS)) {
				this.publishing.writeLock().unlock();
			}
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

}
