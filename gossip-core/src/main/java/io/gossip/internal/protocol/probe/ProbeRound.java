package io.gossip.internal.protocol.probe;

import io.gossip.Address;
import org.jspecify.annotations.Nullable;

/** One probe of a member, from the ping to the answer or the accusation. */
final class ProbeRound {

	static final int MAX_HELPERS = 16;

	/**
	 * The number of sequence numbers that a probe reserves, one for each of its pings.
	 */
	static final int MAX_PINGS = 64;

	final int[] helpers = new int[MAX_HELPERS];

	final long[] helperIds = new long[MAX_HELPERS];

	int slot;

	long targetId;

	int sequence;

	long sentNanos;

	/** When the target was first pinged again, if it was. */
	long repeatedNanos;

	/** When the current interval of the probe ends. */
	long endNanos;

	/** When the next step of the probe is due, unless it has ended. */
	long dueNanos;

	/** The number of intervals until the target is accused, including the present one. */
	int intervalsLeft;

	/**
	 * Whether the target is slow. It then gets fewer pings, because more of them would
	 * make it slower.
	 */
	boolean slow;

	/** Whether an interval has ended without an answer. */
	boolean unanswered;

	/** Whether the first ping has timed out. */
	boolean late;

	/**
	 * How many times the target was pinged again. Each ping has its own sequence number.
	 */
	int repeats;

	/**
	 * The place of the probe in the {@link ProbePlan}, or {@link ProbePlan#NONE} if it
	 * was not planned.
	 */
	int place;

	/** How many times the target was pinged over a connection. */
	int connectionPings;

	/** The address that is pinged. The target may move to another one. */
	@Nullable Address address;

	/** The process that is pinged. Its silence says nothing about a successor. */
	int startId;

	/** Whether an established connection to the target was closed. */
	boolean closed;

	/** Whether the target's host refused a new connection after that. */
	boolean refused;

	/** Whether the probe began before that close, so that its answer may be older too. */
	boolean predatesClose;

	int helperCount;

	/** One bit for each helper that has reported that the target is silent. */
	int nackedHelpers;

	void start(int targetSlot, long target, int newSequence, long nowNanos, long end, int newPlace, boolean isSlow) {
		this.slot = targetSlot;
		this.targetId = target;
		this.sequence = newSequence;
		this.sentNanos = nowNanos;
		this.endNanos = end;
		this.slow = isSlow;
		this.late = false;
		this.unanswered = false;
		this.repeats = 0;
		this.place = newPlace;
		this.connectionPings = 0;
		this.closed = false;
		this.refused = false;
		this.predatesClose = false;
		this.helperCount = 0;
		this.nackedHelpers = 0;
	}

	boolean isDueBefore(ProbeRound other) {
		long differenceNanos = this.dueNanos - other.dueNanos;
		return differenceNanos < 0 || (differenceNanos == 0 && this.sequence - other.sequence < 0);
	}

	boolean matches(int answeredSequence, long target) {
		return this.targetId == target && answeredSequence - this.sequence >= 0
				&& answeredSequence - this.sequence <= this.repeats;
	}

	int helperIndex(long id) {
		for (int i = 0; i < this.helperCount; i++) {
			if (this.helperIds[i] == id) {
				return i;
			}
		}
		return -1;
	}

}
