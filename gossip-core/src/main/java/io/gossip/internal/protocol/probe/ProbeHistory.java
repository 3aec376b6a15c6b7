package io.gossip.internal.protocol.probe;

/**
 * What the results of recent probes say about the network: whether others hear this node,
 * whether most members are silent, and whether many packets get lost.
 */
final class ProbeHistory {

	/**
	 * An answered probe cancels this many probes without an answer, so that most members
	 * do not count as silent if one in four answers.
	 */
	private static final int ANSWER_WEIGHT = 3;

	/** Most members seem to be silent if {@link #unanswered} reaches this number. */
	private static final int MOST = 6;

	/** The number of probes over which {@link #lostShare} is smoothed. */
	private static final int SHARE_PROBES = 16;

	/**
	 * If every first ping gets lost, this node waits this many intervals longer before it
	 * accuses a member. If half of them get lost, it waits a quarter as many, because two
	 * pings in a row then get lost in a quarter of all cases.
	 */
	private static final int LOSSY_INTERVALS = 12;

	/** The minimum number of intervals that {@link #maxSilentIntervals} returns. */
	private static final int MIN_INTERVALS = 2;

	/** The maximum number of intervals that {@link #maxSilentIntervals} returns. */
	private static final int MAX_INTERVALS = 32;

	/**
	 * A probe without an answer in time counts until this many other probes are answered.
	 * One answer is not enough: it may come from one of the few members that still hear
	 * this node.
	 */
	private static final int ANSWERS_PER_LATE = 3;

	/** If every first ping gets lost, this node asks this many times more helpers. */
	private static final int LOSSY_HELPERS = 8;

	private int unanswered;

	/** The number of answers until no late probe counts any more. */
	private int answersMissing;

	/**
	 * The share of answered probes whose first ping or its answer got lost, smoothed. A
	 * probe counts if a later ping was answered, or the first one too late.
	 */
	private double lostShare;

	/**
	 * Records that the first ping of a probe had no answer within the ping timeout. The
	 * probe goes on. Slow members do not count.
	 */
	void onLate() {
		this.answersMissing = Math.min(this.answersMissing + ANSWERS_PER_LATE, 2 * ANSWERS_PER_LATE);
	}

	/**
	 * Counts a probe that had no answer within an interval.
	 */
	void onUnanswered() {
		this.unanswered++;
	}

	/**
	 * Counts an answered probe.
	 * @param isLost whether the first ping had no answer in time, although the member is
	 * not slow
	 * @param isPlanned whether it was part of the plan. Many other probes go to members
	 * about which there are doubts, and these may be the few that still hear this node.
	 */
	void onAnswered(boolean isLost, boolean isPlanned) {
		this.answersMissing = Math.max(this.answersMissing - (isPlanned ? 1 : 0), 0);
		this.unanswered = Math.max(this.unanswered - ANSWER_WEIGHT, 0);
		this.lostShare += ((isLost ? 1 : 0) - this.lostShare) / SHARE_PROBES;
	}

	/** Forgets the probes without an answer. */
	void forgetUnanswered() {
		this.unanswered = 0;
	}

	/**
	 * Returns whether others seem to hear this node. One late probe does not tell: its
	 * member has probably failed. If two late probes count, this node is perhaps not
	 * heard.
	 */
	boolean isHeard() {
		return this.answersMissing <= ANSWERS_PER_LATE;
	}

	/** Returns whether most members seem to be silent. */
	boolean areMostSilent() {
		return this.unanswered >= MOST;
	}

	/**
	 * Returns for how many intervals a member may be silent before it is accused. It may
	 * be silent for longer if packets get lost.
	 * @param usualIntervals how many intervals the lag of its answers allows
	 * @param times a factor for a member that is often suspected wrongly
	 */
	int maxSilentIntervals(int usualIntervals, int times) {
		int lossyIntervals = MIN_INTERVALS + (int) (LOSSY_INTERVALS * this.lostShare * this.lostShare);
		return Math.min(Math.max(usualIntervals, lossyIntervals) * times, MAX_INTERVALS);
	}

	/**
	 * Returns how many helpers to ask, which is more if their packets may get lost too.
	 */
	int helpers(int usual) {
		return Math.min((int) (usual * (1 + LOSSY_HELPERS * this.lostShare)), ProbeRound.MAX_HELPERS);
	}

}
