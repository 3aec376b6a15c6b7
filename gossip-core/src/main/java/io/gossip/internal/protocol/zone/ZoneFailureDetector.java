package io.gossip.internal.protocol.zone;

import io.gossip.NodeEvent.ZoneReachable;
import io.gossip.NodeEvent.ZoneUnreachable;
import io.gossip.Zone;
import io.gossip.config.Settings;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.Timer;
import io.gossip.internal.protocol.antientropy.SyncSchedule;
import io.gossip.internal.protocol.claim.HeldMembers;
import io.gossip.internal.protocol.membership.MembershipState;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.membership.UnreachableZones;
import io.gossip.internal.protocol.membership.ZoneIndex;
import io.gossip.internal.protocol.peer.RingNeighbours;
import io.gossip.internal.protocol.probe.FailureDetector;

/**
 * Finds out which other zones are unreachable. This node does not accuse the members of
 * such a zone, and declares them failed only after a timeout.
 */
public final class ZoneFailureDetector {

	private final NodeContext node;

	private final MembershipTable table;

	private final UnreachableZones zones;

	private final ZoneLastHeard lastHeard;

	private final ZoneProbes probes;

	private final ExpiredZones expired;

	private final HeldMembers held;

	private final RingNeighbours rings;

	private final FailureDetector detector;

	private final SyncSchedule syncs;

	private final Timer timer;

	private final long timeoutNanos;

	@SuppressWarnings("checkstyle:ParameterNumber")
	public ZoneFailureDetector(NodeContext node, MembershipState membership, ZoneLastHeard lastHeard, ZoneProbes probes,
			ExpiredZones expired, HeldMembers held, RingNeighbours rings, FailureDetector detector, SyncSchedule syncs,
			Timer timer) {
		this.node = node;
		this.table = membership.table();
		this.zones = membership.zones();
		this.lastHeard = lastHeard;
		this.probes = probes;
		this.expired = expired;
		this.held = held;
		this.rings = rings;
		this.detector = detector;
		this.syncs = syncs;
		this.timer = timer;
		this.timeoutNanos = node.config().get(Settings.ZONE_UNREACHABLE_TIMEOUT).toNanos();
	}

	/**
	 * Tests the zone of a member that did not answer, because the whole zone may be
	 * unreachable.
	 */
	public void onUnanswered(long nowNanos, int slot) {
		testIfReachable(nowNanos, this.table.zone(slot));
	}

	/** Tests a zone that a peer reports as unreachable. */
	public void onClaim(long nowNanos, long zoneHash) {
		testIfReachable(nowNanos, this.table.zones().ofHash(zoneHash));
	}

	private void testIfReachable(long nowNanos, int zone) {
		if (isForeign(zone) && !this.zones.contains(zone)) {
			this.probes.begin(nowNanos, zone);
		}
	}

	/**
	 * Records a packet from a member. If the member's zone was unreachable, the packet
	 * may show that the zone is reachable again.
	 */
	public void onHeard(long nowNanos, int slot) {
		int zone = this.table.zone(slot);
		this.probes.onHeard(zone);
		if (zone == ZoneIndex.NONE) {
			return;
		}
		if (this.lastHeard.onHeard(nowNanos, zone)) {
			this.probes.onReturned(zone, slot);
			setReachable(nowNanos, zone);
		}
		if (!this.zones.contains(zone)) {
			this.expired.onHeard(nowNanos, slot, zone);
		}
		else {
			// This packet may have been sent before the partition and delayed, so ping
			// the zone to make sure.
			this.probes.begin(nowNanos, zone);
		}
	}

	/**
	 * Returns whether this node tests a zone and may call it unreachable. This holds for
	 * all zones except its own. If this node has no zone, or the setting {@code
	 * zone-unreachable-timeout} is zero, it holds for none.
	 */
	private boolean isForeign(int zone) {
		int own = this.table.zone(MembershipTable.SELF);
		return zone != ZoneIndex.NONE && zone != own && own != ZoneIndex.NONE && this.timeoutNanos > 0;
	}

	private void setUnreachable(long nowNanos, int zone) {
		this.zones.add(nowNanos, zone);
		this.lastHeard.onUnreachable(zone);
		this.expired.onUnreachable(zone);
		Zone unreachable = this.table.zones().zone(zone);
		this.node.effects().emit(new ZoneUnreachable(unreachable));
		this.rings.onManyChanged();
		this.held.holdZone(nowNanos, zone);
		this.timer.armBy(nowNanos + this.timeoutNanos);
	}

	private void setReachable(long nowNanos, int zone) {
		this.zones.remove(zone);
		Zone reachable = this.table.zones().zone(zone);
		this.node.effects().emit(new ZoneReachable(reachable));
		this.rings.onManyChanged();
		// Cancel all running probes. Their targets may be silent only because the zone
		// was unreachable.
		this.detector.voidRounds();
		this.held.releaseZone(nowNanos, zone);
		this.syncs.beginFastSync(nowNanos);
		this.expired.onReachable(zone);
	}

	/** Forgets a zone whose last record is gone, because another may get its number. */
	public void forget(int zone) {
		if (this.zones.contains(zone)) {
			// Otherwise, listeners would consider the zone unreachable for good.
			this.node.effects().emit(new ZoneReachable(this.table.zones().zone(zone)));
		}
		this.zones.forget(zone);
		this.lastHeard.forget(zone);
		this.probes.forget(zone);
		this.expired.forget(zone);
	}

	/**
	 * Ends the tests that have lasted long enough. Marks the members of a zone as failed
	 * if the zone has been unreachable for too long.
	 */
	public void onTimer(long nowNanos) {
		for (int zone = 1; zone <= this.table.zones().count(); zone++) {
			if (this.probes.end(nowNanos, zone) && this.probes.findsUnreachable(zone)
					&& !this.held.isBeingKilled(nowNanos, zone)) {
				setUnreachable(nowNanos, zone);
			}
			this.expired.onTimer(nowNanos, zone);
		}
	}

}
