package io.gossip.internal.protocol.peer;

import java.util.Arrays;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.random.RandomGenerator;

import io.gossip.internal.protocol.membership.MembershipTable;

/**
 * Chooses random members: live ones other than this node.
 */
public final class RandomMembers {

	/** The slot of this node in the member table. */
	private static final int OWN_SLOT = 0;

	private static final int TRIES = 8;

	/**
	 * The maximum number of draws to find a member of this node's zone. It almost always
	 * suffices if one member in ten belongs to that zone.
	 */
	private static final int NEAR_TRIES = 32;

	private final MembershipTable table;

	private final IntPredicate reachable;

	private final RandomGenerator random;

	/** The slots of the listed members. */
	private int[] live = new int[16];

	/** One bit for each slot of the member table: whether the member is listed here. */
	private long[] listed = new long[1];

	private int size;

	/**
	 * @param reachable tells whether this node should send updates to the member in a
	 * slot
	 */
	public RandomMembers(MembershipTable table, IntPredicate reachable, RandomGenerator random) {
		this.table = table;
		this.reachable = reachable;
		this.random = random;
	}

	/** Makes room for an expected number of members. */
	public void reserve(int capacity) {
		if (capacity > this.live.length) {
			this.live = Arrays.copyOf(this.live, capacity);
		}
	}

	/** Adds a member that has become live. A member that is not live is dropped later. */
	public void add(int slot) {
		if (isListed(slot)) {
			return;
		}
		if (this.size == this.live.length) {
			this.live = Arrays.copyOf(this.live, this.size * 2);
		}
		int word = slot >>> 6;
		if (word >= this.listed.length) {
			this.listed = Arrays.copyOf(this.listed, Math.max(word + 1, this.listed.length * 2));
		}
		this.listed[word] |= 1L << slot;
		this.live[this.size++] = slot;
	}

	/**
	 * Returns a random member. This method draws up to eight times to find a member that
	 * should get updates.
	 * @return its slot, or {@link MembershipTable#NO_SLOT} if there is no other live
	 * member
	 */
	public int random() {
		int slot = any();
		for (int tries = 1; tries < TRIES && slot != MembershipTable.NO_SLOT && !this.reachable.test(slot); tries++) {
			slot = any();
		}
		return slot;
	}

	/**
	 * Returns a random member, also if it is suspect or its zone is unreachable.
	 * @return its slot, or {@link MembershipTable#NO_SLOT} if there is no other live
	 * member
	 */
	public int any() {
		while (this.size > 0) {
			int place = this.random.nextInt(this.size);
			int slot = this.live[place];
			if (this.table.isLive(slot)) {
				return slot;
			}
			removeAt(place);
		}
		return MembershipTable.NO_SLOT;
	}

	/**
	 * Chooses distinct random members.
	 * @param slots receives their slots
	 * @param count the maximum number of members
	 * @param excluded the slot of a member to leave out, or
	 * {@link MembershipTable#NO_SLOT}
	 * @return the number of chosen members
	 */
	public int sample(int[] slots, int count, int excluded) {
		return sample(slots, count, excluded, () -> false);
	}

	/**
	 * Chooses distinct random members, some of them from this node's zone if possible.
	 * @param slots receives their slots
	 * @param count the maximum number of members
	 * @param staysNear decides for each draw whether to look for a member of this node's
	 * zone
	 * @return the number of chosen members
	 */
	public int sampleNear(int[] slots, int count, BooleanSupplier staysNear) {
		return sample(slots, count, MembershipTable.NO_SLOT, staysNear);
	}

	private int sample(int[] slots, int count, int excluded, BooleanSupplier staysNear) {
		int found = 0;
		// In a small cluster, several draws may find the same member. Limit the number of
		// draws, so that the loop ends.
		for (int tries = 0; found < count && tries < 8 * count; tries++) {
			int slot = staysNear.getAsBoolean() ? randomNear() : random();
			if (slot == MembershipTable.NO_SLOT) {
				break;
			}
			if (slot != excluded && !contains(slots, found, slot)) {
				slots[found++] = slot;
			}
		}
		return found;
	}

	private int randomNear() {
		int own = this.table.zone(OWN_SLOT);
		int slot = random();
		for (int tries = 1; tries < NEAR_TRIES && slot != MembershipTable.NO_SLOT
				&& this.table.zone(slot) != own; tries++) {
			slot = random();
		}
		return slot;
	}

	/**
	 * Chooses distinct random members that can check whether another member (the subject)
	 * is alive. To use different network paths, this method looks for a member of the
	 * subject's zone, and for members of other zones, one from each. If a few draws do
	 * not find them, it takes members of any zone.
	 * @param slots receives their slots
	 * @param count the maximum number of members
	 * @param subject the slot of the subject, which is not chosen itself
	 * @param doubtful tells whether this node has never heard from the member in a slot.
	 * An attacker may have invented such a member, so it is avoided if possible
	 * @return the number of chosen members
	 */
	public int sampleAcrossZones(int[] slots, int count, int subject, IntPredicate doubtful) {
		int found = 0;
		int misses = 0;
		while (found < count && misses < 3 * TRIES) {
			int slot = randomBut(doubtful);
			if (slot == MembershipTable.NO_SLOT) {
				break;
			}
			int zone = this.table.zone(slot);
			boolean isWanted = (found == 0) ? zone == this.table.zone(subject) : !containsZone(slots, found, zone);
			if ((isWanted || misses >= TRIES) && slot != subject && !contains(slots, found, slot)) {
				slots[found++] = slot;
				misses = 0;
			}
			else {
				misses++;
			}
		}
		return found;
	}

	private boolean containsZone(int[] slots, int count, int zone) {
		for (int i = 0; i < count; i++) {
			if (this.table.zone(slots[i]) == zone) {
				return true;
			}
		}
		return false;
	}

	private int randomBut(IntPredicate doubtful) {
		int slot = random();
		for (int tries = 1; tries < TRIES && slot != MembershipTable.NO_SLOT && doubtful.test(slot); tries++) {
			slot = random();
		}
		return slot;
	}

	private static boolean contains(int[] slots, int count, int slot) {
		for (int i = 0; i < count; i++) {
			if (slots[i] == slot) {
				return true;
			}
		}
		return false;
	}

	private boolean isListed(int slot) {
		int word = slot >>> 6;
		return word < this.listed.length && (this.listed[word] & (1L << slot)) != 0;
	}

	private void removeAt(int place) {
		int slot = this.live[place];
		this.listed[slot >>> 6] &= ~(1L << slot);
		this.live[place] = this.live[--this.size];
	}

}
