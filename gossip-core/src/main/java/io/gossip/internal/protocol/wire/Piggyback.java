package io.gossip.internal.protocol.wire;

/**
 * A kind of message that spreads through the cluster, on pings and acks with room to
 * spare and in packets of its own. A node sends each message to several members, which
 * pass it on.
 *
 * <p>
 * To add a kind, write one class and add it to the {@code Outbox} in {@code EngineParts}.
 * The class has a {@link #code()} from the table in {@link MessageType}, and reads its
 * messages itself. Nodes that do not know the code skip the message.
 */
public interface Piggyback extends MessageReader {

	/**
	 * The code of piggybacks whose messages have their own methods in
	 * {@link MessageHandler}, such as updates and broadcasts.
	 */
	int TYPED = 0;

	/** Returns the code of the messages, or {@link #TYPED}. */
	@Override
	default int code() {
		return TYPED;
	}

	/** Returns how many messages wait to be sent. */
	int size();

	/** Returns how many of the waiting messages this node has never sent. */
	int fresh();

	/**
	 * Returns whether the byte budget of these messages allows this node to send some
	 * now.
	 */
	boolean isGranted(long nowNanos);

	/**
	 * Writes messages to a packet until it is full.
	 * @param receiver the identity of the receiver
	 * @param sendsLimit how many times a node sends one message
	 * @return the number of messages written
	 */
	int fill(PacketEncoder packet, long nowNanos, long receiver, int sendsLimit);

	/**
	 * Writes only messages that this node has never sent. The same packet goes to several
	 * receivers.
	 * @return the number of messages written
	 */
	int fillFresh(PacketEncoder packet, long nowNanos, int receivers, int sendsLimit);

	/** Subtracts sent bytes from the byte budget of these messages. */
	void pay(long nowNanos, int bytes);

	/** Removes all messages, because no other member needs them. */
	void clear();

	/** Removes messages that are too old to send. */
	default void expire(long nowNanos) {
	}

	@Override
	default void check(WireReader body) {
		body.fail();
	}

	@Override
	default void take(long nowNanos, PacketHeader header, boolean isFrame, WireReader body) {
	}

}
