package io.gossip.simulator.internal.network;

/**
 * The kinds of simulated events, and what the fields of each event mean. The epoch is a
 * number that changes when a process starts or stops. If an event has an old epoch, it
 * was meant for an earlier process and is ignored.
 */
public enum EventKind {

	/** A datagram arrives. Target: host. Argument: host of the sender. */
	DATAGRAM,

	/**
	 * A frame arrives. Target: host. Argument: how often its delivery has failed. Value:
	 * connection and direction.
	 */
	FRAME,

	/**
	 * A connection is being opened, or may have become idle. Argument: step and attempt.
	 * Value: connection.
	 */
	CONNECTION,

	/**
	 * A process learns that it could not deliver a frame. Target: node. Argument: epoch
	 * and reason. Value: address of the peer.
	 */
	UNREACHABLE,

	/** A timer of a process may be due. Target: node. Argument: epoch. */
	TIMER,

	/**
	 * A slow or resumed process handles its next input. Target: node. Argument: epoch.
	 */
	WORK,

	/** An action of a test or scenario runs. Argument: its number in {@link Slots}. */
	ACTION

}
