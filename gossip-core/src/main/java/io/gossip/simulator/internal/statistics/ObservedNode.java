package io.gossip.simulator.internal.statistics;

import io.gossip.NodeId;
import io.gossip.simulator.internal.network.NetworkNode;

/** A node as the statistics see it. */
public interface ObservedNode extends NetworkNode {

	/** Returns the identity, which stays the same across restarts. */
	NodeId id();

	/** Returns whether the process is running and not leaving. */
	boolean isStaying();

	/**
	 * Returns whether the process runs at normal speed and was not stopped, paused or
	 * slowed within the last ten seconds.
	 */
	boolean isHealthy();

	/**
	 * Returns whether a node that can reach this one would be wrong to declare it failed.
	 * Unlike {@link #isHealthy()}, this stays true during a pause of at most
	 * {@code failure-detection.tolerated-pause}.
	 */
	boolean mustLive();

}
