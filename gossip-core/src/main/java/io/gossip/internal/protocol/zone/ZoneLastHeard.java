package io.gossip.internal.protocol.zone;

import io.gossip.internal.protocol.membership.PerZone;
import io.gossip.internal.protocol.membership.UnreachableZones;

/**
 * Records when this node last received a packet from each zone, and whether an
 * unreachable zone is reachable again.
 */
public final class ZoneLastHeard {

	/**
	 * After this many packets from an unreachable zone, the zone counts as reachable
	 * again. The first ones may have been sent before the partition.
	 */
	private static final int HEARD_ENOUGH = 3;

	private final UnreachableZones zones;

	private final PerZone<Evidence> evidence = new PerZone<>(Evidence::new);

	public ZoneLastHeard(UnreachableZones zones) {
		this.zones = zones;
	}

	/**
	 * Records that a member of a zone has sent something to this node.
	 * @return whether the zone was unreachable and is now known to be reachable again
	 */
	public boolean onHeard(long nowNanos, int zone) {
		Evidence of = this.evidence.of(zone);
		of.isHeard = true;
		of.heardNanos = nowNanos;
		return this.zones.contains(zone) && ++of.heardSince >= HEARD_ENOUGH;
	}

	/**
	 * Returns whether this node has received a packet from a zone since the given time.
	 */
	public boolean isHeardSince(long nanos, int zone) {
		Evidence of = this.evidence.of(zone);
		return of.isHeard && of.heardNanos - nanos > 0;
	}

	/**
	 * Starts to count the packets from a zone that became unreachable. After a few
	 * packets, the zone counts as reachable again.
	 */
	public void onUnreachable(int zone) {
		this.evidence.of(zone).heardSince = 0;
	}

	void forget(int zone) {
		this.evidence.forget(zone);
	}

	/** The evidence whether one zone is reachable. */
	private static final class Evidence {

		private boolean isHeard;

		/** When this node last received a packet from the zone. */
		private long heardNanos;

		/** The number of packets from the zone since it became unreachable. */
		private int heardSince;

	}

}
