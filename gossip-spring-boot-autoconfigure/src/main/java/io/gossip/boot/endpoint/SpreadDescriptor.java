package io.gossip.boot.endpoint;

import io.gossip.diagnostics.Observations;
import org.jspecify.annotations.Nullable;

/**
 * How long updates took to reach this node.
 *
 * @param medianMillis the median: half of the last updates took less time
 * @param p99Millis the 99th percentile: 99 % of the last updates took less
 */
record SpreadDescriptor(long medianMillis, long p99Millis) {

	static @Nullable SpreadDescriptor of(Observations observations) {
		Observations.UpdateAges ages = observations.updateAges();
		return (ages != null) ? new SpreadDescriptor(ages.median().toMillis(), ages.p99().toMillis()) : null;
	}

}
