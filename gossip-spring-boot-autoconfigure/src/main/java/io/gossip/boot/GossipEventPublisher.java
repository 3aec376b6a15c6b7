package io.gossip.boot;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantReadWriteLock;

import io.gossip.ClusterValueChanged;
import io.gossip.ClusterValues;
import io.gossip.GossipCluster;
import io.gossip.GossipMessage;
import io.gossip.ListenerErrors;
import io.gossip.MembershipEvent;
import io.gossip.MembershipListener;
import io.gossip.MessageListener;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.PayloadApplicationEvent;
import org.springframework.context.event.ApplicationContextEvent;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.context.event.ContextRefreshedEvent;
import org.springframework.core.Ordered;

/**
 * Publishes each {@link MembershipEvent}, {@link GossipMessage} and
 * {@link ClusterValueChanged} as an application event, in order. Each of these kinds has
 * its own thread. Events that happen before the context is refreshed are published after
 * the refresh. Once the context begins to close, no event is published.
 *
 * <p>
 * If a listener throws an exception, the other listeners still get the event. When the
 * node is started again, a {@link MembershipEvent.Joined} event is published for every
 * member again. An application that keeps its own list of members should clear it at a
 * {@link GossipStartedEvent}.
 */
public final class GossipEventPublisher implements MembershipListener, MessageListener, SmartInitializingSingleton,
		ApplicationListener<ApplicationContextEvent>, Ordered, DisposableBean {

	/**
	 * The maximum time that the context waits for running listeners when it closes. After
	 * this time, it closes although they still run.
	 */
	private static final long LISTENERS_SECONDS = 2;

	/** The beginning of the topics whose messages are for the library itself. */
	private static final String LIBRARY_TOPICS = "gossip.";

	private static final GossipCluster.Subscription NONE = () -> {
	};

	private final GossipCluster cluster;

	private final ApplicationContext context;

	/** The listeners of the context, then those of its parents. */
	private final List<ContextListeners> listeners = new ArrayList<>();

	private final CountDownLatch refreshed = new CountDownLatch(1);

	/**
	 * Each thread that publishes an event holds the read lock meanwhile. {@link #close()}
	 * takes the write lock, and so waits until no thread publishes an event.
	 */
	private final ReentrantReadWriteLock publishing = new ReentrantReadWriteLock();

	private volatile boolean closed;

	private GossipCluster.Subscription subscription = NONE;

	private GossipCluster.Subscription messages = NONE;

	private GossipCluster.Subscription values = NONE;

	/**
	 * Creates a publisher.
	 * @param cluster the node
	 * @param context the context whose listeners get the events
	 */
	public GossipEventPublisher(GossipCluster cluster, ApplicationContext context) {
		this.cluster = cluster;
		this.context = context;
	}

	/**
	 * Returns the highest precedence. When the context closes, this publisher is
	 * therefore the first listener to be notified. So it stops publishing before other
	 * listeners react.
	 */
	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

	@Override
	public void afterSingletonsInstantiated() {
		this.subscription = this.cluster.subscribe(this);
		this.messages = this.cluster.subscribeToMessages(this);
		ClusterValues shared = this.cluster.values();
		// A mocked cluster in a test has no values.
		this.values = (shared != null) ? shared.subscribe(this::publish) : NONE;
	}

	@Override
	public void onApplicationEvent(ApplicationContextEvent event) {
		// The events of child contexts, such as the management context, arrive here as
		// well.
		if (event.getApplicationContext() != this.context) {
			return;
		}
		if (event instanceof ContextRefreshedEvent) {
			for (ApplicationContext each = this.context; each != null; each = each.getParent()) {
				this.listeners.add(new ContextListeners(each));
			}
			this.refreshed.countDown();
		}
		else if (event instanceof ContextClosedEvent) {
			close();
		}
	}

	@Override
	public void onEvent(MembershipEvent event) {
		publish(event);
	}

	@Override
	public void onMessage(GossipMessage message) {
		if (!message.topic().startsWith(LIBRARY_TOPICS)) {
			publish(message);
		}
	}

	/**
	 * Publishes an event that does not come from the node itself, such as a revocation,
	 * in the same way as the events of the node. This method waits until the context is
	 * refreshed.
	 * @param payload the event
	 * @throws ListenerErrors if listeners threw exceptions
	 */
	public void publish(Object payload) {
		if (!awaitOpen()) {
			return;
		}
		this.publishing.readLock().lock();
		try {
			if (!this.closed) {
				publishToEach(payload);
			}
		}
		finally {
			this.publishing.readLock().unlock();
		}
	}

	private boolean awaitOpen() {
		try {
			this.refreshed.await();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			return false;
		}
		return !this.closed;
	}

	/**
	 * Publishes an event like {@link ApplicationContext#publishEvent(Object)}, which
	 * stops at the first listener that throws an exception. This method continues with
	 * the other listeners, and then throws all exceptions together.
	 */
	private void publishToEach(Object payload) {
		List<Throwable> errors = new ArrayList<>();
		for (ContextListeners each : this.listeners) {
			errors.addAll(each.publish(new PayloadApplicationEvent<>(this.context, payload)));
		}
		if (!errors.isEmpty()) {
			throw new ListenerErrors(errors);
		}
	}

	@Override
	public void destroy() {
		close();
		cancel(this.subscription);
		cancel(this.messages);
		cancel(this.values);
	}

	/** Cancels a subscription. It is null if the cluster is a mock in a test. */
	private static void cancel(GossipCluster.Subscription subscription) {
		if (subscription != null) {
			subscription.cancel();
		}
	}

	/**
	 * Stops publishing. Then waits for listeners that are still running, because Spring
	 * will soon destroy the beans that they use.
	 */
	private void close() {
		this.closed = true;
		this.refreshed.countDown();
		if (this.publishing.getReadHoldCount() > 0) {
			// This thread runs a listener that closes the context. It must not wait for
			// itself.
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
