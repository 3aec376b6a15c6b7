package io.gossip.internal.protocol.suspicion;

import java.time.Duration;

import io.gossip.internal.protocol.membership.MemberTimes;
import io.gossip.internal.protocol.membership.MembershipState;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.membership.Suspicions;

/**
 * The promise of failure detection: no member is declared failed before it has been
 * silent for its tolerated pause, unless an established connection to it was closed, a
 * new one refused and a ping unanswered. Each member states its own tolerated pause in
 * its record, and can extend it once by announcing a pause.
 */
public final class ToleratedPauses {

	/** The table rounds the time of a member's last packet down to this unit. */
	private static final long MILLI_NANOS = 1_000_000L;

	/**
	 * The verdict waits this much longer, because a silence begins before the pause if
	 * the last pings to a running member were lost.
	 */
	private static final long MARGIN_NANOS = Duration.ofMillis(250).toNanos();

	private final MembershipTable table;

	private final MemberTimes times;

	private final Suspicions suspicions;

	private final AnnouncedPauses announced;

	public ToleratedPauses(MembershipState membership, AnnouncedPauses announced) {
		this.table = membership.table();
		this.times = membership.times();
		this.suspicions = membership.suspicions();
		this.announced = announced;
	}

	/**
	 * Returns whether a member may be declared failed now.
	 * @param silentSinceNanos since when the member has left all pings unanswered
	 */
	public boolean allowFailure(long nowNanos, int slot, long silentSinceNanos) {
		return this.suspicions.hasCrashed(slot) || nowNanos - endNanos(nowNanos, slot, silentSinceNanos) >= 0;
	}

	/** Returns when the tolerated pause of a silent member is over, with a margin. */
	public long endNanos(long nowNanos, int slot, long silentSinceNanos) {
		long heardAgoNanos = this.times.heardAgoNanos(nowNanos, slot);
		boolean isHeard = nowNanos - heardAgoNanos - silentSinceNanos > 0;
		long endNanos = (isHeard ? nowNanos - heardAgoNanos + MILLI_NANOS : silentSinceNanos) + lengthNanos(slot)
				+ MARGIN_NANOS;
		boolean isExtended = this.announced.isAnnounced(slot) && this.announced.endNanos(slot) - endNanos > 0;
		return isExtended ? this.announced.endNanos(slot) : endNanos;
	}

	/** Returns whether a pause was neither tolerated nor announced. */
	boolean isExceededBy(int slot, long pauseNanos) {
		return pauseNanos > lengthNanos(slot) && !this.announced.isAnnounced(slot);
	}

	long lengthNanos(int slot) {
		return this.table.member(slot).toleratedPauseMillis() * MILLI_NANOS;
	}

}
