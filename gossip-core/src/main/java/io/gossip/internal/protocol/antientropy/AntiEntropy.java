package io.gossip.internal.protocol.antientropy;

import java.util.Arrays;
import java.util.BitSet;
import java.util.random.RandomGenerator;

import io.gossip.MemberState;
import io.gossip.config.AntiEntropyMode;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.membership.Precedence;
import io.gossip.internal.protocol.membership.VersionWindow;
import io.gossip.internal.protocol.wire.WireReader;

/**
 * Compares the member tables of two nodes and repairs the differences (a sync). The nodes
 * first compare their {@link DigestTree digest trees} to find the parts of the tables
 * that differ. They then exchange the hashes of the records in these parts, and finally
 * the records that one of them lacks. The settings of the node that starts the sync
 * decide which of the two may receive records. A node keeps no state between the packets
 * of a sync. If a packet is lost, the next sync repairs what is left. The idea of
 * anti-entropy comes from Demers et al. (1987).
 */
public final class AntiEntropy {

	/**
	 * The maximum number of differing inner nodes of the digest trees that one sync
	 * examines further. Later syncs examine the others.
	 */
	private static final int MAX_BRANCHES = 8;

	/** The maximum number of records that one packet may request by their hashes. */
	private static final int MAX_WANTED = 1024;

	/**
	 * The number of bytes that this node reserves in a packet for each VERSIONS message,
	 * which contains the version numbers of one member.
	 */
	private static final int VERSIONS_BYTES = 33;

	/**
	 * The number of bytes that this node reserves in a packet for each LIVENESS message,
	 * which contains the state of one member.
	 */
	private static final int LIVENESS_BYTES = 33;

	/** The size of a HASH_REQUEST message for one record, in bytes. */
	private static final int REQUEST_BYTES = 6;

	private final MembershipTable table;

	private final DigestTree tree;

	private final SyncActions actions;

	private final AntiEntropyMode mode;

	private final RandomGenerator random;

	private int nextBranch;

	/** The record hashes from the peer's last LEAVES message, sorted. */
	private int[] hashes = new int[64];

	/**
	 * For each position in {@link #hashes}: whether this node has a record with that
	 * hash.
	 */
	private final BitSet held = new BitSet();

	/** The slots of the live members whose record hash is not among {@link #hashes}. */
	private final Slots unlisted = new Slots();

	/**
	 * The slots of the members that the peer lists as live, but that have failed or left
	 * according to this node.
	 */
	private final Slots gone = new Slots();

	/**
	 * For each slot of the member table: whether the current packet contains the peer's
	 * version numbers for that member.
	 */
	private final BitSet told = new BitSet();

	/** The hashes of the records that the current packet requests. */
	private int[] wanted = new int[16];

	private int wantedCount;

	public AntiEntropy(MembershipTable table, DigestTree tree, AntiEntropyMode mode, RandomGenerator random,
			SyncActions actions) {
		this.table = table;
		this.tree = tree;
		this.mode = mode;
		this.random = random;
		this.actions = actions;
	}

	/** Starts a sync: sends the peer the hashes of the inner nodes of the digest tree. */
	public void begin() {
		this.actions.sendDigest(0, 0);
	}

	/**
	 * Handles sixteen hashes of the peer's digest tree. Where a hash differs from that of
	 * this node, the sync continues one level lower.
	 * @param level 0 for the inner nodes, 1 for the leaves below one of them
	 * @param prefix the number of the inner node above the leaves, or 0 at level 0
	 * @param hashes the hashes, four bytes each
	 */
	public void onDigest(int level, int prefix, WireReader hashes) {
		int differing = 0;
		for (int child = 0; child < DigestTree.WIDTH; child++) {
			if (hashes.readInt() != this.tree.hash(level, prefix, child)) {
				differing |= 1 << child;
			}
		}
		if (level == 0) {
			descend(differing);
		}
		else if (differing != 0) {
			this.actions.sendLeaves(prefix, differing);
		}
	}

	private void descend(int differing) {
		// If more inner nodes differ than one sync may examine, each sync starts at a
		// different one, so that each gets its turn.
		int start = (Integer.bitCount(differing) > MAX_BRANCHES) ? this.nextBranch++ % DigestTree.WIDTH : 0;
		int branches = 0;
		for (int i = 0; i < DigestTree.WIDTH && branches < MAX_BRANCHES; i++) {
			int child = (start + i) % DigestTree.WIDTH;
			if ((differing & (1 << child)) != 0) {
				branches++;
				this.actions.sendDigest(1, child);
			}
		}
	}

	/**
	 * Handles the hashes of the peer's records in some leaves of the digest tree, and
	 * answers with one packet. If the peer wants records, the packet has the records that
	 * are not among the hashes. If these records do not fit, the packet has only their
	 * versions. The packet also requests the records that only the peer has. At its end
	 * are the states of members that the peer lists as live, but that have failed or left
	 * according to this node.
	 * @param prefix the number of the inner node above the leaves
	 * @param leaves one bit for each leaf below that node, set if its hashes are included
	 * @param peerPulls whether the peer wants records from this node
	 * @param reader the hashes, four bytes each
	 */
	public void onLeaves(int prefix, int leaves, boolean peerPulls, WireReader reader) {
		int count = reader.remaining() / Integer.BYTES;
		takeHashes(reader, count);
		this.unlisted.clear();
		this.gone.clear();
		for (int slot = 0; slot < this.table.slots(); slot++) {
			if (!this.table.isUsed(slot) || !DigestTree.isAmong(this.table.id(slot), prefix, leaves)) {
				continue;
			}
			int place = Arrays.binarySearch(this.hashes, 0, count, this.tree.recordHash(slot));
			if (place >= 0) {
				this.held.set(place);
			}
			boolean isLive = this.table.isLive(slot);
			if (isLive && place < 0 && peerPulls) {
				this.unlisted.add(slot);
			}
			else if (!isLive && place >= 0 && this.actions.mayReport(slot)) {
				this.gone.add(slot);
			}
		}
		answer(count);
	}

