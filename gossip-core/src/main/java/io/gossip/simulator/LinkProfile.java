package io.gossip.simulator;

import java.time.Duration;

import io.gossip.simulator.internal.network.LinkSettings;

/**
 * The latency and faults of a network link in one direction. Instances are immutable.
 */
public final class LinkProfile {

	private final LinkSettings settings;

	private LinkProfile(LinkSettings settings) {
		this.settings = settings;
	}

	/**
	 * Creates a link without faults. Its minimum latency is half the mean, its maximum
	 * four times the mean.
	 * @param mean the mean latency in one direction
	 * @return the profile
	 */
	public static LinkProfile ofLatency(Duration mean) {
		return new LinkProfile(LinkSettings.ofLatency(mean));
	}

	/**
	 * Returns a copy that loses packets at random.
	 * @param share the share of packets that are lost
	 * @throws IllegalArgumentException if the share is not within 0 to 1
	 */
	public LinkProfile withLoss(double share) {
		return new LinkProfile(this.settings.withLoss(share));
	}

	/**
	 * Returns a copy that loses all datagrams with a payload of more than the given size.
	 */
	public LinkProfile withLargestDatagram(int bytes) {
		return new LinkProfile(this.settings.withLargestDatagram(bytes));
	}

	LinkSettings settings() {
		return this.settings;
	}

}
