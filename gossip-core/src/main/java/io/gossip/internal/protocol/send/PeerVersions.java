package io.gossip.internal.protocol.send;

import java.util.NavigableMap;
import java.util.TreeMap;

import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.wire.MemberRecord;
import io.gossip.internal.protocol.wire.VersionRange;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the protocol version of each outgoing packet: the highest that the receiver's
 * record allows, and the lowest for seeds and strangers.
 *
 * <p>
 * A process that its record does not describe yet is answered in the version that it has
 * used. It may be a joiner, or a member that has just been rolled back to an older build.
 * A version notice likewise overrides the record, until the member is heard in the
 * version that its record suggests.
 */
public final class PeerVersions {

	/** Beyond this number, a peer may cost one more version notice. */
	private static final int MAX_OVERRIDES = 256;

	private final VersionRange own;

	private final MembershipTable table;

	private final NavigableMap<Long, Observed> overrides = new TreeMap<>();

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
		Observed observed = this.overrides.isEmpty() ? null : this.overrides.get(receiver);
		if (observed != null && observed.outdatedInstance == instanceIn(record)) {
			return observed.version;
		}
		return (record != null) ? this.own.closestTo(record.maxProtocol()) : this.forStrangers;
	}

	/** Records the version of a packet that a process has sent. */
	void onHeard(long peer, int startId, int version) {
		if (isFixed()) {
			return;
		}
		MemberRecord record = recordOf(peer);
		if (record == null || record.startId() != startId) {
			override(peer, version);
		}
		else if (!this.overrides.isEmpty() && version == this.own.closestTo(record.maxProtocol())) {
			this.overrides.remove(peer);
		}
	}

	private void override(long peer, int version) {
		if (this.overrides.size() == MAX_OVERRIDES) {
			this.overrides.pollFirstEntry();
		}
		this.overrides.put(peer, new Observed(instanceIn(recordOf(peer)), version));
	}

	/**
	 * Handles the notice of a peer whose range overlaps that of this node. One version
	 * for all strangers is enough, because ranges that overlap in pairs have a version in
	 * common.
	 */
	public void onNotice(long peer, VersionRange versions) {
		this.forStrangers = versions.closestTo(this.forStrangers);
		override(peer, this.forStrangers);
	}

	private boolean isFixed() {
		return this.own.lowest() == this.own.highest();
	}

	private @Nullable MemberRecord recordOf(long id) {
		int slot = (id != 0) ? this.table.slotOf(id) : MembershipTable.NO_SLOT;
		return (slot != MembershipTable.NO_SLOT) ? this.table.member(slot) : null;
	}

	private static int instanceIn(@Nullable MemberRecord record) {
		return (record != null) ? record.startId() : 0;
	}

	/**
	 * A version that takes precedence over a missing, outdated or forged record.
	 *
	 * @param outdatedInstance the instance in the record at that time, or 0 if there was
	 * none
	 * @param version a version that the process can read
	 */
	private record Observed(int outdatedInstance, int version) {
	}

}
