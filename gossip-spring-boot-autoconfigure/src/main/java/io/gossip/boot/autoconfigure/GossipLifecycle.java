package io.gossip.boot.autoconfigure;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;

import io.gossip.GossipCluster;
import io.gossip.GossipException;
import io.gossip.Internal;
import io.gossip.NodePhase;
import io.gossip.ServiceMetadata;
import io.gossip.boot.GossipJoinFailedException;
import io.gossip.boot.GossipStartedEvent;
import io.gossip.boot.MemberMetadataContributor;
import io.gossip.config.InvalidSettingException;
import io.gossip.config.Settings;
import io.gossip.internal.protocol.Lifecycle;
import io.gossip.node.GossipNode;
import io.gossip.spi.NodeServices;

import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.SmartLifecycle;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;

/**
 * Starts the node once the web server accepts requests, and takes it out of service
 * before the web server shuts down. A shutdown has four steps:
 * <ol>
 * <li>The instance tells the others that it is not ready, so that they stop calling it.
 * <li>It gives up its keys, and waits for its jobs and listeners and, at the same time,
 * for the drain delay.
 * <li>Spring drains the web server and stops the other beans, while the node is still a
 * working member.
 * <li>The node leaves the cluster and stops, in {@link #LEAVE_PHASE}.
 * </ol>
 *
 * <p>
 * The node can be started again after a stop, as Spring's test framework does with cached
 * contexts.
 *
 * @hidden
 */
@Internal
public final class GossipLifecycle
		implements SmartLifecycle, ApplicationListener<ContextClosedEvent>, Ordered, DisposableBean {

	/**
	 * The lifecycle phase in which the node starts, and in which it is taken out of
	 * service. The web server's phases are {@code Integer.MAX_VALUE - 1024} and lower, so
	 * it starts earlier and stops later.
	 */
	public static final int PHASE = Integer.MAX_VALUE - 512;

	/**
	 * The lifecycle phase in which the node leaves, after web servers, task executors and
	 * plain {@link Lifecycle} beans have stopped.
	 */
	public static final int LEAVE_PHASE = -1024;

	private final Object transition = new Object();

	private final GossipNode node;

	private final List<MemberMetadataContributor> contributors;

	private final Duration drainDelay;

	/** How long the shutdown waits for jobs and listeners. */
	private final Duration workTimeout;

	private final ApplicationContext context;

	private final CompletableFuture<Void> destroyed = new CompletableFuture<>();

	/** The entries that the contributors added before the last start. */
	private Map<String, String> contributed = Map.of();

	private volatile boolean isRunning;

	private volatile boolean isDrained;

	private volatile boolean isClosing;

	GossipLifecycle(GossipNode node, List<MemberMetadataContributor> contributors, Duration drainDelay,
			ApplicationContext context) {
		this.node = node;
		this.contributors = contributors;
		this.drainDelay = drainDelay;
		this.workTimeout = Binder.get(context.getEnvironment())
			.bind("spring.lifecycle.timeout-per-shutdown-phase", Duration.class)
			.orElse(Duration.ofSeconds(30));
		this.context = context;
	}

	@Override
	public int getPhase() {
		return PHASE;
	}

	/**
	 * Starts the node, and waits until it has joined or its attempt to join has failed.
	 */
	@Override
	public void start() {
		if (this.isRunning) {
			return;
		}
		startNode(this.isDrained);
		if (this.node.config().get(Settings.JOIN_REQUIRED)) {
			requireJoin();
		}
		else if (this.node.phase() == NodePhase.JOINING) {
			try {
				this.node.services().awaitJoinAttempt();
			}
			catch (GossipException ex) {
				// The node has logged why it was rejected, and health shows it.
			}
		}
		this.isRunning = true;
	}

	private void startNode(boolean mustRestart) {
		synchronized (this.transition) {
			if (this.isClosing) {
				return;
			}
			if (mustRestart) {
				leave();
				this.node.halt();
			}
			this.isDrained = false;
			addContributedLabels();
			this.node.start();
		}
		this.context.publishEvent(new GossipStartedEvent(this.node));
	}

	private void addContributedLabels() {
		try {
			this.node.cluster().updateMetadata(this::contribute);
		}
		catch (InvalidSettingException ex) {
			// Drop the cause, because its failure analyzer would blame a property.
			throw new IllegalArgumentException(
					"A MemberMetadataContributor bean has made the metadata " + ex.value() + ", but it " + ex.rule());
		}
	}

	private void contribute(Map<String, String> metadata) {
		this.contributed.forEach(metadata::remove);
		Map<String, String> before = new TreeMap<>(metadata);
		this.contributors.forEach((contributor) -> contributor.contribute(metadata));
		Map<String, String> additions = new TreeMap<>(metadata);
		additions.entrySet().removeAll(before.entrySet());
		this.contributed = additions;
	}

	private void requireJoin() {
		try {
			if (!this.node.services().awaitJoinAttempt()) {
				throw new GossipJoinFailedException(this.node.config().get(Settings.JOIN_TIMEOUT),
						this.node.diagnostics().status());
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
			this.node.drain(this.workTimeout);
			this.node.leave();
		}
	}

	/**
	 * Restarts the node without waiting for it to join. This brings back a node that has
	 * left, was rejected, or stopped after an internal error. A node that is still a
	 * member leaves first. Once the context has begun to close, this method does nothing.
	 */
	public void rejoin() {
		startNode(true);
	}

	/** Returns whether the context has started the node and not yet begun to stop it. */
	@Override
	public boolean isRunning() {
		return this.isRunning;
	}

	/** Runs before other listeners, so that a slow one cannot delay the handover. */
	@Override
	public int getOrder() {
		return HIGHEST_PRECEDENCE;
	}

	/**
	 * Starts draining before the beans of higher phases, such as message consumers, are
	 * stopped, so that a newly acquired key cannot start them again.
	 */
	@Override
	public void onApplicationEvent(ContextClosedEvent event) {
		if (this.context.equals(event.getApplicationContext())) {
			this.isClosing = true;
			var unused = this.node.drainAsync(this.workTimeout);
		}
	}

	/** Stops in the background, so that Spring's timeout for the phase applies. */
	@Override
	public void stop(Runnable callback) {
		NodeShutdown.inBackground(this.node, this::stop, callback);
	}

	/** Takes the node out of service. It remains a member until {@link #LEAVE_PHASE}. */
	@Override
	public void stop() {
		this.isRunning = false;
		this.isDrained = true;
		NodeServices services = this.node.services();
		long startNanos = services.nanoTime();
		boolean isCalled = isCalledByOthers();
		this.node.drain(this.workTimeout);
		if (isCalled) {
			pause(this.drainDelay.minusNanos(services.nanoTime() - startNanos));
		}
	}

	private boolean isCalledByOthers() {
		GossipCluster cluster = this.node.cluster();
		return this.node.phase() == NodePhase.JOINED && cluster.view().size() > 1
				&& cluster.localMember().metadata().containsKey(ServiceMetadata.HTTP_PORT);
	}

	/** Keeps the web server open for callers that have not heard of the shutdown yet. */
	private void pause(Duration duration) {
		try {
			this.node.services().await(this.destroyed, duration);
		}
		catch (TimeoutException | ExecutionException ex) {
			// The delay is over.
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * Cuts the drain delay short. The node is a separate bean and is closed afterwards.
	 */
	@Override
	public void destroy() {
		this.isClosing = true;
		this.destroyed.complete(null);
	}

}
