package io.gossip.simulator.internal.statistics;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures the maximum number of bytes that a node sent within one second. The second is
 * a sliding window that moves in steps of 100 ms, so that it catches bursts at any time.
 */
public final class BurstMeter {

	private static final long BUCKET_NANOS = Duration.ofMillis(100).toNanos();

	private static final int BUCKETS = 10;

	private final List<Window> windows = new ArrayList<>();

	/** Counts bytes that a node sends. */
	public void add(int node, long nowNanos, int count) {
		windowOf(node).add(nowNanos / BUCKET_NANOS, count);
	}

	private Window windowOf(int node) {
		while (this.windows.size() <= node) {
			this.windows.add(new Window());
		}
		return this.windows.get(node);
	}

	public void reset() {
		this.windows.clear();
	}

	/** Returns the maximum number of bytes that the node sent within a second. */
	public int max(int node) {
		return windowOf(node).max;
	}

	/** Returns the maximum number of bytes that any node sent within a second. */
	public int max() {
		return this.windows.stream().mapToInt((window) -> window.max).max().orElse(0);
	}

	/** The last second of one node. */
	private static final class Window {

		/** The bytes that were sent in each of the last ten intervals of 100 ms. */
		private final int[] bytes = new int[BUCKETS];

		private long last;

		private int sum;

		private int max;

		private void add(long bucket, int count) {
			for (long passed = Math.max(this.last + 1, bucket - BUCKETS + 1); passed <= bucket; passed++) {
				int cell = (int) (passed % BUCKETS);
				this.sum -= this.bytes[cell];
				this.bytes[cell] = 0;
			}
			this.last = bucket;
			this.bytes[(int) (bucket % BUCKETS)] += count;
			this.sum += count;
			this.max = Math.max(this.max, this.sum);
		}

	}

}
