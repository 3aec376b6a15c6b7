package io.gossip.internal.runtime;

import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicLongArray;
import java.util.function.LongSupplier;

import io.gossip.Member;
import io.gossip.internal.observer.DropReason;
import io.gossip.internal.observer.ProtocolObserver;

/**
 * Counts suspicions, failures and dropped packets during the life of a node, for
 * {@code NodeStatus}. Only the node thread writes the counters. Any thread may read them.
 */
final class ProtocolCounters implements ProtocolObserver {

	private static final DropReason[] REASONS = DropReason.values();

	private final AtomicLongArray drops = new AtomicLongArray(REASONS.length);

	private final AtomicLong suspicions = new AtomicLong();

	private final AtomicLong suspicionsRefuted = new AtomicLong();

	private final AtomicLong failures = new AtomicLong();

	private final AtomicLong failuresRefuted = new AtomicLong();

	private final SuspicionRate rate;

	ProtocolCounters(LongSupplier clockNanos) {
		this.rate = new SuspicionRate(clockNanos);
	}

	@Override
	public void onDropped(DropReason reason) {
		int index = reason.ordinal();
		this.drops.setRelease(index, this.drops.getPlain(index) + 1);
	}

	@Override
	public void onSuspicionStarted(Member subject) {
		increment(this.suspicions);
		this.rate.add();
	}

	@Override
	public void onSuspicionRefuted(Member subject) {
		increment(this.suspicionsRefuted);
	}

	@Override
	public void onFailure(Member subject) {
		increment(this.failures);
	}

	@Override
	public void onFailureRefuted(Member subject) {
		increment(this.failuresRefuted);
	}

	private static void increment(AtomicLong counter) {
		counter.setRelease(counter.getPlain() + 1);
	}

	long suspicions() {
		return this.suspicions.get();
	}

	long suspicionsRefuted() {
		return this.suspicionsRefuted.get();
	}

	long failures() {
		return this.failures.get();
	}

	long failuresRefuted() {
		return this.failuresRefuted.get();
	}

	int suspicionsPerMinute() {
		return this.rate.perMinute();
	}

	/**
	 * Returns how often each drop reason occurred, sorted by name. Reasons that never
	 * occurred are left out.
	 */
	SortedMap<String, Long> drops() {
		SortedMap<String, Long> counts = new TreeMap<>();
		for (DropReason reason : REASONS) {
			long count = this.drops.get(reason.ordinal());
			if (count > 0) {
				counts.put(reason.label(), count);
			}
		}
		return Collections.unmodifiableSortedMap(counts);
	}

}
