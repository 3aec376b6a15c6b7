package io.gossip.internal.protocol.membership;

/**
 * Computes how much time a suspect has to refute before it is declared failed. The time
 * gets shorter with each further member that accuses the suspect (Lifeguard, section
 * IV.B).
 */
public final class SuspicionTimeout {

	private SuspicionTimeout() {
	}

	/**
	 * Returns the time from the start of the suspicion to its end.
	 * @param confirmations the number of accusers after the first one
	 * @param expected the number of confirmations that reduce the time to the minimum; if
	 * it is 0, the minimum applies at once
	 * @param minNanos the time with all expected confirmations
	 * @param maxNanos the time without any confirmation
	 * @return {@code max(min, max - (max - min) * log(c + 1) / log(k + 1))} nanoseconds,
	 * with c confirmations and k expected ones
	 */
	public static long nanos(int confirmations, int expected, long minNanos, long maxNanos) {
		if (expected <= 0 || confirmations >= expected) {
			return minNanos;
		}
		double share = StrictMath.log(confirmations + 1.0) / StrictMath.log(expected + 1.0);
		return Math.max(minNanos, maxNanos - (long) ((maxNanos - minNanos) * share));
	}

}
