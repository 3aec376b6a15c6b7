package io.gossip.simulator;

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
	 * @param simulation the simulation
	 * @param node the node that made the step
	 * @return a description of the violation, or null if the rule holds
	 */
	default @Nullable String afterStep(Simulation simulation, SimulatedNode node) {
		return null;
	}

	/**
	 * Checks a membership event.
	 * @param simulation the simulation
	 * @param observer the node that emitted the event
	 * @param event the event
	 * @return a description of the violation, or null if the rule holds
	 */
	default @Nullable String onEvent(Simulation simulation, SimulatedNode observer, ClusterEvent event) {
		return null;
	}

	/**
	 * Checks a packet that a node sends.
	 * @param simulation the simulation
	 * @param sender the node that sends the packet
	 * @param datagram whether the packet is a UDP datagram rather than a TCP frame
	 * @param length the length of the packet in bytes
	 * @return a description of the violation, or null if the rule holds
	 */
	default @Nullable String onSend(Simulation simulation, SimulatedNode sender, boolean datagram, int length) {
		return null;
	}

	/**
	 * Inspects a packet before its receiver handles it.
	 * @param simulation the simulation
	 * @param receiver the node that receives the packet
	 * @param buffer the packet, starting at offset zero; valid only during this call
	 * @param length the length of the packet in bytes
	 */
	default void onReceive(Simulation simulation, SimulatedNode receiver, byte[] buffer, int length) {
	}

	/**
	 * Inspects the state of a node before its process stops.
	 * @param simulation the simulation
	 * @param node the node that is about to stop
	 */
	default void beforeStop(Simulation simulation, SimulatedNode node) {
	}

}
