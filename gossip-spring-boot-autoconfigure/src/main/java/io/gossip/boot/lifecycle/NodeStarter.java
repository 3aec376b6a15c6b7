package io.gossip.boot.lifecycle;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.gossip.GossipException;
import io.gossip.Internal;
import io.gossip.NodePhase;
import io.gossip.ServiceMetadata;
import io.gossip.boot.GossipJoinFailedException;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.spi.NodeServices;
import io.gossip.spi.NodeStart;
import org.jspecify.annotations.Nullable;

import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.BeanCurrentlyInCreationException;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Starts the node, either in its lifecycle phase or early, when the application first
 * reads the members or uses a value. After an early start, the instance is not ready and
 * its events are held until the normal start. Any thread may use this class during the
 * refresh. The only beans that it creates are the {@linkplain Guard guards}.
 *
 * @hidden
 */
@Internal
public final class NodeStarter implements DisposableBean {

	final List<NodeParticipant> participants;

	private final GossipNode node;

	private final NodeServices services;

	private final NodeStart start;

	private final ConfigurableApplicationContext context;

	private volatile Stage stage = Stage.NEW;

	/** Whether this class, rather than {@link Readiness}, has said "not ready". */
	private volatile boolean hasMarked;

	NodeStarter(GossipNode node, List<NodeParticipant> participants, ConfigurableApplicationContext context) {
		this.participants = new CopyOnWriteArrayList<>(participants);
		this.node = node;
		this.services = node.services();
		this.start = this.services.start();
		this.context = context;
	}

	public void add(NodeParticipant participant) {
		this.participants.add(participant);
	}

	/** Returns whether a use of the cluster may have to wait for a start. */
	public boolean isStarting() {
		return this.stage == Stage.EARLY || !hasAttempted();
	}

	/** Once the first attempt to join is over no use waits, not even during a rejoin. */
	private boolean hasAttempted() {
		return switch (this.stage) {
			case NEW -> false;
			case EARLY -> this.start.isJoinAttemptOver() || findEarlyRefusal() != null;
			case NORMAL -> this.start.isJoinAttemptOver();
			case OVER -> true;
		};
	}

	/** Returns the refusal for which {@link #startOnDemand()} has halted the node. */
	private GossipException.@Nullable NotTrusted findEarlyRefusal() {
		boolean isHalted = isStartedEarly() && this.node.phase() == NodePhase.STOPPED;
		return (isHalted && !this.node.config().get(Settings.JOIN_REQUIRED)) ? this.start.refusal() : null;
	}

	/**
	 * Starts the node unless that has been done, and waits for its first attempt to join.
	 * @throws GossipJoinFailedException if the node must join, and cannot
	 * @throws GossipException.NotTrusted if a seed refuses a node that starts early,
	 * except in protected mode
	 */
	public void startOnDemand() {
		if (hasAttempted() || this.context.isClosed()) {
			return;
		}
		startGuards(this.context);
		synchronized (this) {
			if (this.stage == Stage.NEW) {
				this.stage = Stage.EARLY;
				this.start.setEventsHeld(true);
				this.services.updateLibraryMetadata((entries) -> this.hasMarked |= entries
					.putIfAbsent(ServiceMetadata.NOT_READY, ServiceMetadata.STARTING) == null);
			}
		}
		// Only the normal start gives a rejected node another try.
		if (this.node.phase() != NodePhase.CONFLICT) {
			this.node.start();
		}
		// As long as it runs, other instances with the same wrong key could join it.
		if (awaitAttempt() instanceof GossipException.NotTrusted refusal && isStartedEarly()
				&& !this.node.config().isProtectedMode()) {
			this.node.halt();
			throw refusal;
		}
	}

	/**
	 * Like {@link #startOnDemand()}, but returns at once if the node has got its address,
	 * because a seed provider may ask for that while the join is waiting for the seeds.
	 */
	public void startForLocalMember() {
		boolean awaitsStart = this.stage == Stage.NEW && this.node.phase() == NodePhase.STOPPED;
		if (awaitsStart || this.node.cluster().view().size() == 0) {
			startOnDemand();
		}
	}

