package io.gossip.internal.protocol.join;

import io.gossip.Address;

/**
 * Sends the cluster values to a joiner, or to a member that stays when this node leaves.
 */
@FunctionalInterface
public interface ValueSender {

	/**
	 * Sends all values over a connection, ahead of the next frame to that address.
	 * @return the number of bytes sent, which is zero if there are no values
	 */
	int send(long nowNanos, Address to, long receiver);

}
