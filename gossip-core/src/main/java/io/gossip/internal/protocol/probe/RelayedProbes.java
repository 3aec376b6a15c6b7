package io.gossip.internal.protocol.probe;

import io.gossip.Address;
import io.gossip.internal.protocol.DeadlineHeap;
import org.jspecify.annotations.Nullable;

/**
 * The pings that this node sends as a helper, on behalf of other nodes. If the target
 * does not answer soon, this node tells the requester so by a NACK. It sends the NACK
 * early enough to arrive before the requester stops waiting. The number of these relayed
 * probes is limited.
 */
public final class RelayedProbes {

	/** The result if no relayed probe was found, or if there is no room for another. */
	public static final int NONE = -1;

	/**
	 * A request says how much time this node has for its answer. If the target is still
	 * silent after this share of it, this node sends a NACK.
	 */
	private static final double NACK_SHARE = 0.5;

	private final long[] requesters;

	private final @Nullable Address[] requesterAddresses;

	private final int[] requesterSequences;

	private final int[] sequences;

	private final long[] targets;

	private final boolean[] nacked;

	private final long[] endNanos;

	private final DeadlineHeap deadlines;

	public RelayedProbes(int capacity) {
		this.requesters = new long[capacity];
		this.requesterAddresses = new Address[capacity];
		this.requesterSequences = new int[capacity];
		this.sequences = new int[capacity];
		this.targets = new long[capacity];
		this.nacked = new boolean[capacity];
		this.endNanos = new long[capacity];
		this.deadlines = new DeadlineHeap(capacity);
	}

	/**
	 * Starts a relayed probe.
	 * @param requester the node that asks for the probe
	 * @param address the source of the request, which the answer is sent to
	 * @param requesterSequence the sequence number of the request
	 * @param sequence the sequence number of this node's ping
	 * @param target the member to ping
	 * @param budgetNanos how much time this node has for its answer
	 * @return the relayed probe, or {@link #NONE} if there is no room
	 */
	public int begin(long nowNanos, long requester, Address address, int requesterSequence, int sequence, long target,
			long budgetNanos) {
		for (int probe = 0; probe < this.requesters.length; probe++) {
			if (this.requesters[probe] == 0) {
				this.requesters[probe] = requester;
				this.requesterAddresses[probe] = address;
				this.requesterSequences[probe] = requesterSequence;
				this.sequences[probe] = sequence;
				this.targets[probe] = target;
				this.nacked[probe] = false;
				this.endNanos[probe] = nowNanos + budgetNanos;
				this.deadlines.set(probe, nowNanos + (long) (budgetNanos * NACK_SHARE));
				return probe;
			}
		}
		return NONE;
	}

	/** Returns the relayed probe that an answer belongs to, or {@link #NONE}. */
	public int find(int sequence, long target) {
		if (this.deadlines.isEmpty()) {
			return NONE;
		}
		for (int probe = 0; probe < this.requesters.length; probe++) {
			if (this.requesters[probe] != 0 && this.sequences[probe] == sequence && this.targets[probe] == target) {
				return probe;
			}
		}
		return NONE;
	}

	/** Ends a relayed probe. */
	public void end(int probe) {
		this.requesters[probe] = 0;
		this.requesterAddresses[probe] = null;
		this.deadlines.cancel(probe);
	}

	/**
	 * Returns a relayed probe for which a NACK is due now. Relayed probes that have
	 * expired are ended.
	 * @return the relayed probe, or {@link #NONE} if no NACK is due
	 */
	public int takeDueNack(long nowNanos) {
		while (!this.deadlines.isEmpty() && this.deadlines.firstDeadline() - nowNanos <= 0) {
			int probe = this.deadlines.firstKey();
			if (this.nacked[probe]) {
				end(probe);
				continue;
			}
			this.nacked[probe] = true;
			this.deadlines.set(probe, this.endNanos[probe]);
			return probe;
		}
		return NONE;
	}

	/** Returns whether no relayed probe is running. */
	public boolean isEmpty() {
		return this.deadlines.isEmpty();
	}

	/** Returns when to call {@link #takeDueNack}. A relayed probe must be running. */
	public long nextDeadline() {
		return this.deadlines.firstDeadline();
	}

	/** Returns the node that asked for the probe. */
	public long requester(int probe) {
		return this.requesters[probe];
	}

	/** Returns the address that the answer is sent to. */
	public Address requesterAddress(int probe) {
		Address address = this.requesterAddresses[probe];
		if (address == null) {
			throw new IllegalStateException("the relayed probe " + probe + " has ended");
		}
		return address;
	}

	/** Returns the sequence number of the request. */
	public int requesterSequence(int probe) {
		return this.requesterSequences[probe];
	}

	/** Returns the member that this node pings. */
	public long target(int probe) {
		return this.targets[probe];
	}

}
