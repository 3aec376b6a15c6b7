package io.gossip.simulator.internal.world;

import io.gossip.ClusterEvent;
import org.jspecify.annotations.Nullable;

/**
 * A rule that must hold after every step of every node. In a step, a node handles one
 * input, such as a packet, a timer or a call. Because the checks run so often, they must
 * be cheap.
 */
public interface Invariant {

	/**
	 * Checks the state of a node after a step.
	 * @param world the simulated world
	 * @param node the node that made the step
	 * @return a description of the violation, or null if the rule holds
	 */
	default @Nullable String afterStep(World world, Node node) {
		return null;
	}

	/**
	 * Checks a membership event.
	 * @param world the simulated world
	 * @param observer the node that emitted the event
	 * @param event the event
	 * @return a description of the violation, or null if the rule holds
	 */
	default @Nullable String onEvent(World world, Node observer, ClusterEvent event) {
		return null;
	}

	/**
	 * Checks a packet that a node sends.
	 * @param world the simulated world
	 * @param sender the node that sends the packet
	 * @param datagram whether the packet is a UDP datagram rather than a TCP frame
	 * @param buffer the packet; valid only during this call
	 * @param offset the position of its first byte
	 * @param length the length of the packet in bytes
	 * @return a description of the violation, or null if the rule holds
	 */
	default @Nullable String onSend(World world, Node sender, boolean datagram, byte[] buffer, int offset, int length) {
		return null;
	}

	/**
	 * Inspects a packet before its receiver handles it.
	 * @param world the simulated world
	 * @param receiver the node that receives the packet
	 * @param datagram whether the packet is a UDP datagram rather than a TCP frame
	 * @param buffer the packet, starting at offset zero; valid only during this call
	 * @param length the length of the packet in bytes
	 * @param arrivedNanos when the packet arrived, which is in the past if it has waited
	 * for a paused or slow process
	 */
	default void onReceive(World world, Node receiver, boolean datagram, byte[] buffer, int length, long arrivedNanos) {
	}

	/**
	 * Inspects the state of a node before its process stops.
	 * @param world the simulated world
	 * @param node the node that is about to stop
	 */
	default void beforeStop(World world, Node node) {
	}

}
