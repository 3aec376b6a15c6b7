package io.gossip.internal.protocol.membership;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;

import io.gossip.MemberState;
import io.gossip.Zone;

/**
 * Records which zones are unreachable, and which failures this node has only
 * <em>deduced</em>. If many members are silent at once, for example a whole zone, this
 * node marks them as failed without proof. It does not tell other members of such
 * failures, because the network may be the cause.
 */
public final class UnreachableZones {

	private final MembershipTable table;

	private final PerZone<Reach> reaches = new PerZone<>(Reach::new);

	private int count;

	/** The slots of the members whose failure is only deduced, see {@link #deduce}. */
	private final BitSet deduced = new BitSet();

	/** The slots of the deduced failures that are due to the timeout of a zone. */
	private final BitSet expired = new BitSet();

	/** The slots of the members that have failed with evidence of a crash. */
	private final BitSet crashed = new BitSet();

	public UnreachableZones(MembershipTable table) {
		this.table = table;
	}

	/** Records that a zone is unreachable. */
	public void add(long nowNanos, int zone) {
		this.count += contains(zone) ? 0 : 1;
		this.reaches.of(zone).isUnreachable = true;
		this.reaches.of(zone).sinceNanos = nowNanos;
		this.table.touch();
	}

	/** Records that a zone is reachable again. */
	public void remove(int zone) {
		this.count -= contains(zone) ? 1 : 0;
		this.reaches.of(zone).isUnreachable = false;
		this.table.touch();
	}

	/** Forgets a zone whose number is released. */
	public void forget(int zone) {
		remove(zone);
		this.reaches.forget(zone);
	}

	/** Returns whether a zone is unreachable. */
	public boolean contains(int zone) {
		return this.count > 0 && this.reaches.of(zone).isUnreachable;
	}

	/** Returns whether all zones are reachable. */
	public boolean isEmpty() {
		return this.count == 0;
	}

	/** Returns when a zone became unreachable. */
	public long sinceNanos(int zone) {
		return this.reaches.of(zone).sinceNanos;
	}

	/** Returns whether the zone of a member is reachable. */
	public boolean isReachable(int slot) {
		return !contains(this.table.zone(slot));
	}

	/**
	 * Returns whether this node ignores the claim that a member is suspect or failed,
	 * because the member's zone is unreachable.
	 */
	public boolean defers(int slot, MemberState claimed) {
		return (claimed == MemberState.SUSPECT || claimed == MemberState.FAILED) && !isReachable(slot);
	}

	/**
	 * Records that the failure of a member is only deduced: this node marked the member
	 * as failed because many members were silent at once.
	 */
	public void deduce(int slot) {
		this.deduced.set(slot);
	}

	/**
	 * Records that a member whose failure is deduced has <em>expired</em>: its zone has
	 * been unreachable for too long.
	 */
	public void expire(int slot) {
		this.expired.set(slot);
	}

	/** Returns whether a member has expired, see {@link #expire}. */
	public boolean hasExpired(int slot) {
		return this.expired.get(slot);
	}

	/** Records that a member has failed with evidence of a crash. */
	public void markCrashed(int slot) {
		this.crashed.set(slot);
	}

	/** Returns whether a member has failed with evidence of a crash. */
	public boolean hasCrashed(int slot) {
		return this.crashed.get(slot);
	}

	/**
	 * Removes the marks of {@link #deduce}, {@link #expire} and {@link #markCrashed},
	 * because the member has a new state or leaves the table.
	 */
	public void settle(int slot) {
		this.deduced.clear(slot);
		this.expired.clear(slot);
		this.crashed.clear(slot);
	}

	/** Returns whether the failure of any member is only deduced, see {@link #deduce}. */
	public boolean isAnyDeduced() {
		return !this.deduced.isEmpty();
	}

	/** Returns whether the failure of a member is only deduced, see {@link #deduce}. */
	public boolean isDeduced(int slot) {
		return this.deduced.get(slot);
	}

	/** Returns the unreachable zones. */
	public List<Zone> zones() {
		if (isEmpty()) {
			return List.of();
		}
		List<Zone> zones = new ArrayList<>();
		for (int zone = 1; zone <= this.table.zones().count(); zone++) {
			if (contains(zone)) {
				zones.add(this.table.zones().zone(zone));
			}
		}
		return List.copyOf(zones);
	}

	/** Whether a zone can be reached. */
	private static final class Reach {

		private boolean isUnreachable;

		private long sinceNanos;

	}

}
