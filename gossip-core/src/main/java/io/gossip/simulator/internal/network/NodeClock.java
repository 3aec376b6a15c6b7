package io.gossip.simulator.internal.network;

/**
 * The monotonic clock of one process. Like {@code System.nanoTime()}, it starts at an
 * arbitrary value. It may run slightly fast or slow.
 */
public final class NodeClock {

	private static final long BILLION = 1_000_000_000L;

	private long worldAnchor;

	private long localAnchor;

	/** How many nanoseconds the clock gains in each second. Negative if it runs slow. */
	private long gainPerBillion;

	public NodeClock(long worldNanos, long localNanos) {
		this.worldAnchor = worldNanos;
		this.localAnchor = localNanos;
	}

	/** Changes the speed from now on. The current time of the clock does not jump. */
	public void gain(long worldNanos, long gainPerBillion) {
		this.localAnchor = localNanos(worldNanos);
		this.worldAnchor = worldNanos;
		this.gainPerBillion = gainPerBillion;
	}

	public long localNanos(long worldNanos) {
		long elapsed = worldNanos - this.worldAnchor;
		return this.localAnchor + elapsed + scaled(elapsed, this.gainPerBillion);
	}

	/**
	 * Returns the virtual time at which this clock will show the given local time. The
	 * result may be slightly too early, so the caller must check the clock again at that
	 * time. It is never in the past.
	 */
	public long worldNanos(long localNanos, long nowWorldNanos) {
		long ahead = localNanos - localNanos(nowWorldNanos);
		if (ahead <= 0) {
			return nowWorldNanos;
		}
		if (this.gainPerBillion == 0) {
			return nowWorldNanos + ahead;
		}
		return nowWorldNanos + Math.max(1, (long) ((double) ahead * BILLION / (BILLION + this.gainPerBillion)));
	}

	private static long scaled(long elapsed, long perBillion) {
		if (perBillion == 0) {
			return 0;
		}
		return elapsed / BILLION * perBillion + elapsed % BILLION * perBillion / BILLION;
	}

}
