package io.gossip.boot.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

import io.gossip.GossipCluster;
import io.gossip.NodePhase;
import io.gossip.ServiceMetadata;
import io.gossip.boot.GossipJoinFailedException;
import io.gossip.boot.GossipStartedEvent;
import io.gossip.boot.MemberMetadataContributor;
import io.gossip.node.GossipNode;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationEventPublisher;
import org.springframework.context.SmartLifecycle;

/**
 * Starts and stops the node with its application context. The node joins once the web
 * server accepts requests, and leaves before the web server shuts down, so that other
 * instances stop calling this one in time. It can be started again after a stop, as
 * Spring's test framework does with cached contexts.
 */
public final class GossipLifecycle implements SmartLifecycle, DisposableBean {

	/**
	 * The lifecycle phase of the node. The web server's phases are
	 * {@code Integer.MAX_VALUE - 1024} and lower, so it starts earlier and stops later.
	 */
	public static final int PHASE = Integer.MAX_VALUE - 512;

	private final Object transition = new Object();

	private final GossipNode node;

	private final List<MemberMetadataContributor> contributors;

	private final GossipProperties properties;

	private final ApplicationEventPublisher publisher;

	private final CompletableFuture<Void> destroyed = new CompletableFuture<>();

	/** The entries that the contributors added before the last start. */
	private Map<String, String> contributed = Map.of();

	GossipLifecycle(GossipNode node, List<MemberMetadataContributor> contributors, GossipProperties properties,
			ApplicationEventPublisher publisher) {
		this.node = node;
		this.contributors = contributors;
		this.properties = properties;
		this.publisher = publisher;
	}

	@Override
	public int getPhase() {
		return PHASE;
	}

	@Override
	public void start() {
		if (startNode() && this.properties.join().required()) {
			awaitJoined(this.properties.join().timeout());
		}
	}

	private boolean startNode() {
		synchronized (this.transition) {
			if (isRunning() || this.destroyed.isDone()) {
				return false;
			}
			this.node.cluster().updateMetadata(this::contribute);
			this.node.start();
		}
		this.publisher.publishEvent(new GossipStartedEvent(this.node));
		return true;
	}

	private void contribute(Map<String, String> metadata) {
		this.contributed.forEach(metadata::remove);
		Map<String, String> before = new TreeMap<>(metadata);
		this.contributors.forEach((contributor) -> contributor.contribute(metadata));
		Map<String, String> additions = new TreeMap<>(metadata);
		additions.entrySet().removeAll(before.entrySet());
		this.contributed = additions;
	}

	private void awaitJoined(Duration timeout) {
		try {
			if (!this.node.awaitJoined(timeout)) {
				throw new GossipJoinFailedException(timeout, this.node.diagnostics().status());
			}
		}
		catch (RuntimeException ex) {
			this.node.halt();
			throw ex;
		}
	}

	/** Makes the node leave the cluster while the application keeps running. */
	public void leave() {
		synchronized (this.transition) {
			this.node.leave();
		}
	}

	/**
	 * Restarts the node without waiting for it to join. This brings back a node that has
	 * left, was rejected, or stopped after an internal error. A member leaves first.
	 */
	public void rejoin() {
		synchronized (this.transition) {
			this.node.leave();
			this.node.halt();
		}
		startNode();
	}

	/** Returns whether the node runs, which it does after leaving until it is stopped. */
	@Override
	public boolean isRunning() {
		NodePhase phase = this.node.phase();
		return phase != NodePhase.STOPPED && phase != NodePhase.BROKEN;
	}

	/** Stops in the background, so that Spring's timeout for the phase applies. */
	@Override
	public void stop(Runnable callback) {
		if (!isRunning()) {
			callback.run();
			return;
		}
		this.node.services().newTaskQueue().execute(() -> {
			try {
				stop();
			}
			finally {
				callback.run();
			}
		});
	}

	@Override
	public void stop() {
		synchronized (this.transition) {
			if (!isRunning()) {
				return;
			}
			boolean isCalled = isCalledByOthers();
			this.node.leave();
			if (isCalled) {
				drain();
			}
			this.node.halt();
		}
	}

	private boolean isCalledByOthers() {
		GossipCluster cluster = this.node.cluster();
		return cluster.localMember().metadata().containsKey(ServiceMetadata.HTTP_PORT) && cluster.view().size() > 1;
	}

	/**
	 * Delays the shutdown of the web server, because some members may not have heard yet
	 * that this node has left. Meanwhile, the node keeps telling them.
	 */
	private void drain() {
		try {
			this.node.services().await(this.destroyed, this.properties.leave().drainDelay());
		}
		catch (TimeoutException | ExecutionException ex) {
			// The delay is over.
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/** Ends the drain delay. The node is closed next, as a bean of its own. */
	@Override
	public void destroy() {
		this.destroyed.complete(null);
	}

}
