package io.gossip.simulator.internal.network;

import java.time.Duration;

/**
 * The latency and fault characteristics of a network link in one direction. All shares
 * are fractions from 0 to 1.
 *
 * @param minLatency the minimum latency
 * @param latencyMean the mean latency of ordinary packets. The time above the minimum is
 * exponentially distributed.
 * @param latencyTail the maximum latency. For one packet in a hundred, the latency is
 * uniformly distributed between the mean and this value.
 * @param loss the share of packets that are lost
 * @param duplication the share of datagrams that arrive twice
 * @param reordering the share of datagrams that are delayed, so that later ones overtake
 * them
 * @param reorderingDelay the maximum extra delay of a reordered datagram
 * @param replay the share of datagrams that arrive again 1 to 30 seconds later
 * @param clog the share of time in which the path between two nodes is clogged and delays
 * all datagrams
 * @param clogDuration how long a path stays clogged
 * @param bytesPerSecond the bandwidth of a TCP connection
 * @param largestDatagramBytes the maximum payload of a datagram; larger ones are lost
 */
public record LinkSettings(Duration minLatency, Duration latencyMean, Duration latencyTail, double loss,
		double duplication, double reordering, Duration reorderingDelay, double replay, double clog,
		Duration clogDuration, long bytesPerSecond, int largestDatagramBytes) {

	public LinkSettings {
		if (minLatency.isNegative() || minLatency.compareTo(latencyMean) > 0
				|| latencyMean.compareTo(latencyTail) > 0) {
			throw new IllegalArgumentException("latencies must satisfy 0 <= minimum <= mean <= tail, but the minimum"
					+ " is " + minLatency + ", the mean is " + latencyMean + " and the tail is " + latencyTail);
		}
		share("loss", loss);
		share("duplication", duplication);
		share("reordering", reordering);
		share("replay", replay);
		share("clog", clog);
		if (reorderingDelay.isNegative() || clogDuration.isNegative() || clogDuration.isZero()) {
			throw new IllegalArgumentException(
					"reorderingDelay must not be negative, and clogDuration must be positive");
		}
		if (bytesPerSecond <= 0) {
			throw new IllegalArgumentException("bytesPerSecond " + bytesPerSecond + " must be positive");
		}
	}

	private static void share(String name, double value) {
		if (!(value >= 0 && value <= 1)) {
			throw new IllegalArgumentException(name + " " + value + " is not within 0 to 1");
		}
	}

	/**
	 * Creates a link without faults. Its minimum latency is half the mean, its maximum
	 * four times the mean.
	 * @param mean the mean latency in one direction
	 * @return the profile
	 */
	public static LinkSettings ofLatency(Duration mean) {
		return new LinkSettings(mean.dividedBy(2), mean, mean.multipliedBy(4), 0, 0, 0, Duration.ofMillis(20), 0, 0,
				Duration.ofMillis(500), 125_000_000L, Integer.MAX_VALUE);
	}

	/** Returns a copy with the given {@link #loss()}. */
	public LinkSettings withLoss(double newLoss) {
		return new LinkSettings(this.minLatency, this.latencyMean, this.latencyTail, newLoss, this.duplication,
				this.reordering, this.reorderingDelay, this.replay, this.clog, this.clogDuration, this.bytesPerSecond,
				this.largestDatagramBytes);
	}

	/** Returns a copy with the given {@link #duplication()}. */
	public LinkSettings withDuplication(double newDuplication) {
		return new LinkSettings(this.minLatency, this.latencyMean, this.latencyTail, this.loss, newDuplication,
				this.reordering, this.reorderingDelay, this.replay, this.clog, this.clogDuration, this.bytesPerSecond,
				this.largestDatagramBytes);
	}

	/**
	 * Returns a copy with the given {@link #reordering()} and {@link #reorderingDelay()}.
	 */
	public LinkSettings withReordering(double newReordering, Duration newDelay) {
		return new LinkSettings(this.minLatency, this.latencyMean, this.latencyTail, this.loss, this.duplication,
				newReordering, newDelay, this.replay, this.clog, this.clogDuration, this.bytesPerSecond,
				this.largestDatagramBytes);
	}

	/** Returns a copy with the given {@link #replay()}. */
	public LinkSettings withReplay(double newReplay) {
		return new LinkSettings(this.minLatency, this.latencyMean, this.latencyTail, this.loss, this.duplication,
				this.reordering, this.reorderingDelay, newReplay, this.clog, this.clogDuration, this.bytesPerSecond,
				this.largestDatagramBytes);
	}

	/** Returns a copy with the given {@link #clog()} and {@link #clogDuration()}. */
	public LinkSettings withClog(double newClog, Duration newDuration) {
		return new LinkSettings(this.minLatency, this.latencyMean, this.latencyTail, this.loss, this.duplication,
				this.reordering, this.reorderingDelay, this.replay, newClog, newDuration, this.bytesPerSecond,
				this.largestDatagramBytes);
	}

	/** Returns a copy with the given {@link #bytesPerSecond()}. */
	public LinkSettings withBytesPerSecond(long newBytesPerSecond) {
		return new LinkSettings(this.minLatency, this.latencyMean, this.latencyTail, this.loss, this.duplication,
				this.reordering, this.reorderingDelay, this.replay, this.clog, this.clogDuration, newBytesPerSecond,
				this.largestDatagramBytes);
	}

	/** Returns a copy with the given {@link #largestDatagramBytes()}. */
	public LinkSettings withLargestDatagram(int bytes) {
		return new LinkSettings(this.minLatency, this.latencyMean, this.latencyTail, this.loss, this.duplication,
				this.reordering, this.reorderingDelay, this.replay, this.clog, this.clogDuration, this.bytesPerSecond,
				bytes);
	}

}
