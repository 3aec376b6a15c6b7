package io.gossip.internal.protocol.probe;

/**
 * Spreads the pings of this node's observers evenly over time, so that one of them soon
 * notices if this node crashes. An observer is a member that pings this node once per
 * cycle. There is one in each ring, and each ring has its turn in the cycle. The answer
 * to a ping tells the observer how to meet the turn of its ring next time, so the
 * observers need no common clock and need not know each other.
 */
public final class ProberPhases {

	/**
	 * By code: how much later an observer should ping next time, in sixteenths of a probe
	 * interval. A negative number means earlier. There are sixteen codes, because the
	 * header of an ACK has room for four bits. The small steps keep an observer at its
	 * turn. The large ones take a new observer there at once.
	 */
	private static final int[] SHIFTS = { 0, 1, 3, 8, -1, -3, -8, -16, -28, -40, -52, -66, -82, -98, -114, -130 };

	private final long intervalNanos;

	private final long cycleNanos;

	/** The time between the turns of two rings. */
	private final long turnNanos;

	/** When the first ring had its first turn. */
	private long originNanos;

	private boolean hasOrigin;

	/**
	 * The first ping decides when the turns are.
	 * @param intervalNanos the probe interval
	 */
	public ProberPhases(long intervalNanos) {
		this.intervalNanos = intervalNanos;
		this.cycleNanos = ProbePlan.cycleNanos(intervalNanos);
		this.turnNanos = this.cycleNanos / ProbePlan.RINGS;
	}

	/**
	 * Returns how much later to ping, negative if earlier.
	 * @param code the code in the ACK, see {@link #SHIFTS}
	 */
	static long shiftNanos(int code, long intervalNanos) {
		return SHIFTS[code] * intervalNanos / 16;
	}

	/**
	 * Handles the ping of an observer.
	 * @param ring the number of the ring in which it observes this node
	 * @return a code that tells the observer to ping earlier or later next time, 0 to 15
	 */
	public int onPing(long nowNanos, int ring) {
		if (!this.hasOrigin) {
			this.hasOrigin = true;
			this.originNanos = nowNanos - ring * this.turnNanos;
		}
		long untilTurn = Math.floorMod(this.originNanos + ring * this.turnNanos - nowNanos, this.cycleNanos);
		// A ping that came just before its turn was a little early. Otherwise, the next
		// one should come at the next turn, which is before the end of a cycle.
		return code((untilTurn < this.turnNanos / 2) ? untilTurn : untilTurn - this.cycleNanos);
	}

	/** Returns the code of the shift that is nearest to the wanted one. */
	private int code(long wantedNanos) {
		int nearest = 0;
		long errorNanos = Math.abs(wantedNanos);
		// Most pings come in time, and then no other code is nearer than the first.
		for (int code = 1; code < SHIFTS.length && 32 * errorNanos > this.intervalNanos; code++) {
			long other = Math.abs(shiftNanos(code, this.intervalNanos) - wantedNanos);
			nearest = (other < errorNanos) ? code : nearest;
			errorNanos = Math.min(other, errorNanos);
		}
		return nearest;
	}

}