	/** They are looked up this late so that their dependencies may inject the cluster. */
	public static void startGuards(ApplicationContext context) {
		try {
			context.getBeanProvider(Guard.class).forEach(Guard::start);
		}
		catch (BeanCreationException ex) {
			if (!ex.contains(BeanCurrentlyInCreationException.class)) {
				throw ex;
			}
			IllegalStateException failure = new IllegalStateException("The revocation store needs the running cluster,"
					+ " but the node must read the revocations before it starts. Neither the store nor a bean that it"
					+ " depends on may use localMember(), view(), cluster values or service discovery while it is being"
					+ " created.\nThis can happen if you tag all meters with the member's name, and the DataSource"
					+ " depends on the MeterRegistry. In that case, give each instance its own gossip.node.name, and"
					+ " use that for the tag");
			// As the cause, it would make Spring Boot replace this message with its own.
			failure.addSuppressed(ex);
			throw failure;
		}
	}

	/**
	 * Allows an early start again, because a stopped context is being started. Until
	 * then, reading the cluster must not open its sockets.
	 */
	synchronized void expectStart() {
		if (isStartedNormally()) {
			this.stage = Stage.NEW;
		}
	}

	public boolean isStartedNormally() {
		return this.stage == Stage.NORMAL || this.stage == Stage.OVER;
	}

	/** Returns whether the start has succeeded or failed. */
	public boolean hasEnded() {
		return this.stage == Stage.OVER;
	}

	boolean isStartedEarly() {
		return this.stage == Stage.EARLY;
	}

	/** Performs the normal start, without waiting for the join. */
	void start() {
		GossipException.NotTrusted refusal = findEarlyRefusal();
		if (refusal != null) {
			// The application has caught it at its first use of the cluster.
			throw refusal;
		}
		startGuards(this.context);
		synchronized (this) {
			this.stage = (this.stage == Stage.OVER) ? Stage.OVER : Stage.NORMAL;
		}
		this.start.setEventsHeld(false);
		if (this.hasMarked) {
			this.hasMarked = false;
			this.services.updateLibraryMetadata(
					(entries) -> entries.remove(ServiceMetadata.NOT_READY, ServiceMetadata.STARTING));
		}
		// A node that was rejected after its early start tries again.
		this.node.start();
		this.participants.forEach(NodeParticipant::afterStart);
	}

	/**
	 * Ends the start. While a failed context is destroyed, no bean may start the node
	 * again.
	 */
	public synchronized void endStart() {
		this.stage = Stage.OVER;
	}

	@Override
	public void destroy() {
		endStart();
	}

	/**
	 * Waits until the node has joined, or its first attempt to join has failed.
	 * @return why a node that is not required to join was rejected, or null
	 */
	@Nullable GossipException awaitAttempt() {
		GossipException rejection = null;
		if (this.node.config().get(Settings.JOIN_REQUIRED)) {
			requireJoin();
		}
		else {
			try {
				this.start.awaitJoinAttempt();
			}
			catch (GossipException ex) {
				rejection = ex;
			}
		}
		return rejection;
	}

	private void requireJoin() {
		try {
			if (!this.start.awaitJoinAttempt()) {
				throw new GossipJoinFailedException(this.node.config().get(Settings.JOIN_TIMEOUT),
						this.node.diagnostics().status());
			}
		}
		catch (RuntimeException ex) {
			this.node.halt();
			throw ex;
		}
	}

	/**
	 * A bean that must be in force before the node opens its port.
	 *
	 * @hidden
	 */
	@Internal
	public interface Guard {

		/** Returns when it is in force. Several threads may call this, and repeatedly. */
		void start();

	}

	private enum Stage {

		NEW, EARLY, NORMAL,

		/** The start has succeeded or failed. */
		OVER

	}

}