	private void answer(int hashes) {
		int room = this.actions.roomBytes();
		// The states of failed and left members get at most half of the packet. Nodes may
		// disagree about them for a long time, and other differences must be repaired
		// meanwhile.
		int states = Math.min(this.gone.size(), room / 2 / LIVENESS_BYTES);
		room -= states * LIVENESS_BYTES;
		int requests = REQUEST_BYTES * (hashes - this.held.cardinality());
		int records = 0;
		for (int i = 0; i < this.unlisted.size() && records + requests <= room; i++) {
			records += this.actions.recordBytes(this.unlisted.get(i));
		}
		if (records + requests <= room) {
			// All records fit, so send them at once. The peer may have newer versions of
			// some, but sending only versions would cost another round trip.
			this.unlisted.some(this.unlisted.size(), this.random, this.actions::sendRecord);
			ask(hashes, room / REQUEST_BYTES);
		}
		else {
			int versions = Math.min(this.unlisted.size(), room / VERSIONS_BYTES);
			this.unlisted.some(versions, this.random, this.actions::sendVersions);
			if (versions == this.unlisted.size()) {
				// Request records only if the packet has all versions. If the versions of
				// a member are missing, the peer might send an older record of the member
				// than this node has.
				ask(hashes, (room - versions * VERSIONS_BYTES) / REQUEST_BYTES);
			}
		}
		this.gone.some(states, this.random, this.actions::sendLiveness);
	}

	/**
	 * Requests the records that only the peer has. If not all requests fit the packet,
	 * the first one is chosen at random, so that later syncs request the others.
	 * @param count the number of hashes that the peer has sent
	 * @param room the number of requests that fit the packet
	 */
	private void ask(int count, int room) {
		int asked = 0;
		int start = (count > room) ? this.random.nextInt(count) : 0;
		for (int i = 0; i < count && asked < room; i++) {
			int place = (start + i) % count;
			if (!this.held.get(place)) {
				this.actions.requestHash(this.hashes[place]);
				asked++;
			}
		}
	}

	private void takeHashes(WireReader reader, int count) {
		if (count > this.hashes.length) {
			this.hashes = new int[count + count / 2];
		}
		for (int i = 0; i < count; i++) {
			this.hashes[i] = reader.readInt();
		}
		Arrays.sort(this.hashes, 0, count);
		this.held.clear();
	}

	/**
	 * Handles the version numbers that the peer has for a member. If this node has a
	 * newer version, it sends the record or the state. If the peer has a newer version,
	 * this node requests the record. The settings may forbid sending or requesting
	 * records.
	 */
	public void onVersions(long id, MemberState state, int incarnation, int startId, int contentVersion) {
		int slot = this.table.slotOf(id);
		if (slot == MembershipTable.NO_SLOT) {
			if (state.isLive() && this.mode.pulls()) {
				this.actions.requestRecord(id);
			}
			return;
		}
		// Only the whole records decide between two instances, or between far versions.
		boolean isOther = startId != this.table.startId(slot)
				|| VersionWindow.isFar(incarnation, this.table.incarnation(slot))
				|| VersionWindow.isFar(contentVersion, this.table.member(slot).contentVersion());
		int content = Integer.compare(contentVersion, this.table.member(slot).contentVersion());
		int liveness = Precedence.compare(incarnation, state, this.table, slot);
		// At equal versions only the content can differ, which a request by hash settles.
		this.told.set(slot, isOther || content != 0 || liveness != 0);
		if (this.mode.pulls() && (isOther || content > 0 || liveness > 0)) {
			this.actions.requestRecord(id);
		}
		if ((isOther || content < 0) && this.mode.pushes()) {
			this.actions.sendRecord(slot);
		}
		else if (liveness < 0 && this.mode.pushes()) {
			this.actions.sendLiveness(slot);
		}
	}

	/**
	 * Stores the hash of a record that the peer requests, until {@link #onPacketEnd}.
	 * @return false if the packet requests too many records
	 */
	public boolean onHashRequest(int hash) {
		if (this.wantedCount == MAX_WANTED) {
			return false;
		}
		if (this.wantedCount == this.wanted.length) {
			this.wanted = Arrays.copyOf(this.wanted, 2 * this.wantedCount);
		}
		this.wanted[this.wantedCount++] = hash;
		return true;
	}

	/**
	 * Handles the end of a received packet: sends the records that the packet has
	 * requested by hash. This method skips members whose versions were in the same
	 * packet, because {@link #onVersions} has answered those. If the settings forbid
	 * sending records, this node requests the peer's record of the member instead. The
	 * peer may know that the member has failed or left.
	 */
	public void onPacketEnd() {
		if (this.wantedCount > 0 && this.actions.mayWalk()) {
			Arrays.sort(this.wanted, 0, this.wantedCount);
			for (int slot = 0; slot < this.table.slots(); slot++) {
				if (this.table.isLive(slot) && !this.told.get(slot)
						&& Arrays.binarySearch(this.wanted, 0, this.wantedCount, this.tree.recordHash(slot)) >= 0) {
					if (this.mode.pushes()) {
						this.actions.sendRecord(slot);
					}
					else {
						this.actions.requestRecord(this.table.id(slot));
					}
				}
			}
		}
		this.wantedCount = 0;
		this.told.clear();
	}

}
