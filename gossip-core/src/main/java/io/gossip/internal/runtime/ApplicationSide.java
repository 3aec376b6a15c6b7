package io.gossip.internal.runtime;

import io.gossip.internal.events.EventDispatcher;
import io.gossip.internal.events.MessageDispatcher;

/**
 * The parts of a node that serve the application: the queues of its listeners, the
 * cluster values and the shared gauges. If the node is stopped and started again, it
 * keeps them.
 *
 * @param events the queue of membership events
 * @param messages the queue of broadcasts and direct messages
 * @param values the cluster values
 * @param gauges the shared gauges
 */
record ApplicationSide(EventDispatcher events, MessageDispatcher messages, NodeValues values, NodeGauges gauges) {

	/**
	 * Called when the node starts. Accepts events and messages, and forgets the values
	 * and readings of the previous run.
	 */
	void open() {
		this.events.open();
		this.messages.open();
		this.values.open();
		this.gauges.open();
	}

	/**
	 * Called when the node stops. Discards everything that still waits for listeners, and
	 * ends the threads of the listeners.
	 */
	void close() {
		this.events.close();
		this.messages.close();
		this.values.close();
		this.gauges.close();
	}

	/**
	 * Returns figures about the membership events, and the number of exceptions that
	 * listeners of events, messages and values threw.
	 */
	EventStatistics statistics() {
		long errors = this.events.listenerErrors() + this.messages.listenerErrors() + this.values.listenerErrors();
		return new EventStatistics(this.events.queued(), this.events.coalesced(), errors);
	}

}
