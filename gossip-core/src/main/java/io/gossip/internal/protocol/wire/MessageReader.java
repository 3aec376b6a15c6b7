package io.gossip.internal.protocol.wire;

/**
 * Checks and handles a kind of message that is not a {@link MessageType}, such as the
 * changes of cluster values. The package that needs the messages implements this
 * interface, so that the decoder need not know their format. Nodes without a reader for
 * the code of a message skip the message.
 */
public interface MessageReader {

	/** Returns the code of the messages, which no other kind uses. */
	int code();

	/**
	 * Checks a received message. If the message is malformed, this method must call
	 * {@link WireReader#fail}.
	 */
	void check(WireReader body);

	/**
	 * Handles a received message that has passed {@link #check}.
	 * @param isFrame whether the message has come over a connection
	 */
	void take(long nowNanos, PacketHeader header, boolean isFrame, WireReader body);

}
