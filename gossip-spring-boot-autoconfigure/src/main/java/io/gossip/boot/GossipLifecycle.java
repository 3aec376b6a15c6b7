package io.gossip.boot;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.gossip.NodePhase;
import io.gossip.NodeStatus;
import io.gossip.GossipCluster;
import io.gossip.GossipException;
import io.gossip.ServiceMetadata;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;

/**
 * Starts and stops the node together with its application context. The node joins when
 * the web server already accepts requests. It leaves before the web server shuts down, so
 * that other instances stop calling this one in time. After a stop, the node can be
 * started again. Spring's test framework does this with cached contexts.
 */
public final class GossipLifecycle implements SmartLifecycle, DisposableBean {

	/**
	 * The lifecycle phase of the node. Spring starts beans with a low phase first and
	 * stops them last. The phases of the web server are {@code Integer.MAX_VALUE - 1024}
	 * and lower. So the node starts after the web server and stops before it.
	 */
	public static final int PHASE = Integer.MAX_VALUE - 512;

	/**
	 * How much longer than {@code leave.timeout} this class waits for the node to leave.
	 * After that timeout, the node itself stops waiting for other members, and needs a
	 * moment to report this.
	 */
	private static final Duration LEAVE_GRACE = Duration.ofSeconds(1);

	private static final Log logger = LogFactory.getLog(GossipLifecycle.class);

	private final Object transition = new Object();

	private final GossipCluster cluster;

	private final @Nullable LocalMetadata metadata;

	private final Limits limits;

	private final ApplicationEventPublisher publisher;

	private final CountDownLatch destroyed = new CountDownLatch(1);

	/**
	 * How long the lifecycle waits when it starts and stops the node.
	 *
	 * @param join how long the application waits for the node to join before the start
	 * fails; null if the application does not wait
	 * @param leave how long a stop waits for other members to confirm that the node
	 * leaves
	 * @param drain how long the web server keeps serving requests after the node has left
	 */
	public record Limits(@Nullable Duration join, Duration leave, Duration drain) {
	}

	/**
	 * Creates the lifecycle of a node.
	 * @param cluster the node
	 * @param metadata adds the entries of the {@link MemberMetadataContributor} beans
	 * before each start, null to add none
	 * @param limits the timeouts
	 * @param publisher the publisher of {@link GossipStartedEvent}
	 */
	public GossipLifecycle(GossipCluster cluster, @Nullable LocalMetadata metadata, Limits limits,
			ApplicationEventPublisher publisher) {
		this.cluster = cluster;
		this.metadata = metadata;
		this.limits = limits;
		this.publisher = publisher;
	}

	@Override
	public int getPhase() {
		return PHASE;
	}

	@Override
	public void start() {
		if (startNode() && this.limits.join() != null) {
			awaitJoined(this.limits.join());
		}
	}

	private boolean startNode() {
		synchronized (this.transition) {
			if (isRunning() || this.destroyed.getCount() == 0) {
				return false;
			}
			if (this.metadata != null) {
				this.metadata.applyTo(this.cluster);
			}
			this.cluster.start();
			if (!isRunning()) {
				return false;
			}
		}
		this.publisher.publishEvent(new GossipStartedEvent(this.cluster));
		return true;
	}

	private void awaitJoined(Duration timeout) {
		try {
			this.cluster.joined().toCompletableFuture().get(timeout.toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (TimeoutException ex) {
			GossipJoinFailedException failure = new GossipJoinFailedException(timeout, this.cluster.status());
			this.cluster.stop();
			throw failure;
		}
		catch (ExecutionException ex) {
			this.cluster.stop();
			throw (ex.getCause() instanceof GossipException cause) ? cause
					: new GossipException("The node did not join", ex.getCause());
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new GossipException("The start was interrupted while the node joined", ex);
		}
	}

	/**
	 * Makes the node leave the cluster while the application keeps running.
	 * @return the phase of the node afterwards
	 */
	public NodePhase leaveOnly() {
		synchronized (this.transition) {
			if (isRunning()) {
				leave();
			}
			return phase(this.cluster);
		}
	}

	/**
	 * Restarts the node. If it is a member, it leaves first. This brings back a node that
	 * has left, that the cluster has refused, or that has stopped because of an internal
	 * error. This method does not wait until the node has joined.
	 */
	public void rejoin() {
		synchronized (this.transition) {
			leaveOnly();
			this.cluster.stop();
		}
		startNode();
	}

	/**
	 * Returns whether the node runs. A node that has left the cluster runs until it is
	 * stopped.
	 */
	@Override
	public boolean isRunning() {
		NodePhase phase = phase(this.cluster);
		return phase != NodePhase.STOPPED && phase != NodePhase.BROKEN;
	}

	/** Returns whether a node is a member, or about to become one. */
	public static boolean isActive(GossipCluster cluster) {
		NodePhase phase = phase(cluster);
		return phase == NodePhase.JOINING || phase == NodePhase.JOINED;
	}

	/**
	 * Returns the phase of a node. A mocked cluster in a test has no status and counts as
	 * stopped.
	 */
	private static NodePhase phase(GossipCluster cluster) {
		NodeStatus status = cluster.status();
		return (status != null) ? status.phase() : NodePhase.STOPPED;
	}

	@Override
	public void stop(Runnable callback) {
		if (!isRunning()) {
			callback.run();
			return;
		}
		// Stop the node on a separate thread, so that other beans of the same lifecycle
		// phase can stop at the same time. Spring limits how long it waits for the
		// callback.
		new Thread(() -> {
			try {
				stop();
			}
			finally {
				callback.run();
			}
		}, "gossip-leave").start();
	}

	@Override
	public void stop() {
		synchronized (this.transition) {
			if (!isRunning()) {
				return;
			}
			boolean isCalled = isCalledByOthers();
			leave();
			if (isCalled) {
				drain();
			}
			this.cluster.stop();
		}
	}

	/**
	 * Stops the node without leaving the cluster. Normally, {@link #stop()} has already
	 * stopped the node. The node still runs only if the context failed to start.
	 */
	@Override
	public void destroy() {
		this.destroyed.countDown();
		synchronized (this.transition) {
			this.cluster.stop();
		}
	}

	/** Returns whether other members may send requests to the web server of this node. */
	private boolean isCalledByOthers() {
		return this.cluster.localMember().metadata().containsKey(ServiceMetadata.HTTP_PORT)
				&& this.cluster.view().size() > 1;
	}

	/**
	 * Delays the shutdown of the web server. Some members may not know yet that this node
	 * has left, and still send requests. During the delay, the node continues to tell
	 * them. The delay ends early if {@link #destroy()} is called.
	 */
	private void drain() {
		try {
			boolean unused = this.destroyed.await(this.limits.drain().toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	private void leave() {
		try {
			this.cluster.leave()
				.toCompletableFuture()
				.get(this.limits.leave().plus(LEAVE_GRACE).toMillis(), TimeUnit.MILLISECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		catch (TimeoutException ex) {
			logger.warn("The gossip node did not finish leaving within " + this.limits.leave().toMillis()
					+ " ms. The other members will detect a failure instead.");
		}
		catch (ExecutionException ex) {
			logger.warn("The gossip node stops without having left. The other members will detect a failure instead.",
					ex.getCause());
		}
	}

}
