package io.gossip.internal.events;

import io.gossip.ClusterEvent;
import io.gossip.ClusterValueChanged;
import io.gossip.ClusterView;
import io.gossip.NodePhase;
import io.gossip.internal.protocol.Finding;

/**
 * How a feature or a monitor follows a running node. After each step of the engine, the
 * methods that apply are called in the order in which they are declared here, each on all
 * listeners before the next. The events of a node that cannot join come in between.
 *
 * <p>
 * They run on the node thread and must not block, and an exception within a step stops
 * the node. Only the change to {@link NodePhase#STOPPED} may come on another thread, if
 * the node thread is stuck or gone.
 */
public interface NodeListener {

	/** Handles a finding of the engine or the transport, until the node has left. */
	default void onFinding(Finding finding) {
	}

	/** Handles a new view while the node is a member, or is just becoming one. */
	default void onView(ClusterView previous, ClusterView view) {
	}

	default void onValue(ClusterValueChanged change) {
	}

	/** Prepares for a phase that other threads cannot see yet. */
	default void beforePhase(NodePhase phase) {
	}

	/** Handles an event, whose change is already visible in the view and the phase. */
	default void onEvent(ClusterEvent event) {
	}

	/** Acts on a phase whose event all listeners have had. */
	default void afterPhase(NodePhase phase) {
	}

}
