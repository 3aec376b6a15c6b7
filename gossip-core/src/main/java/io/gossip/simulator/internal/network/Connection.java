package io.gossip.simulator.internal.network;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import io.gossip.Address;

/**
 * A connection between two processes. It is reliable and ordered until it closes. The
 * client is the process that opened it.
 */
public final class Connection {

	static final int FROM_CLIENT = 0;

	static final int FROM_SERVER = 1;

	public enum Phase {

		CONNECTING, OPEN, CLOSED

	}

	/**
	 * The value of {@link #id} when the connection is closed and no event refers to it
	 * any more.
	 */
	static final int FORGOTTEN = -1;

	/** The number by which events name this connection. */
	int id;

	final NetworkNode client;

	final int clientEpoch;

	final int serverHost;

	/**
	 * The address of the client as the server sees it. Its port is unique to this
	 * connection.
	 */
	final Address ephemeral;

	final long startedNanos;

	/** Frames that wait until the connection is open. */
	final ArrayDeque<Integer> waiting = new ArrayDeque<>(2);

	public Phase phase = Phase.CONNECTING;

	/** Whether the client has stopped sending on this connection. */
	boolean isRetired;

	int serverEpoch;

	long usedNanos;

	/** Whether the server sent the last frame. The client then has its answer. */
	boolean answered;

	/** The number of events in the heap that refer to this connection. */
	int eventsPending;

	private final long[] sendFreeNanos = new long[2];

	private final long[] arrivedNanos = new long[2];

	private final long[] stalledNanos = new long[2];

	private final List<Consumer<Boolean>> onConnected = new ArrayList<>(0);

	Connection(NetworkNode client, int serverHost, Address ephemeral, long nowNanos) {
		this.client = client;
		this.clientEpoch = client.epoch();
		this.serverHost = serverHost;
		this.ephemeral = ephemeral;
		this.startedNanos = nowNanos;
		this.usedNanos = nowNanos;
	}

	/**
	 * Returns when the last byte of a frame is sent. If earlier frames are still being
	 * sent, this one waits.
	 */
	long departure(int direction, long nowNanos, long transmissionNanos) {
		long departs = Math.max(nowNanos, this.sendFreeNanos[direction]) + transmissionNanos;
		this.sendFreeNanos[direction] = departs;
		return departs;
	}

	/** Returns when a frame arrives. It cannot overtake the frame before it. */
	long arrival(int direction, long earliestNanos) {
		long arrives = Math.max(earliestNanos, this.arrivedNanos[direction]);
		this.arrivedNanos[direction] = arrives;
		return arrives;
	}

	/** Returns the time until which a lost frame delays all frames in this direction. */
	long stalledNanos(int direction) {
		return this.stalledNanos[direction];
	}

	void stall(int direction, long untilNanos) {
		this.stalledNanos[direction] = untilNanos;
		this.arrivedNanos[direction] = Math.max(this.arrivedNanos[direction], untilNanos);
	}

	/** Adds an action that learns whether the connection could be opened. */
	public void onConnected(Consumer<Boolean> action) {
		this.onConnected.add(action);
	}

	/** Ends the attempt to connect, or closes the connection. */
	void enter(Phase next) {
		this.phase = next;
		this.onConnected.forEach((action) -> action.accept(next == Phase.OPEN));
		this.onConnected.clear();
	}

}
