package io.gossip.boot.event;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

import io.gossip.Internal;
import io.gossip.Subscription;
import io.gossip.Topic;
import io.gossip.TopicMessage;
import io.gossip.boot.lifecycle.GossipLifecycle;
import io.gossip.boot.lifecycle.NodeParticipant;
import io.gossip.node.GossipNode;
import io.gossip.spi.NodeServices;
import org.jspecify.annotations.Nullable;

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
 * held back until then. When the context closes, events continue until the other beans
 * have stopped. No lock is held while a listener runs.
 *
 * @hidden
 */
@Internal
public final class GossipEventPublisher implements SmartInitializingSingleton,
		ApplicationListener<ApplicationContextEvent>, SmartLifecycle, NodeParticipant, DisposableBean {

	/** How long a closing context waits for listeners that are still running. */
	private static final long LISTENERS_SECONDS = 2;

	/** With more events than this before the refresh, their source must wait. */
	private static final int MAX_HELD = 10_000;

	/** The same limit as in the node's listener queues. */
	private static final Duration BLOCKED_AFTER = Duration.ofSeconds(10);

	private final GossipNode node;

	private final ConfigurableApplicationContext context;

	/** The listeners of the context, then those of its parents. */
	private final List<ContextListeners> listeners = new CopyOnWriteArrayList<>();

	/** The subscriptions to the node of a parent, which outlives this context. */
	private final List<Subscription> onParentNode = new CopyOnWriteArrayList<>();

	private final List<Source> sources = new CopyOnWriteArrayList<>();

	/** Those of the {@code Topic} beans. */
	private final List<ResolvableType> payloadTypes = new CopyOnWriteArrayList<>();

	private final CountDownLatch refreshed = new CountDownLatch(1);

	/** The events that are being published, for which {@link #close()} waits. */
	private final Set<Publication> publishing = ConcurrentHashMap.newKeySet();

	private final boolean definesNode;

	private volatile boolean isRunning;

	private volatile boolean isClosing;

	private volatile boolean closed;

	GossipEventPublisher(GossipNode node, ConfigurableApplicationContext context) {
		this.node = node;
		this.context = context;
		// A parent context publishes the events of its node itself.
		this.definesNode = context.getBeansOfType(GossipNode.class, false, false).containsValue(node);
		if (this.definesNode) {
			node.cluster().subscribe(newSource());
			node.cluster().values().subscribe(newSource());
			node.services().subscribeToOwners(newSource());
		}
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
		this.context.getBeansOfType(Topic.class).forEach(this::publishMessages);
	}

	private void publishMessages(String beanName, Topic<?> topic) {
		ConfigurableListableBeanFactory beans = this.context.getBeanFactory();
		ResolvableType declared = beans.containsBeanDefinition(beanName)
				? beans.getMergedBeanDefinition(beanName).getResolvableType().as(Topic.class).getGeneric()
				: ResolvableType.NONE;
		this.payloadTypes.add(declared);
		Consumer<Object> source = newSource();
		Subscription messages = topic.subscribe((message) -> {
			ResolvableType payload = (declared.resolve() != null) ? declared
					: ResolvableType.forInstance(message.payload());
			source.accept(new PayloadApplicationEvent<>(this.context, message,
					ResolvableType.forClassWithGenerics(TopicMessage.class, payload)));
		});
		Subscription missed = topic.onMissed(source);
		if (!this.definesNode) {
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
			this.listeners.forEach((each) -> each.warnOfUnreachable(this.payloadTypes,
					!this.definesNode && !each.equals(this.listeners.getFirst())));
			this.refreshed.countDown();
			this.sources.forEach((source) -> this.node.services().newTaskQueue().execute(source::release));
		}
		else if (event instanceof ContextClosedEvent) {
			this.isClosing = true;
			closeIfStopped();
		}
	}

	/**
	 * Returns a consumer for events that must stay in order. It publishes each on the
	 * calling thread, or holds it if the context is not refreshed yet. Unlike
	 * {@link ApplicationContext#publishEvent(Object)}, it logs the exception of a
	 * listener and continues with the next one.
	 */
	public Consumer<Object> newSource() {
		Source source = new Source();
		this.sources.add(source);
		return source;
	}

	private void multicast(Object event) {
		ApplicationEvent wrapped = (event instanceof ApplicationEvent ready) ? ready
				: new PayloadApplicationEvent<>(this.context, event);
		Publication publication = new Publication(Thread.currentThread(), new CompletableFuture<>());
		this.publishing.add(publication);
		try {
			if (!this.closed) {
				this.listeners.forEach((each) -> each.publish(wrapped));
			}
		}
		finally {
			this.publishing.remove(publication);
			publication.done.complete(null);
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
		if (wasClosed || this.publishing.stream().anyMatch((each) -> each.thread == Thread.currentThread())) {
			return;
		}
		try {
			CompletableFuture
				.allOf(this.publishing.stream().map(Publication::done).toArray(CompletableFuture<?>[]::new))
				.get(LISTENERS_SECONDS, TimeUnit.SECONDS);
		}
		catch (TimeoutException | ExecutionException ex) {
			// The node interrupts them when it is closed.
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private record Publication(Thread thread, CompletableFuture<Void> done) {
	}

	private final class Source implements Consumer<Object> {

		private final List<Object> held = new ArrayList<>();

		private final CountDownLatch released = new CountDownLatch(1);

		/** The thread that publishes the held events. */
		private @Nullable Thread releaser;

		/** The number of events whose publication has not begun. */
		private final AtomicInteger waiting = new AtomicInteger();

		private volatile long publishedNanos;

		@Override
		public void accept(Object event) {
			this.waiting.incrementAndGet();
			synchronized (this.held) {
				if (GossipEventPublisher.this.refreshed.getCount() > 0 && this.held.size() < MAX_HELD) {
					this.held.add(event);
					return;
				}
			}
			try {
				GossipEventPublisher.this.refreshed.await();
				if (!release()) {
					this.released.await();
				}
				publish(event);
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
			}
		}

		/**
		 * Publishes the held events, or returns false if another thread has taken them.
		 */
		private boolean release() {
			List<Object> events;
			synchronized (this.held) {
				if (this.releaser != null) {
					return this.releaser == Thread.currentThread();
				}
				this.releaser = Thread.currentThread();
				events = List.copyOf(this.held);
				this.held.clear();
			}
			try {
				if (!events.isEmpty()) {
					this.publishedNanos = GossipEventPublisher.this.node.services().nanoTime();
					watchRelease(GossipEventPublisher.this.node.services());
				}
				events.forEach(this::publish);
				return true;
			}
			finally {
				this.released.countDown();
			}
		}

		private void publish(Object event) {
			this.publishedNanos = GossipEventPublisher.this.node.services().nanoTime();
			this.waiting.decrementAndGet();
			multicast(event);
		}

		/** The node cannot watch the held events, because they have left its queue. */
		private void watchRelease(NodeServices services) {
			services.newTaskQueue().schedule(Duration.ofSeconds(1), () -> {
				if (this.released.getCount() == 0) {
					services.warn(toString(), null);
					return;
				}
				if (this.waiting.get() > 0 && services.nanoTime() - this.publishedNanos >= BLOCKED_AFTER.toNanos()) {
					services.warn(toString(),
							"A listener for an event from the startup has been running for more than "
									+ BLOCKED_AFTER.toSeconds()
									+ " s, and further events wait behind it. Gossip is not affected."
									+ " Let the listener hand long work to another thread.");
				}
				watchRelease(services);
			});
		}

	}

}
