package io.gossip.internal.protocol.suspicion;

import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;

/** How long the steps of a suspicion take in a cluster of a given size. */
public final class SuspicionTimes {

	/**
	 * The maximum number of gossip rounds that count for the spread of an update. It is
	 * reached at 512 members. Pushed updates need far less time, also in larger clusters.
	 */
	private static final int MAX_ROUNDS = 10;

	private final GossipConfig config;

	public SuspicionTimes(GossipConfig config) {
		this.config = config;
	}

	/**
	 * Returns the number of confirmations (accusations by further members) that reduce
	 * the timeout of a suspicion to its minimum. A small cluster needs fewer, because it
	 * has fewer members that could confirm.
	 */
	public int confirmations(int members) {
		return Math.max(Math.min(this.config.get(AdvancedSettings.SUSPICION_CONFIRMATIONS), members - 3), 0);
	}

	/**
	 * Returns the suspicion timeout if all expected confirmations have arrived, which is
	 * the time that a suspect needs to refute.
	 */
	public long minNanos(int members) {
		return spreadNanos(members) + witnessNanos();
	}

	/**
	 * Returns the random delay that this node adds before it declares a member failed
	 * that another node has accused. Usually, the accuser or a node with a short delay
	 * does so first. All others then hear of it before their own delay is over.
	 * @param uniform a random number, 0 to less than 1
	 */
	long turnNanos(int members, double uniform) {
		return RequestJitter.nanos(members, 4 * this.config.get(AdvancedSettings.PROBE_TIMEOUT).toNanos(), uniform);
	}

	/** Returns the suspicion timeout if no other member confirms. */
	public long maxNanos(int members) {
		return minNanos(members) * this.config.get(AdvancedSettings.MAX_SUSPICION_FACTOR);
	}

	/**
	 * Returns how long this node waits after it has asked other members whether they
	 * still hear from a suspect.
	 */
	public long witnessNanos() {
		return this.config.get(AdvancedSettings.PROBE_TIMEOUT).toNanos() / 2;
	}

	/**
	 * Returns the time that an update may need to reach all members. Usually it needs
	 * only a fraction of this time, because nodes pass new updates on at once.
	 */
	public long spreadNanos(int members) {
		int rounds = Math.min(32 - Integer.numberOfLeadingZeros(members), MAX_ROUNDS);
		return this.config.get(AdvancedSettings.GOSSIP_INTERVAL).toNanos() * rounds / 4;
	}

}
