package io.gossip.boot.cache;

import java.util.concurrent.TimeUnit;

import io.gossip.spi.NodeServices;

/**
 * Warns when the loads of a key pile up because each is obsolete before it returns. Such
 * an overload may not end by itself. Any thread may call the methods.
 */
final class OverloadMonitor {

	/** How many such loads must be running on average. */
	private static final int MIN_LOADS = 20;

	private static final long MIN_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(5);

	private final NodeServices services;

	private final String cache;

	private long sinceNanos;

	/** The time that the loads have wasted since then, or -1 before the first. */
	private long wastedNanos = -1;

	OverloadMonitor(NodeServices services, String cache) {
		this.services = services;
		this.cache = cache;
	}

	/** Counts an obsolete load that has just returned, and that had a duplicate. */
	void onWastedLoad(long obsoleteNanos) {
		if (isOverloaded(obsoleteNanos)) {
			this.services.warnOfIncident("cache overload " + this.cache,
					"The cache '" + this.cache + "' has a key that is invalidated faster than it loads, so many"
							+ " threads load it at once, and none of their results is kept. Use @Cacheable(sync = true)"
							+ " for it.");
		}
	}

	/** A period ends only after a further invalidation, so that one alone never warns. */
	private synchronized boolean isOverloaded(long obsoleteNanos) {
		long nowNanos = this.services.nanoTime();
		long periodNanos = nowNanos - this.sinceNanos;
		boolean isFirst = this.wastedNanos < 0;
		boolean isOver = !isFirst && periodNanos >= MIN_PERIOD_NANOS && obsoleteNanos - this.sinceNanos > 0;
		boolean isOverloaded = isOver && this.wastedNanos / periodNanos >= MIN_LOADS;
		if (isFirst || isOver) {
			this.sinceNanos = nowNanos;
			this.wastedNanos = 0;
		}
		else {
			// What a load has wasted before the period does not belong to it.
			this.wastedNanos += Math.min(nowNanos - obsoleteNanos, periodNanos);
		}
		return isOverloaded;
	}

}
