package io.gossip.internal.protocol.send;

import java.util.NavigableMap;
import java.util.TreeMap;

import io.gossip.internal.protocol.MemberRecord;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.wire.VersionRange;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the protocol version of each outgoing packet: the highest that the receiver's
 * record allows, and the lowest for seeds and strangers.
 *
 * <p>
 * A process that its record does not describe yet is answered in the version that it has
 * used. It may be a joiner, or a member that has just been rolled back to an older build.
 */
public final class PeerVersions {

	/** Beyond this number, a peer may cost one more version notice. */
	private static final int NEWCOMERS_MAX = 256;

	private final VersionRange own;

	private final MembershipTable table;

	private final NavigableMap<Long, Newcomer> newcomers = new TreeMap<>();

	private int forStrangers;

	public PeerVersions(VersionRange own, MembershipTable table) {
		this.own = own;
		this.table = table;
		this.forStrangers = own.lowest();
	}

	/** Returns the versions of this node. */
	public VersionRange own() {
		return this.own;
	}

	/**
	 * Returns the version of a packet.
	 * @param receiver the identity of the receiver, or zero if it is unknown
	 */
	int forPacketTo(long receiver) {
		if (isFixed()) {
			return this.own.lowest();
		}
		MemberRecord record = recordOf(receiver);
		Newcomer newcomer = this.newcomers.isEmpty() ? null : this.newcomers.get(receiver);
		if (newcomer != null && newcomer.outdatedInstance == instanceIn(record)) {
			return newcomer.version;
		}
		return (record != null) ? this.own.closestTo(record.protocolMax()) : this.forStrangers;
	}

	/** Records that a process has sent, or asked for, a version of this node's range. */
	void onHeard(long peer, int instance, int version) {
		if (isFixed()) {
			return;
		}
		MemberRecord record = recordOf(peer);
		if (record == null || record.instance() != instance) {
			if (this.newcomers.size() == NEWCOMERS_MAX) {
				this.newcomers.pollFirstEntry();
			}
			this.newcomers.put(peer, new Newcomer(instanceIn(record), version));
		}
		else if (!this.newcomers.isEmpty()) {
			this.newcomers.remove(peer);
		}
	}

	/**
	 * Handles the notice of a peer whose range overlaps that of this node. One version
	 * for all strangers is enough, because ranges that overlap in pairs have a version in
	 * common.
	 */
	public void onNotice(long peer, int instance, VersionRange versions) {
		this.forStrangers = versions.closestTo(this.forStrangers);
		onHeard(peer, instance, this.forStrangers);
	}

	private boolean isFixed() {
		return this.own.lowest() == this.own.highest();
	}

	private @Nullable MemberRecord recordOf(long id) {
		int slot = (id != 0) ? this.table.slotOf(id) : MembershipTable.NO_SLOT;
		return (slot != MembershipTable.NO_SLOT) ? this.table.member(slot) : null;
	}

	private static int instanceIn(@Nullable MemberRecord record) {
		return (record != null) ? record.instance() : 0;
	}

	/**
	 * A process without a record of its own.
	 *
	 * @param outdatedInstance the instance in the record at that time, or 0 if there was
	 * none
	 * @param version a version that the process can read
	 */
	private record Newcomer(int outdatedInstance, int version) {
	}

}
