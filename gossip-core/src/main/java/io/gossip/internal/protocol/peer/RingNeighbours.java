package io.gossip.internal.protocol.peer;

import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;

import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.membership.ViewHash;

/**
 * Finds this node's neighbors in several rings. A ring is a circle of all members,
 * ordered by a hash of their identity. Each ring uses a different hash. Nodes with equal
 * views compute equal rings. Each node pushes a new update immediately to the next member
 * in each ring (its successors), so that the update reaches all members with few
 * duplicates. A node also probes its successors among all members regularly, so it knows
 * which of them are slow.
 *
 * <p>
 * The rings of observers and subjects are the monitoring topology of Rapid (Suresh et
 * al., USENIX ATC 2018, section 4.1).
 *
 * <p>
 * Only this node's own neighbors are stored. A new member costs one comparison per ring.
 * If a neighbor becomes suspect, fails or leaves, the whole table is scanned once.
 */
public final class RingNeighbours {

	/** The value instead of the number of a ring if there is none. */
	public static final int NO_RING = -1;

	/** The maximum number of rings. */
	public static final int MAX_RINGS = 16;

	/** The slot of this node in the member table. */
	private static final int OWN_SLOT = 0;

	private final MembershipTable table;

	private final IntPredicate reachable;

	private final long selfId;

	/** The slot of this node's successor in each ring. */
	private final int[] successors;

	/**
	 * The slot of this node's successor in each ring, if only members of its own zone
	 * count.
	 */
	private final int[] nearSuccessors;

	/**
	 * The slots of the members that this node observes, which means that it probes them
	 * regularly. They are its successors in the first rings, of which only some are used
	 * for updates.
	 */
	private final int[] observed;

	private boolean stale;

	/**
	 * Creates rings without neighbors.
	 * @param table the member table
	 * @param reachable tells whether this node should send updates to the member in a
	 * slot
	 * @param selfId the identity of this node
	 * @param rings the number of rings for updates, 0 to {@value #MAX_RINGS}
	 * @param observerRings the number of rings in which this node regularly probes its
	 * successor
	 */
	public RingNeighbours(MembershipTable table, IntPredicate reachable, long selfId, int rings, int observerRings) {
		this.table = table;
		this.reachable = reachable;
		this.selfId = selfId;
		this.successors = new int[rings];
		this.nearSuccessors = new int[rings];
		this.observed = new int[observerRings];
		Arrays.fill(this.observed, MembershipTable.NO_SLOT);
		Arrays.fill(this.successors, MembershipTable.NO_SLOT);
		Arrays.fill(this.nearSuccessors, MembershipTable.NO_SLOT);
	}

	/**
	 * Marks the neighbors as outdated, because many members were added or became
	 * reachable or unreachable. The neighbors are computed again when they are needed.
	 */
	public void onManyChanged() {
		this.stale = true;
	}

	/** Updates the neighbors, because a member became live or is no longer suspect. */
	public void include(int slot) {
		if (!this.stale) {
			insert(slot);
		}
	}

	/** Marks the neighbors as outdated if one of them is suspect, failed or left. */
	public void exclude(int slot) {
		for (int ring = 0; ring < this.successors.length; ring++) {
			this.stale |= this.successors[ring] == slot || this.nearSuccessors[ring] == slot;
		}
		for (int observed : this.observed) {
			this.stale |= observed == slot;
		}
	}

	/**
	 * Returns the member that this node observes (probes regularly) in a ring.
	 * @return its slot, or {@link MembershipTable#NO_SLOT} if there is no other live
	 * member
	 */
	public int observed(int ring) {
		refresh();
		return this.observed[ring];
	}

	/** Returns whether this node observes a member in any ring. */
	public boolean isObserved(int slot) {
		refresh();
		return Arrays.stream(this.observed).anyMatch((other) -> other == slot);
	}

	/**
	 * Finds the distinct successors of this node in all rings.
	 * @param slots receives their slots
	 * @return the number of successors
	 */
	public int successors(int[] slots) {
		refresh();
		int count = 0;
		for (int successor : this.successors) {
			count = add(slots, count, successor);
		}
		return count;
	}

	/**
	 * Finds the distinct successors of this node in its own zone, and in some rings also
	 * the successor among all members, so that each zone spreads updates by itself, and
	 * some packets go to other zones.
	 * @param slots receives their slots, up to two for each ring
	 * @param staysNear decides for each ring whether to leave out the successor among all
	 * members
	 * @return the number of successors
	 */
	public int nearSuccessors(int[] slots, BooleanSupplier staysNear) {
		refresh();
		int count = 0;
		for (int ring = 0; ring < this.successors.length; ring++) {
			count = add(slots, count, this.nearSuccessors[ring]);
			if (!staysNear.getAsBoolean() || this.nearSuccessors[ring] == MembershipTable.NO_SLOT) {
				count = add(slots, count, this.successors[ring]);
			}
		}
		return count;
	}

	private static int add(int[] slots, int count, int slot) {
		boolean known = slot == MembershipTable.NO_SLOT;
		for (int i = 0; i < count; i++) {
			known |= slots[i] == slot;
		}
		if (!known) {
			slots[count] = slot;
		}
		return known ? count : count + 1;
	}

	private void refresh() {
		if (!this.stale) {
			return;
		}
		this.stale = false;
		Arrays.fill(this.successors, MembershipTable.NO_SLOT);
		Arrays.fill(this.nearSuccessors, MembershipTable.NO_SLOT);
		Arrays.fill(this.observed, MembershipTable.NO_SLOT);
		for (int slot = 0; slot < this.table.slots(); slot++) {
			if (this.table.isLive(slot) && this.table.id(slot) != this.selfId) {
				insert(slot);
			}
		}
	}

	private void insert(int slot) {
		boolean isReachable = this.reachable.test(slot);
		boolean isNear = this.table.zone(slot) == this.table.zone(OWN_SLOT);
		for (int ring = 0; isReachable && ring < this.successors.length; ring++) {
			this.successors[ring] = nearer(ring, slot, this.successors[ring]);
			if (isNear) {
				this.nearSuccessors[ring] = nearer(ring, slot, this.nearSuccessors[ring]);
			}
		}
		for (int ring = 0; ring < this.observed.length; ring++) {
			this.observed[ring] = nearer(ring, slot, this.observed[ring]);
		}
	}

	/**
	 * Returns which of two members comes first after this node in a ring.
	 * @param known the slot of the second member, or {@link MembershipTable#NO_SLOT}
	 */
	private int nearer(int ring, int slot, int known) {
		boolean isNearer = known == MembershipTable.NO_SLOT
				|| Long.compareUnsigned(distance(ring, slot), distance(ring, known)) < 0;
		return isNearer ? slot : known;
	}

	/** Returns how far a member is ahead of this node in a ring. */
	private long distance(int ring, int slot) {
		return position(ring, this.table.id(slot)) - position(ring, this.selfId);
	}

	private static long position(int ring, long id) {
		return ViewHash.mix(id + (ring + 1) * 0x9E3779B97F4A7C15L);
	}

}
