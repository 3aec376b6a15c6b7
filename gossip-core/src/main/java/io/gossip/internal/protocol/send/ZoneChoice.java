package io.gossip.internal.protocol.send;

import java.util.function.BooleanSupplier;

import io.gossip.config.AdvancedSettings;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.membership.ZoneIndex;

/**
 * Decides whether a packet of updates stays in this node's zone. This saves traffic
 * between zones. Each node sends a share of its packets to members of any zone, so that
 * updates reach other zones even if some nodes fail. The fewer members this node's zone
 * has, the larger this share is, so that almost every update leaves the zone.
 */
final class ZoneChoice implements BooleanSupplier {

	/**
	 * On average, at least this many packets with the same update should leave the zone.
	 */
	private static final int MIN_CROSSINGS = 8;

	private final NodeContext node;

	private final MembershipTable table;

	private final Updates updates;

	ZoneChoice(NodeContext node, MembershipTable table, Updates updates) {
		this.node = node;
		this.table = table;
		this.updates = updates;
	}

	/**
	 * Returns whether packets go to all members alike, without regard to zones. This is
	 * so if {@code cross-zone-share} is 1, this node has no zone, or all members are in
	 * its zone.
	 */
	boolean isOpen() {
		int zone = this.table.zone(MembershipTable.SELF);
		return this.node.config().get(AdvancedSettings.CROSS_ZONE_SHARE) == 1 || zone == ZoneIndex.NONE
				|| this.table.liveCount(zone) == this.table.liveCount();
	}

	/** Returns whether the next packet of updates is for a member of this node's zone. */
	@Override
	public boolean getAsBoolean() {
		if (isOpen()) {
			return false;
		}
		int near = this.table.liveCount(this.table.zone(MembershipTable.SELF));
		int members = this.table.liveCount();
		// The probability that a packet to a random member leaves the zone.
		double leaving = (double) (members - near) / members;
		double enough = MIN_CROSSINGS / (near * this.updates.sendsLimit() * leaving);
		return this.node.random().nextDouble() >= Math.max(this.node.config().get(AdvancedSettings.CROSS_ZONE_SHARE),
				enough);
	}

}
