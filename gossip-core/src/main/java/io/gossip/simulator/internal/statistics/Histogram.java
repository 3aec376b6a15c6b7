package io.gossip.simulator.internal.statistics;

/**
 * Counts durations in buckets, because there are too many to store each one. There are
 * eight buckets from each power of two to the next, so a quantile is at most 12.5 % too
 * high.
 */
public final class Histogram {

	private static final int SUB_BITS = 3;

	private final long[] counts = new long[(Long.SIZE - SUB_BITS) << SUB_BITS];

	private long total;

	public void add(long value) {
		this.counts[bucket(Math.max(0, value))]++;
		this.total++;
	}

	public long total() {
		return this.total;
	}

	/**
	 * Returns a quantile, such as the median for the share 0.5. The result is the upper
	 * end of the bucket that contains it.
	 */
	public long quantile(double share) {
		long rank = Math.max(1, (long) StrictMath.ceil(share * this.total));
		long seen = 0;
		for (int i = 0; i < this.counts.length; i++) {
			seen += this.counts[i];
			if (seen >= rank) {
				return upper(i);
			}
		}
		return 0;
	}

	private static int bucket(long value) {
		if (value < 1 << SUB_BITS) {
			return (int) value;
		}
		int shift = Long.SIZE - 1 - Long.numberOfLeadingZeros(value) - SUB_BITS;
		return ((shift + 1) << SUB_BITS) + (int) ((value >>> shift) & ((1 << SUB_BITS) - 1));
	}

	private static long upper(int bucket) {
		if (bucket < 1 << SUB_BITS) {
			return bucket;
		}
		int shift = (bucket >>> SUB_BITS) - 1;
		long low = (1L << SUB_BITS) | (bucket & ((1 << SUB_BITS) - 1));
		return ((low + 1) << shift) - 1;
	}

}
