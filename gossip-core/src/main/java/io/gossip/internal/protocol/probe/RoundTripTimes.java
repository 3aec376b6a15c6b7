package io.gossip.internal.protocol.probe;

import java.time.Duration;
import java.util.Arrays;

import io.gossip.internal.protocol.membership.ZoneIndex;
import org.jspecify.annotations.Nullable;

/**
 * Measures the round trips of this node's pings for each zone, and computes the ping
 * timeout from them. The timeout is the slowest of the last {@value #WINDOW} round trips
 * plus four mean deviations. A round trip counts only if it is clear which ping was
 * answered (Karn's rule). A member may be pinged by datagram and then over a connection,
 * so only answers by datagram count.
 */
public final class RoundTripTimes {

	/**
	 * The minimum ping timeout in nanoseconds. With a shorter one, the usual short delays
	 * of a busy process would count as lost pings.
	 */
	static final long FLOOR_NANOS = Duration.ofMillis(100).toNanos();

	static final int WINDOW = 64;

	private final long ceilingNanos;

	/**
	 * By number of the zone: the measured round trips. Members without a zone share the
	 * first entry.
	 */
	private @Nullable Path[] paths = new Path[1];

	/**
	 * Starts with no known round trips.
	 * @param ceilingNanos the maximum ping timeout unless even the fastest round trip
	 * takes half of it. It also applies while no round trip is known.
	 */
	public RoundTripTimes(long ceilingNanos) {
		this.ceilingNanos = ceilingNanos;
	}

	/** Records the round trip of an answered ping. */
	public void onRoundTrip(int zone, long nanos) {
		if (zone >= this.paths.length) {
			this.paths = Arrays.copyOf(this.paths, Math.min(2 * zone, ZoneIndex.MAX_ZONES) + 1);
		}
		Path path = this.paths[zone];
		if (path == null) {
			path = new Path();
			this.paths[zone] = path;
		}
		path.add(nanos);
	}

	/**
	 * Returns the ping timeout for members of a zone. A node in bad health waits longer
	 * than this.
	 */
	public long timeoutNanos(int zone) {
		Path path = path(zone);
		if (path == null) {
			return this.ceilingNanos;
		}
		long wantedNanos = Math.max(path.slowNanos(), FLOOR_NANOS);
		// A ping is not late just because its target is far away.
		return (wantedNanos <= this.ceilingNanos) ? wantedNanos
				: Math.min(wantedNanos, Math.max(this.ceilingNanos, 2 * path.fastestNanos()));
	}

	/**
	 * Returns how much of a round trip to a zone is no sign of a slow member. That is the
	 * mean, up to a limit, because the whole zone may be slow. The fastest round trip
	 * counts in full, because it shows the distance.
	 */
	long baseNanos(int zone, long limitNanos) {
		Path path = path(zone);
		return (path == null || path.meanNanos <= limitNanos) ? usualNanos(zone)
				: Math.max(limitNanos, path.fastestNanos());
	}

	/**
	 * Returns the mean round trip to members of a zone, or 0 if none is known.
	 */
	public long usualNanos(int zone) {
		Path path = path(zone);
		return (path == null) ? 0 : path.meanNanos;
	}

	/** Forgets a zone whose number is released. */
	public void forget(int zone) {
		if (zone < this.paths.length) {
			this.paths[zone] = null;
		}
	}

	private @Nullable Path path(int zone) {
		return (zone < this.paths.length) ? this.paths[zone] : null;
	}

	/** The measured round trips to one zone. */
	private static final class Path {

		/** The last round trips in microseconds. */
		private final int[] micros = new int[WINDOW];

		private int count;

		private int next;

		/**
		 * The slowest of the last round trips in microseconds. It is stored because every
		 * ping needs it.
		 */
		private int slowest;

		private long meanNanos;

		private long deviationNanos;

		void add(long nanos) {
			// Smooth the mean and the deviation like TCP (Jacobson and Karels).
			long error = nanos - this.meanNanos;
			this.meanNanos = (this.count == 0) ? nanos : this.meanNanos + error / 8;
			this.deviationNanos = (this.count == 0) ? nanos / 2
					: this.deviationNanos + (Math.abs(error) - this.deviationNanos) / 4;
			int latest = (int) Math.min(nanos / 1000, Integer.MAX_VALUE);
			int forgotten = this.micros[this.next];
			this.micros[this.next] = latest;
			this.next = (this.next + 1) % WINDOW;
			this.count = Math.min(this.count + 1, WINDOW);
			if (latest >= this.slowest) {
				this.slowest = latest;
			}
			else if (forgotten == this.slowest) {
				this.slowest = slowestOfAll();
			}
		}

		private int slowestOfAll() {
			int slow = 0;
			for (int i = 0; i < this.count; i++) {
				slow = Math.max(slow, this.micros[i]);
			}
			return slow;
		}

		long fastestNanos() {
			int fastest = this.slowest;
			for (int i = 0; i < this.count; i++) {
				fastest = Math.min(fastest, this.micros[i]);
			}
			return fastest * 1000L;
		}

		long slowNanos() {
			return this.slowest * 1000L + 4 * this.deviationNanos;
		}

	}

}
