package io.gossip.internal.protocol;

import java.util.function.LongConsumer;
import java.util.random.RandomGenerator;

import io.gossip.NodePhase;
import io.gossip.config.GossipConfig;
import io.gossip.internal.counters.Counter;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.counters.DropReason;

/**
 * What every part of a node may use: settings, identity, randomness, timers and effects.
 * It contains no information about other members.
 *
 * @param config the settings
 * @param selfId the identity of this node
 * @param selfInstance a random number that is new at every start of the node
 * @param clusterId the CRC-32C of the cluster's name
 * @param random the source of randomness
 * @param effects sends packets and publishes events
 * @param counters the counters of this node
 * @param timers the timers of this node
 * @param lifecycle the phase of this node
 * @param encryptsDatagrams whether the transport encrypts the datagrams
 */
public record NodeContext(GossipConfig config, long selfId, int selfInstance, int clusterId, RandomGenerator random,
		Effects effects, Counters counters, Timers timers, Lifecycle lifecycle, boolean encryptsDatagrams) {

	/** Returns the phase of this node. */
	public NodePhase phase() {
		return this.lifecycle.phase();
	}

	/** Creates the timer of a kind. It runs the action at its deadline. */
	public Timer timer(Timer.Kind kind, LongConsumer action) {
		return this.timers.create(kind, action);
	}

	public void count(Counter counter) {
		this.counters.count(counter);
	}

	public void report(Finding finding) {
		this.effects.report(finding);
	}

	/** Counts an input that was dropped, or an action that was skipped. */
	public void drop(DropReason reason) {
		this.counters.countDrop(reason);
	}

	/**
	 * Returns the given duration, shortened at random by up to a quarter, so that nodes
	 * do not all act at the same moment.
	 */
	public long jitter(long nanos) {
		return nanos - (long) (this.random.nextDouble() * 0.25 * nanos);
	}

}
