package io.gossip.internal.protocol;

import java.util.function.LongConsumer;

/** Creates the timers of one node, and runs their actions when they are due. */
public final class Timers {

	/** The value of {@link #nextDeadline} if no timer is armed. */
	public static final long NO_DEADLINE = Long.MAX_VALUE;

	/**
	 * The value of {@link #first} and {@link #second} if the timer is not known, or if
	 * there is none.
	 */
	private static final int UNKNOWN = -1;

	private static final Timer.Kind[] KINDS = Timer.Kind.values();

	private final long[] deadlines = new long[KINDS.length];

	private final LongConsumer[] actions = new LongConsumer[KINDS.length];

	/** One bit for each timer that is armed. */
	private int armed;

	/**
	 * The timer that fires next, if it is known. Otherwise, {@link #first()} searches it.
	 */
	private int first = UNKNOWN;

	/**
	 * The timer that fires after {@link #first}, if it is known. Each ping arms a timer
	 * that fires first, and its answer disarms it again. This field saves the search
	 * after that.
	 */
	private int second = UNKNOWN;

	/**
	 * Creates a timer.
	 * @param kind the kind; there can be only one timer of each kind
	 * @param action what to do at the deadline; it receives the current time
	 */
	public Timer create(Timer.Kind kind, LongConsumer action) {
		if (this.actions[kind.ordinal()] != null) {
			throw new IllegalStateException("the timer " + kind + " has an owner already");
		}
		this.actions[kind.ordinal()] = action;
		return new Timer(this, kind);
	}

	void arm(Timer.Kind kind, long deadlineNanos) {
		int timer = kind.ordinal();
		if (isArmed(kind) && this.deadlines[timer] == deadlineNanos) {
			return;
		}
		disarm(timer);
		this.deadlines[timer] = deadlineNanos;
		this.armed |= 1 << timer;
		if (this.first != UNKNOWN && isBefore(timer, this.first)) {
			this.second = this.first;
			this.first = timer;
		}
		else if (this.second != UNKNOWN && isBefore(timer, this.second)) {
			this.second = timer;
		}
	}

	private boolean isBefore(int timer, int other) {
		long differenceNanos = this.deadlines[timer] - this.deadlines[other];
		return differenceNanos < 0 || (differenceNanos == 0 && timer < other);
	}

	void armBy(Timer.Kind kind, long deadlineNanos) {
		if (!isArmed(kind) || deadlineNanos - this.deadlines[kind.ordinal()] < 0) {
			arm(kind, deadlineNanos);
		}
	}

	void disarm(Timer.Kind kind) {
		disarm(kind.ordinal());
	}

	private void disarm(int timer) {
		this.armed &= ~(1 << timer);
		if (timer == this.first) {
			this.first = this.second;
			this.second = UNKNOWN;
		}
		else if (timer == this.second) {
			this.second = UNKNOWN;
		}
	}

	boolean isArmed(Timer.Kind kind) {
		return (this.armed & (1 << kind.ordinal())) != 0;
	}

	/** Disarms all timers that a node does not need while it leaves. */
	void disarmForLeaving() {
		for (Timer.Kind kind : KINDS) {
			if (!kind.runsWhileLeaving()) {
				disarm(kind);
			}
		}
	}

	void disarmAll() {
		this.armed = 0;
		this.first = UNKNOWN;
		this.second = UNKNOWN;
	}

	/** Returns the earliest deadline, or {@link #NO_DEADLINE} if no timer is armed. */
	public long nextDeadline() {
		int next = first();
		return (next == UNKNOWN) ? NO_DEADLINE : this.deadlines[next];
	}

	/**
	 * Disarms the earliest timer that is due, and runs its action.
	 * @return whether a timer was due
	 */
	public boolean fireNext(long nowNanos) {
		int next = first();
		if (next == UNKNOWN || this.deadlines[next] - nowNanos > 0) {
			return false;
		}
		disarm(next);
		this.actions[next].accept(nowNanos);
		return true;
	}

	/** Returns the timer that fires next, or {@link #UNKNOWN} if none is armed. */
	private int first() {
		for (int rest = (this.first == UNKNOWN) ? this.armed : 0; rest != 0; rest &= rest - 1) {
			int timer = Integer.numberOfTrailingZeros(rest);
			if (this.first == UNKNOWN || isBefore(timer, this.first)) {
				this.first = timer;
			}
		}
		return this.first;
	}

}
