package io.gossip.internal.runtime;

import io.gossip.Address;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.protocol.UnreachableReason;

/**
 * Receives packets and failures from the sockets of a node, on the event loop. The buffer
 * of a packet is valid only during the call.
 */
public interface Inbound {

	/** A datagram arrived. */
	void onDatagram(Address from, byte[] buffer, int offset, int length);

	/** A frame arrived. */
	void onFrame(Address from, byte[] buffer, int offset, int length);

	/** Frames to an address could not be delivered. */
	void onUnreachable(Address to, UnreachableReason why);

	/** The UDP send queue has become too long (false), or is short again (true). */
	void onWritable(boolean writable);

	/** A packet was dropped, or a connection was refused or closed. */
	void onDropped(DropReason reason);

}
