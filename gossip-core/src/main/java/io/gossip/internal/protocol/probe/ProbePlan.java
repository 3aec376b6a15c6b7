package io.gossip.internal.protocol.probe;

import java.util.random.RandomGenerator;

import io.gossip.internal.protocol.peer.RingNeighbours;

/**
 * Plans when this node probes which members. It makes one probe per interval. In a cycle,
 * it probes {@value #RINGS} fixed members and a random one. The fixed members are its
 * successors in {@value #RINGS} rings, which are circular orders of all members. In turn,
 * each member is probed by {@value #RINGS} others, its observers. The member tells them
 * when to ping it, so that their pings are spread over the cycle (see
 * {@link ProberPhases}). A crash is thus noticed after little more than an interval,
 * however large the cluster is. The rings of observers come from Rapid (Suresh et al.,
 * 2018).
 */
final class ProbePlan {

	/** The number of members that this node probes once per cycle, one in each ring. */
	static final int RINGS = 8;

	/**
	 * The place of the random member in the plan. The places before it belong to the
	 * rings.
	 */
	static final int RANDOM = RINGS;

	/**
	 * The value instead of a place if a probe is not part of the plan, or if none is due.
	 */
	static final int NONE = -1;

	private static final int PLACES = RINGS + 1;

	/**
	 * A member may be silent for this many times as long as its answers lag.
	 */
	private static final long SILENT_TIMES = 32;

	private final long intervalNanos;

	private final long[] dueNanos = new long[PLACES];

	/**
	 * By place: the last member whose round trip was measured, or 0 if there was none.
	 */
	private final long[] subjects = new long[PLACES];

	/** By place: the round trip to that member. */
	private final long[] lastNanos = new long[PLACES];

	/** The place whose probe is due first. */
	private int first;

	/**
	 * Creates a plan that has not begun.
	 * @param intervalNanos the mean time between two probes of this node
	 */
	ProbePlan(long intervalNanos) {
		this.intervalNanos = intervalNanos;
	}

	/**
	 * Plans the first probes. The rings take turns, one in each interval. The random
	 * member may be probed at any time in the cycle. Otherwise, nodes that start together
	 * would send all random probes in the same interval, which overloads slow members.
	 */
	void begin(long nowNanos, RandomGenerator random) {
		this.dueNanos[RANDOM] = nowNanos + (long) (random.nextDouble() * cycleNanos(this.intervalNanos));
		for (int ring = 0; ring < RINGS; ring++) {
			this.dueNanos[ring] = nowNanos + (long) ((ring + random.nextDouble()) * this.intervalNanos);
		}
		this.first = findFirst();
	}

	/** Returns the duration of a cycle. */
	static long cycleNanos(long intervalNanos) {
		return PLACES * intervalNanos;
	}

	/**
	 * Returns the place of a probe that is due, or {@link #NONE} if there is none. The
	 * next probe of this place is planned for the next cycle. After a pause of this
	 * process, several probes are due at once. Each place keeps its time within the
	 * cycle, so that the next probes are spread again.
	 */
	int takeDue(long nowNanos) {
		int due = this.first;
		if (this.dueNanos[due] - nowNanos > 0) {
			return NONE;
		}
		long cycleNanos = cycleNanos(this.intervalNanos);
		this.dueNanos[due] = nowNanos + cycleNanos - (nowNanos - this.dueNanos[due]) % cycleNanos;
		this.first = findFirst();
		return due;
	}

	/**
	 * Returns the ring of a place, or {@link RingNeighbours#NO_RING} if it belongs to
	 * none.
	 */
	static int ring(int place) {
		return (place == RANDOM || place == NONE) ? RingNeighbours.NO_RING : place;
	}

	/** Returns when the next probe is due. */
	long nextNanos() {
		return this.dueNanos[this.first];
	}

	private int findFirst() {
		int first = 0;
		long firstNanos = this.dueNanos[0];
		for (int place = 1; place < PLACES; place++) {
			long nanos = this.dueNanos[place];
			if (nanos - firstNanos < 0) {
				first = place;
				firstNanos = nanos;
			}
		}
		return first;
	}

	/**
	 * Records the answer to a probe.
	 * @param subject the identity of the member that has answered
	 * @param roundTripNanos the round trip, or 0 if it is unknown
	 * @param shift a code with which the member asks for an earlier or later ping next
	 * time, see {@link ProberPhases}
	 */
	void onAnswer(int place, long subject, long roundTripNanos, int shift) {
		if (place == NONE) {
			return;
		}
		if (place != RANDOM && shift != 0) {
			this.dueNanos[place] += ProberPhases.shiftNanos(shift, this.intervalNanos);
			this.first = findFirst();
		}
		if (roundTripNanos > 0) {
			this.subjects[place] = subject;
			this.lastNanos[place] = roundTripNanos;
		}
	}

	/**
	 * Returns for how many intervals a member may be silent because it answers late. A
	 * member is <em>slow</em> if this is more than one. Its lag is how much longer its
	 * last round trip took than those of its zone. If it has several places in the plan,
	 * the shortest round trip counts.
	 * @param zoneNanos the part of a round trip to the member's zone that is no lag
	 */
	int silentIntervals(long subject, long zoneNanos) {
		long shortestNanos = Long.MAX_VALUE;
		for (int place = 0; place < PLACES; place++) {
			if (this.subjects[place] == subject) {
				shortestNanos = Math.min(shortestNanos, this.lastNanos[place]);
			}
		}
		if (shortestNanos == Long.MAX_VALUE) {
			return 1;
		}
		long lagNanos = Math.max(shortestNanos - zoneNanos, 0);
		return 1 + (int) (SILENT_TIMES * lagNanos / this.intervalNanos);
	}

}
