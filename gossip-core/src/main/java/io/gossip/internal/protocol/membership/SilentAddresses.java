package io.gossip.internal.protocol.membership;

import java.time.Duration;
import java.util.BitSet;
import java.util.Map;
import java.util.TreeMap;

import io.gossip.Address;

/**
 * Limits the traffic to members that have never answered this node. Anybody with access
 * to the cluster can invent such members at the address of a third party, and claim a
 * long tolerated pause for them.
 *
 * <p>
 * After {@value #MAX_ATTEMPTS} unanswered pings or failed connections, an address is
 * <em>silent</em>, and gets nothing for a second. That backoff doubles after every two
 * further attempts, until a packet of the member arrives. A rumor about the member only
 * ends the current backoff, because one forged rumor reaches all nodes. The states of
 * members are not affected.
 */
public final class SilentAddresses {

	/** A member that loses half of all packets answers one of these 99 times in 100. */
	private static final int MAX_ATTEMPTS = 16;

	private static final long INITIAL_BACKOFF_NANOS = Duration.ofSeconds(1).toNanos();

	/** The longest backoff is about twelve days. */
	private static final int MAX_DOUBLINGS = 20;

	private final MembershipTable table;

	/** The slots of the members that have answered a ping at their current address. */
	private final BitSet answered = new BitSet();

	private final Map<Address, Attempts> unanswered = new TreeMap<>(MembershipTable.BY_ADDRESS);

	private long nowNanos;

	/** No backoff ends later. Most of the time, this spares each packet a lookup. */
	private long backoffsEndNanos;

	SilentAddresses(MembershipTable table) {
		this.table = table;
	}

	/** Sets the time of the input that the engine is about to handle. */
	public void onStep(long now) {
		this.nowNanos = now;
		if (this.unanswered.isEmpty()) {
			this.backoffsEndNanos = now;
		}
	}

	void onNewAddress(int slot) {
		this.answered.clear(slot);
		onRumorOfLife(slot);
	}

	/**
	 * Forgets an address that a record no longer has, unless another one still has it.
	 */
	void onAddressGone(Address address) {
		Attempts attempts = this.unanswered.get(address);
		if (attempts != null && (attempts.count < MAX_ATTEMPTS || !isInUse(address))) {
			this.unanswered.remove(address);
		}
	}

	private boolean isInUse(Address address) {
		return this.table.findAt(address, (slot) -> true) != MembershipTable.NO_SLOT;
	}

	/** Ends the limit for good, because a member has answered a ping from its address. */
	public void onAnswer(int slot) {
		this.answered.set(slot);
	}

	/**
	 * Starts the count again. The source of the packet is ignored, because a host with
	 * several addresses need not send from the one that it advertises.
	 */
	public void onPacket(int slot) {
		if (!this.unanswered.isEmpty()) {
			this.unanswered.remove(this.table.member(slot).address());
		}
	}

	/** Ends the current backoff, because another member says that this one is alive. */
	public void onRumorOfLife(int slot) {
		Attempts attempts = this.unanswered.isEmpty() ? null : this.unanswered.get(this.table.member(slot).address());
		if (attempts != null) {
			attempts.silentUntilNanos = this.nowNanos;
		}
	}

	/** Ends all current backoffs, because the network may have caused the silence. */
	public void onNetworkHealed() {
		this.unanswered.values().forEach((attempts) -> attempts.silentUntilNanos = this.nowNanos);
	}

	/** Returns whether nothing may be sent to the address of a member now. */
	public boolean isSilent(int slot) {
		if (this.backoffsEndNanos - this.nowNanos <= 0 || this.answered.get(slot)) {
			return false;
		}
		Attempts attempts = this.unanswered.get(this.table.member(slot).address());
		return attempts != null && attempts.silentUntilNanos - this.nowNanos > 0;
	}

	/** Notes a ping, which counts at once, or a frame, which counts if it fails. */
	public void onSent(int slot, boolean isPing) {
		if (!this.answered.get(slot)) {
			Address address = this.table.member(slot).address();
			this.unanswered.putIfAbsent(address, new Attempts(this.nowNanos));
			if (isPing) {
				onFailure(address);
			}
		}
	}

	/** Counts a failed connection, unless the address is not in doubt. */
	public void onFailure(Address address) {
		Attempts attempts = this.unanswered.get(address);
		if (attempts == null || attempts.silentUntilNanos - this.nowNanos > 0) {
			return;
		}
		int excess = ++attempts.count - MAX_ATTEMPTS;
		if (excess >= 0 && excess % 2 == 0) {
			attempts.silentUntilNanos = this.nowNanos + (INITIAL_BACKOFF_NANOS << Math.min(excess / 2, MAX_DOUBLINGS));
			this.backoffsEndNanos += Math.max(attempts.silentUntilNanos - this.backoffsEndNanos, 0);
		}
	}

	/** The attempts to reach one address since the last packet of a member there. */
	private static final class Attempts {

		private int count;

		private long silentUntilNanos;

		Attempts(long nowNanos) {
			this.silentUntilNanos = nowNanos;
		}

	}

}
