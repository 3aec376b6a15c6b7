package io.gossip.simulator;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.gossip.Address;
import io.gossip.ClusterEvent;
import io.gossip.ClusterView;
import io.gossip.GossipCluster;
import io.gossip.MemberState;
import io.gossip.NodeId;
import io.gossip.NodePhase;
import io.gossip.Topic;
import io.gossip.node.GossipNode;
import io.gossip.simulator.internal.world.Node;
import org.jspecify.annotations.Nullable;

/**
 * A simulated node: a host with a process that runs the real protocol. A test injects
 * faults through its methods, and attaches application code to {@link #cluster()}. This
 * class is not thread-safe.
 */
public final class SimulatedNode {

	private final Node node;

	SimulatedNode(Node node) {
		this.node = node;
	}

	/** Returns the zero-based index of the node. */
	public int index() {
		return this.node.index();
	}

	/** Returns the name, such as {@code node-7}. */
	public String name() {
		return this.node.name();
	}

	/** Returns the identity, which stays the same across restarts. */
	public NodeId id() {
		return this.node.id();
	}

	/** Returns the zero-based index of the node's zone. */
	public int zoneIndex() {
		return this.node.zoneIndex();
	}

	/** Returns the current address. */
	public Address address() {
		return this.node.address();
	}

	/** Returns whether the process is running. A paused process counts as running. */
	public boolean isRunning() {
		return this.node.isRunning();
	}

	/** Returns whether the process is running and not paused. */
	public boolean isResponsive() {
		return this.node.isResponsive();
	}

	/** Returns the phase of the node in its lifecycle. */
	public NodePhase phase() {
		return this.node.phase();
	}

	/**
	 * Returns the members that this node sees.
	 * @throws IllegalStateException if the process is not running
	 */
	public ClusterView view() {
		return this.node.view();
	}

	/**
	 * Returns the state of another node as this node sees it, or null if it is unknown.
	 */
	public @Nullable MemberState stateOf(SimulatedNode other) {
		return this.node.stateOf(other.node);
	}

	/**
	 * Returns the API for application code, with the same implementation as in
	 * production. Its listeners run in virtual time, on the thread that calls
	 * {@link Simulation#run}, and only while the simulation runs. A blocking method, such
	 * as {@link Topic#send}, runs the simulation until it returns, whereas waiting for
	 * the stage of an {@code Async} method does not, and would hang. As in production, an
	 * exception in a listener is only logged, so record what listeners see and assert on
	 * that afterwards.
	 *
	 * <p>
	 * The object stays the same across {@link #crash()} and {@link #restart()}, together
	 * with its subscriptions. To see a node's first events, call this method before the
	 * node starts.
	 */
	public GossipCluster cluster() {
		return this.node.cluster();
	}

	/**
	 * Returns the node behind {@link #cluster()}, for code that needs its lifecycle or
	 * diagnostics. Once it has been closed, this node cannot start again.
	 * @throws IllegalStateException if the first call is made while the node is paused
	 */
	public GossipNode gossipNode() {
		return this.node.gossipNode();
	}

	/**
	 * Returns the events of one kind that the node has emitted, in order and across
	 * restarts, unless {@linkplain SimulationBuilder#recordsEvents recording} is turned
	 * off.
	 */
	public <E extends ClusterEvent> List<E> events(Class<E> kind) {
		return this.node.events(kind);
	}

	/** Starts the process at the current address, unless it is already running. */
	public void start() {
		this.node.start();
	}

	/** Kills the process. The host stays up and refuses connections. */
	public void crash() {
		this.node.crash();
	}

	/**
	 * Powers off the host, so that connections to it time out instead of being refused.
	 */
	public void vanish() {
		this.node.vanish();
	}

	/**
	 * Restarts the process without persisted state, so that it loses its incarnation and
	 * content version.
	 */
	public void restart() {
		this.node.restart();
	}

	/** Restarts the process at an address that was never used before. */
	public void restartElsewhere() {
		this.node.restartElsewhere();
	}

	/** Leaves the cluster gracefully. The process stops once the node has left. */
	public void leave() {
		this.node.leave();
	}

	/**
	 * Replaces all labels in the metadata of the node. {@link GossipCluster#putMetadata}
	 * changes one.
	 * @throws IllegalArgumentException if the labels are too large, or a key begins with
	 * {@code gossip.}
	 */
	public void replaceMetadata(Map<String, String> metadata) {
		this.node.replaceMetadata(metadata);
	}

	/**
	 * Pauses the process, if it is running, until {@link #resume()} is called. Datagrams
	 * are lost if too many queue up in the meantime.
	 */
	public void pause() {
		this.node.pause();
	}

	/**
	 * Pauses the process for the given virtual time, without shortening a longer pause
	 * that is already in effect.
	 */
	public void pause(Duration duration) {
		this.node.pause(duration);
	}

	/** Resumes a paused process. */
	public void resume() {
		this.node.resume();
	}

	/**
	 * Sets how far the wall clock of the host is ahead of the simulation's, which starts
	 * at 2026-01-01T00:00:00Z. A negative offset makes it slow. Timers are not affected.
	 */
	public void setClockOffset(Duration offset) {
		this.node.clockOffset(Objects.requireNonNull(offset, "offset"));
	}

	Node node() {
		return this.node;
	}

	@Override
	public String toString() {
		return name();
	}

}
