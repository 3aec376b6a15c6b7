package io.gossip.simulator.internal.world;

import io.gossip.ClusterEvent;

/**
 * Receives the membership events of all nodes. It is called after the node has handled
 * the input that caused the event.
 */
@FunctionalInterface
public interface SimulationListener {

	/**
	 * Handles an event.
	 * @param observer the node that emitted the event
	 * @param atNanos the virtual time of the event, in nanoseconds
	 * @param event the event
	 */
	void onEvent(Node observer, long atNanos, ClusterEvent event);

}
