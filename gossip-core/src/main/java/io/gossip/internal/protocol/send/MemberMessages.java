package io.gossip.internal.protocol.send;

import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.internal.protocol.membership.MemberTimes;
import io.gossip.internal.protocol.membership.MembershipState;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.membership.Suspicions;
import io.gossip.internal.protocol.membership.UnreachableZones;
import io.gossip.internal.protocol.wire.PacketEncoder;
import io.gossip.internal.protocol.wire.WireLimits;

/**
 * Adds messages about members to the packet that is being written. If a method returns a
 * boolean, it tells whether the message fitted the packet.
 */
public final class MemberMessages {

	/**
	 * The maximum number of unreachable zones that a packet names. The receiver finds any
	 * others by its own probes.
	 */
	private static final int MAX_ZONES = 16;

	private final MembershipTable table;

	private final MemberTimes times;

	private final UnreachableZones zones;

	private final Suspicions suspicions;

	private final PacketEncoder encoder;

	private int roomBytes;

	public MemberMessages(MembershipState membership, PacketEncoder encoder) {
		this.table = membership.table();
		this.times = membership.times();
		this.zones = membership.zones();
		this.suspicions = membership.suspicions();
		this.encoder = encoder;
	}

	/**
	 * Returns the state that this node reports of a member. A suspect in an unreachable
	 * zone is reported as alive, because the receiver may still reach the zone.
	 */
	private MemberState told(int slot) {
		MemberState held = this.table.state(slot);
		return (held == MemberState.SUSPECT && !this.zones.isReachable(slot)) ? MemberState.ALIVE : held;
	}

	/** Adds the record of a member, with the ages of its state and its content. */
	boolean record(long nowNanos, int slot) {
		return this.encoder.record(this.table.member(slot), told(slot), this.table.incarnation(slot),
				this.times.stateAgeMillis(nowNanos, slot), this.suspicions.accuser(slot),
				this.times.contentAgeMillis(nowNanos, slot));
	}

	/** Adds the state of a member, and for a suspect the evidence against it. */
	boolean stateWithEvidence(long nowNanos, int slot, long accuser, int ageMillis) {
		if (told(slot) != MemberState.SUSPECT || !this.suspicions.isRunning(slot)) {
			return liveness(slot, accuser, ageMillis);
		}
		// Rounded down, so that the silence does not grow with each hop.
		long silentMillis = (nowNanos - this.suspicions.silentSinceNanos(slot)) / 1_000_000;
		return this.encoder.accusation(this.table.id(slot), this.table.incarnation(slot), this.table.startId(slot),
				ageMillis, accuser, Math.clamp(silentMillis, 0, WireLimits.MAX_AGE_MILLIS),
				this.suspicions.hasCrashed(slot));
	}

	/** Adds the state of a member with its age and its first accuser. */
	boolean liveness(long nowNanos, int slot) {
		return liveness(slot, this.suspicions.accuser(slot), this.times.stateAgeMillis(nowNanos, slot));
	}

	private boolean liveness(int slot, long accuser, int ageMillis) {
		return this.encoder.liveness(this.table.id(slot), told(slot), this.table.incarnation(slot),
				this.table.startId(slot), ageMillis, accuser);
	}

	boolean versions(int slot) {
		Member member = this.table.member(slot);
		return this.encoder.versions(this.table.id(slot), told(slot), this.table.incarnation(slot),
				this.table.startId(slot), member.contentVersion());
	}

	/**
	 * Adds the record of a member. If the record is too long for a datagram, adds only
	 * the version of the member's content. The receiver can then request the record over
	 * a connection.
	 */
	boolean recordOrNotice(long nowNanos, int slot) {
		Member member = this.table.member(slot);
		return fitsDatagram(member) ? record(nowNanos, slot)
				: this.encoder.notice(member.id().value(), member.startId(), member.contentVersion());
	}

	boolean fitsDatagram(Member member) {
		return PacketEncoder.maxRecordLength(member) <= this.roomBytes;
	}

	/** Sets how many bytes of messages a datagram has room for. */
	void roomBytes(int bytes) {
		this.roomBytes = bytes;
	}

	int roomBytes() {
		return this.roomBytes;
	}

	void correction(int slot) {
		this.encoder.correction(this.table.state(slot), this.table.incarnation(slot), this.table.startId(slot),
				this.table.member(slot).contentVersion());
	}

	/** Adds the unreachable zones, each as the hash of its name. */
	void unreachableZones() {
		if (this.zones.isEmpty()) {
			return;
		}
		for (int zone = 1, told = 0; zone <= this.table.zones().count() && told < MAX_ZONES; zone++) {
			if (this.zones.contains(zone)) {
				this.encoder.zoneUnreachable(this.table.zones().hash(zone));
				told++;
			}
		}
	}

}
