package io.gossip.simulator;

import io.gossip.simulator.internal.statistics.Statistics;

/**
 * Counts what has happened in a simulation so far. This class is not thread-safe.
 *
 * <p>
 * <strong>This class is exempt from the compatibility promise.</strong> Its figures
 * follow the protocol, so their methods and their values may change in any release.
 */
public final class SimulationStatistics {

	private final Statistics statistics;

	SimulationStatistics(Statistics statistics) {
		this.statistics = statistics;
	}

	/** Returns how many {@code Suspected} events all nodes emitted. */
	public long suspicions() {
		return this.statistics.suspicions();
	}

	/** Returns how many {@code Failed} events all nodes emitted. */
	public long failures() {
		return this.statistics.failures();
	}

	/**
	 * Returns the number of false positives, in which a healthy node declared another
	 * healthy node failed.
	 */
	public long falsePositiveCount() {
		return this.statistics.falsePositiveCount();
	}

}
