package io.gossip.internal.protocol;

import java.time.Instant;

import io.gossip.Address;
import io.gossip.ClusterEvent;
import io.gossip.ClusterValueChanged;
import io.gossip.internal.counters.TrafficClass;

/**
 * The actions that the engine performs through its driver, which has the sockets and the
 * clock. The engine calls these methods only while it handles an input. Implementations
 * must not call the engine.
 */
public interface Effects {

	/**
	 * Sends a datagram. It may get lost.
	 * @param to the address of the receiver
	 * @param trafficClass the purpose of the datagram, for byte limits and metrics
	 * @param buffer the bytes; the engine overwrites them after this method returns
	 * @param offset the position of the first byte
	 * @param length the number of bytes
	 */
	void sendDatagram(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length);

	/**
	 * Sends a frame, which is a packet on a connection. Frames arrive reliably and in
	 * order. If sending fails, the driver reports it through {@code onUnreachable}. If a
	 * connection to or from {@code to} is open, the frame is sent on that connection.
	 * Otherwise, the driver opens one.
	 * @param to the address of the receiver
	 * @param trafficClass the purpose of the frame, for byte limits and metrics
	 * @param buffer the bytes; the engine overwrites them after this method returns
	 * @param offset the position of the first byte
	 * @param length the number of bytes
	 */
	void sendFrame(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length);

	/**
	 * Stops using the established connection to an address, if there is one, so that the
	 * next frame opens another. Frames that are on their way still arrive if they can.
	 */
	default void disconnect(Address to) {
	}

	/**
	 * Begins to look up the seeds. The driver passes the result to the engine when it has
	 * one. Until then, the engine asks again only if it loses its last member.
	 */
	default void lookUpSeeds() {
	}

	/**
	 * Returns the time of the wall clock, which bounds the timestamps of received values.
	 */
	default Instant now() {
		return Instant.EPOCH;
	}

	/**
	 * Publishes an event. Listeners receive it after the engine has handled the input.
	 */
	void emit(ClusterEvent event);

	/**
	 * Reports a finding, which the driver handles after the engine has handled the input.
	 */
	default void report(Finding finding) {
	}

	/**
	 * Delivers an application message. Listeners receive it after the engine has handled
	 * the input. The message may point into the input, so it is valid only until the
	 * driver reuses that buffer.
	 */
	default void deliver(GossipMessage message) {
	}

	/**
	 * Publishes a change of a cluster value. Listeners receive it after the engine has
	 * handled the input.
	 */
	default void changed(ClusterValueChanged change) {
	}

}
