package io.gossip.simulator.internal.network;

/**
 * An event, such as the arrival of a packet, that waits because its process is paused or
 * slow. {@link EventKind} explains the fields.
 *
 * @param kind the kind of the event
 * @param argument the argument of the event
 * @param packet the packet, or {@link PacketSlab#NONE}
 * @param value the value of the event
 * @param arrivedNanos when the event began to wait
 */
public record Input(EventKind kind, int argument, int packet, long value, long arrivedNanos) {
}
