package io.gossip.internal.monitor;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;

import io.gossip.ClusterEvent;
import io.gossip.MemberEvent;
import io.gossip.internal.events.NodeListener;

/** Counts how many times a member became suspect within the last minute. */
public final class SuspicionRate implements NodeListener {

	private static final int SECONDS = 60;

	private final LongSupplier clockNanos;

	private final long originNanos;

	private final int[] counts = new int[SECONDS];

	private long second;

	public SuspicionRate(LongSupplier clockNanos) {
		this.clockNanos = clockNanos;
		this.originNanos = clockNanos.getAsLong();
	}

	@Override
	public void onEvent(ClusterEvent event) {
		if (event instanceof MemberEvent.Suspected) {
			add();
		}
	}

	private synchronized void add() {
		advance();
		this.counts[(int) (this.second % SECONDS)]++;
	}

	/** Returns the number of suspicions within the last minute. */
	public synchronized int perMinute() {
		advance();
		return Arrays.stream(this.counts).sum();
	}

	private void advance() {
		long now = TimeUnit.NANOSECONDS.toSeconds(this.clockNanos.getAsLong() - this.originNanos);
		long steps = Math.min(now - this.second, SECONDS);
		for (long i = 1; i <= steps; i++) {
			this.counts[(int) ((this.second + i) % SECONDS)] = 0;
		}
		this.second = now;
	}

}
