package io.gossip.internal.protocol.membership;

import java.time.Duration;
import java.util.Arrays;

import io.gossip.diagnostics.Observations.UpdateAges;
import org.jspecify.annotations.Nullable;

/**
 * The ages that the last 256 updates had when they arrived at this node. They show how
 * fast updates spread.
 */
public final class RecentAges {

	private static final int MAX_AGES = 256;

	private final long[] nanos = new long[MAX_AGES];

	private int next;

	private int size;

	/** Records the age of an update that has just arrived. */
	public void add(long ageNanos) {
		this.nanos[this.next] = ageNanos;
		this.next = (this.next + 1) % MAX_AGES;
		this.size = Math.min(this.size + 1, MAX_AGES);
	}

	/**
	 * Returns the median and the 99th percentile of the ages, or null if no update has
	 * arrived yet.
	 */
	public @Nullable UpdateAges summary() {
		if (this.size == 0) {
			return null;
		}
		long[] sorted = Arrays.copyOf(this.nanos, this.size);
		Arrays.sort(sorted);
		return new UpdateAges(Duration.ofNanos(sorted[this.size / 2]), Duration.ofNanos(sorted[this.size * 99 / 100]));
	}

}
