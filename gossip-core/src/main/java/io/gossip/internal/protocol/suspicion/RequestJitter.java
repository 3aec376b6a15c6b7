package io.gossip.internal.protocol.suspicion;

/**
 * The random delay before a node asks a question that many nodes want to ask at the same
 * time. All nodes get the answer to the first question, so most of them need not ask. The
 * delays follow an exponential distribution: a few nodes ask early, and most would ask
 * late. With evenly distributed delays, a larger cluster would need longer ones
 * (Nonnenmacher and Biersack, "Scalable feedback for large groups", 1999; RFC 4654 uses
 * the same formula).
 */
public final class RequestJitter {

	private RequestJitter() {
	}

	/**
	 * Returns the delay of one node.
	 * @param members the number of nodes that may want to ask the same question
	 * @param windowNanos the maximum delay; the first answer should reach all nodes
	 * within this time
	 * @param uniform a random number, 0 to less than 1
	 * @return {@code window * max(0, 1 + ln(1 - uniform) / ln(members))} nanoseconds; on
	 * average one node gets zero
	 */
	public static long nanos(int members, long windowNanos, double uniform) {
		if (members <= 1) {
			return 0;
		}
		double share = 1 + StrictMath.log(1 - uniform) / StrictMath.log(members);
		return (long) (windowNanos * Math.max(0, share));
	}

}
