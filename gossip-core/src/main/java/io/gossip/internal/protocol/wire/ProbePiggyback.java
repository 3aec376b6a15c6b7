package io.gossip.internal.protocol.wire;

/**
 * A kind of message that a node adds to the pings and acks that it sends anyway. It gets
 * only the room that {@link Piggyback piggybacks} leave, and never causes an additional
 * packet.
 *
 * <p>
 * To add a kind, write one class and add it to the {@code Outbox} in {@code EngineParts}.
 */
public interface ProbePiggyback extends MessageReader {

	/** Adds a message to a ping or ack, unless there is nothing to tell or no room. */
	void attach(long nowNanos, PacketEncoder packet);

}
