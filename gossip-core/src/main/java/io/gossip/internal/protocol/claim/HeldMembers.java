package io.gossip.internal.protocol.claim;

import java.time.Duration;

import io.gossip.MemberState;
import io.gossip.config.Settings;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.membership.MemberTimes;
import io.gossip.internal.protocol.membership.MembershipState;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.membership.Suspicions;
import io.gossip.internal.protocol.membership.UnreachableZones;

/**
 * Keeps the members of an unreachable zone from being declared failed, until the zone has
 * been unreachable for too long. A member that was declared failed shortly before its
 * zone became unreachable may be alive, because its refutation could not arrive. This
 * class reverts such failures.
 */
public final class HeldMembers {

	/**
	 * If a member failed at most this long before its zone became unreachable, its
	 * failure is reverted. Every node notices a partition within this time, so an older
	 * failure has another cause.
	 */
	private static final long LATE_NANOS = Duration.ofSeconds(10).toNanos();

	/**
	 * If a peer still reports a failed member as live, its failure is reverted even if it
	 * happened this long before its zone became unreachable, so that the peer and this
	 * node agree again.
	 */
	private static final long DISPUTED_NANOS = Duration.ofMinutes(1).toNanos();

	/**
	 * A zone counts as being killed if at least one in this many of its members has just
	 * crashed. When all processes of a zone are killed, the members that watch them from
	 * other zones immediately report at least that share, unless those zones are tiny in
	 * comparison.
	 */
	private static final int MEMBERS_PER_CRASH = 5;

	private final MembershipTable table;

	private final Suspicions suspicions;

	private final MemberTimes times;

	private final UnreachableZones zones;

	private final MemberStates states;

	private final long timeoutNanos;

	public HeldMembers(NodeContext node, MembershipState membership, MemberStates states) {
		this.table = membership.table();
		this.suspicions = membership.suspicions();
		this.times = membership.times();
		this.zones = membership.zones();
		this.states = states;
		this.timeoutNanos = node.config().get(Settings.ZONE_UNREACHABLE_TIMEOUT).toNanos();
	}

	/**
	 * Returns whether so many processes of a zone have just crashed that this explains
	 * its silence. It takes a share of the zone, because a large one has single crashes
	 * all the time.
	 */
	public boolean isBeingKilled(long nowNanos, int zone) {
		int members = 0;
		int crashes = 0;
		for (int slot = 0; slot < this.table.slots(); slot++) {
			if (this.table.isUsed(slot) && this.table.zone(slot) == zone) {
				boolean hasJustCrashed = this.suspicions.hasCrashed(slot) || (this.zones.hasCrashed(slot)
						&& this.times.stateAgeMillis(nowNanos, slot) <= LATE_NANOS / 1_000_000);
				crashes += hasJustCrashed ? 1 : 0;
				members += (hasJustCrashed || this.table.isLive(slot)) ? 1 : 0;
			}
		}
		return crashes * MEMBERS_PER_CRASH >= members;
	}

	/**
	 * Handles a zone that has just become unreachable. Recent failures of its members are
	 * reverted, and suspicions of its members are suspended. Neither applies to crashes,
	 * which a partition does not explain.
	 */
	public void holdZone(long nowNanos, int zone) {
		for (int slot = 0; slot < this.table.slots(); slot++) {
			if (this.table.isUsed(slot) && this.table.zone(slot) == zone && isYoungFailure(slot, LATE_NANOS)) {
				hold(nowNanos, slot, this.table.incarnation(slot));
			}
		}
		this.states.suspendSuspicions(zone, nowNanos + this.timeoutNanos);
	}

	/** Marks all suspects of a zone as alive, because the zone is reachable again. */
	public void releaseZone(long nowNanos, int zone) {
		this.states.withdrawSuspicions(nowNanos, zone);
	}

	/**
	 * Reverts the failure of a member that a peer reports as live, if the member's zone
	 * is unreachable and the failure is recent.
	 * @return whether the failure was reverted
	 */
	boolean reclaim(long nowNanos, int slot) {
		int zone = this.table.zone(slot);
		return this.zones.contains(zone) && nowNanos - this.zones.sinceNanos(zone) < this.timeoutNanos
				&& isYoungFailure(slot, DISPUTED_NANOS) && hold(nowNanos, slot, this.table.incarnation(slot));
	}

	/**
	 * Makes a failed member of an unreachable zone suspect. If the member is alive or
	 * suspect, it keeps this state and only gets the given incarnation.
	 * @return false if nothing was changed, because there are too many suspicions
	 */
	boolean hold(long nowNanos, int slot, int incarnation) {
		return this.states.holdWithZone(nowNanos, slot, incarnation,
				this.zones.sinceNanos(this.table.zone(slot)) + this.timeoutNanos);
	}

	private boolean isYoungFailure(int slot, long nanos) {
		// Both times are int milliseconds, which overflow after 24 days. Their difference
		// as an int is still right.
		int ageMillis = this.times.millis(this.zones.sinceNanos(this.table.zone(slot))) - this.table.sinceMillis(slot);
		return this.table.state(slot) == MemberState.FAILED && !this.zones.isDeduced(slot)
				&& !this.zones.hasCrashed(slot) && ageMillis <= nanos / 1_000_000;
	}

}
