package io.gossip.internal.topics;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Consumer;

import io.gossip.Member;
import org.jspecify.annotations.Nullable;

/**
 * Members that have left, but may still handle their last requests. They can no longer
 * broadcast what these requests change. So when they have stopped, this node may have
 * missed messages.
 */
final class LeftMembers {

	/**
	 * The maximum number of entries. If more members leave, the last entry stands for
	 * several.
	 */
	static final int MEMBERS_MAX = 1000;

	private final long drainNanos;

	private final Deque<Left> waiting = new ArrayDeque<>();

	/**
	 * A member that has left.
	 *
	 * @param member the member, null if this entry stands for several
	 * @param doneNanos when it has stopped
	 */
	private record Left(@Nullable Member member, long doneNanos) {
	}

	/**
	 * Creates an empty list.
	 * @param drainNanos how long a member may handle requests after it has left
	 */
	LeftMembers(long drainNanos) {
		this.drainNanos = drainNanos;
	}

	/** Adds a member that leaves now. */
	void add(long nowNanos, Member member) {
		boolean isFull = this.waiting.size() >= MEMBERS_MAX;
		if (isFull) {
			this.waiting.removeLast();
		}
		this.waiting.add(new Left(isFull ? null : member, nowNanos + this.drainNanos));
	}

	/**
	 * Removes the members that have stopped.
	 * @param stopped receives each of them, null for several
	 */
	void removeStopped(long nowNanos, Consumer<@Nullable Member> stopped) {
		while (!this.waiting.isEmpty() && nowNanos - this.waiting.getFirst().doneNanos() >= 0) {
			stopped.accept(this.waiting.removeFirst().member());
		}
	}

	/** Returns when the next member has stopped, or {@code Long.MAX_VALUE} for none. */
	long nanosUntilDue(long nowNanos) {
		return this.waiting.isEmpty() ? Long.MAX_VALUE : this.waiting.getFirst().doneNanos() - nowNanos;
	}

}
