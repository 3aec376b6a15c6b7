package io.gossip.internal.protocol.antientropy;

import java.util.Arrays;

import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.membership.ViewHash;

/**
 * A tree of hashes over the live members in this node's table. Two cluster nodes compare
 * their trees to find differences between their tables, which takes only a few hundred
 * bytes. The tree has 16 inner nodes with 16 leaves each. The identity of a member
 * decides to which leaf it belongs. The hash of a leaf or an inner node is the exclusive
 * or of the hashes of all records in it, so two nodes can descend to the records that
 * differ. Each sync has a fresh salt, for which the hashes are computed anew.
 */
public final class DigestTree {

	/** The number of inner nodes, and the number of leaves below each of them. */
	public static final int WIDTH = 16;

	/** The number of leaves. */
	public static final int LEAVES = WIDTH * WIDTH;

	private final MembershipTable table;

	private final int[] inner = new int[WIDTH];

	private final int[] leaves = new int[LEAVES];

	/** The number of live members in each leaf. */
	private final int[] sizes = new int[LEAVES];

	private int salt;

	/** The version of the table for which the tree was computed, or -1. */
	private long computedVersion = -1;

	private int computedSalt;

	public DigestTree(MembershipTable table) {
		this.table = table;
	}

	/** Sets the salt of all further hashes. */
	public void salt(int newSalt) {
		this.salt = newSalt;
	}

	public int salt() {
		return this.salt;
	}

	/** Returns whether the next use of the tree has to read the whole table. */
	boolean isStale() {
		return this.computedVersion != this.table.version() || this.computedSalt != this.salt;
	}

	/** Returns the hash of the record in a slot. */
	public int recordHash(int slot) {
		return ViewHash.ofRecord(this.table.member(slot), this.table.incarnation(slot), this.salt);
	}

	private void update() {
		if (!isStale()) {
			return;
		}
		this.computedVersion = this.table.version();
		this.computedSalt = this.salt;
		Arrays.fill(this.inner, 0);
		Arrays.fill(this.leaves, 0);
		Arrays.fill(this.sizes, 0);
		for (int slot = 0; slot < this.table.slots(); slot++) {
			if (this.table.isLive(slot)) {
				int leaf = leafOf(this.table.id(slot));
				int hash = recordHash(slot);
				this.leaves[leaf] ^= hash;
				this.inner[leaf / WIDTH] ^= hash;
				this.sizes[leaf]++;
			}
		}
	}

	/** Returns the number of the leaf that a member belongs to, 0 to 255. */
	public static int leafOf(long id) {
		// Mixing the bits divides the members evenly among the leaves, even if their
		// identities are similar.
		return (int) (ViewHash.mix(id) >>> 56);
	}

	/**
	 * Returns whether the leaf of a member is one of the given leaves.
	 * @param id the identity of the member
	 * @param prefix the number of the inner node above the leaves
	 * @param leaves one bit for each leaf below that node
	 */
	public static boolean isAmong(long id, int prefix, int leaves) {
		int leaf = leafOf(id);
		return leaf / WIDTH == prefix && (leaves & (1 << leaf % WIDTH)) != 0;
	}

	/**
	 * Returns the hash of an inner node or a leaf.
	 * @param level 0 for the inner nodes, 1 for the leaves
	 * @param prefix the number of the inner node above the leaf, or 0 at level 0
	 * @param child the number of the inner node or leaf, 0 to 15
	 */
	public int hash(int level, int prefix, int child) {
		update();
		return (level == 0) ? this.inner[child] : this.leaves[prefix * WIDTH + child];
	}

	/**
	 * Returns the number of live members in the given leaves.
	 * @param prefix the number of the inner node above the leaves
	 * @param leaves one bit for each leaf below that node
	 */
	public int size(int prefix, int leaves) {
		update();
		int size = 0;
		for (int child = 0; child < WIDTH; child++) {
			size += ((leaves & (1 << child)) != 0) ? this.sizes[prefix * WIDTH + child] : 0;
		}
		return size;
	}

	/**
	 * Chooses leaves whose record hashes fit one packet together. At least one leaf is
	 * chosen, even if it is too large.
	 * @param prefix the number of the inner node above the leaves
	 * @param leaves one bit for each leaf to choose from
	 * @param first the leaf to start with, 0 to 15
	 * @param room the number of record hashes that fit
	 * @return one bit for each chosen leaf
	 */
	public int fitting(int prefix, int leaves, int first, int room) {
		int chosen = 0;
		int left = room;
		for (int i = 0; i < WIDTH; i++) {
			int bit = 1 << (first + i) % WIDTH;
			int size = size(prefix, leaves & bit);
			if ((leaves & bit) != 0 && (chosen == 0 || size <= left)) {
				chosen |= bit;
				left -= size;
			}
		}
		return chosen;
	}

}
