package io.gossip.internal.protocol.rumor;

import org.jspecify.annotations.Nullable;

/** An update that waits to be sent. */
final class Rumor {

	final int slot;

	final RumorKind kind;

	final long accuser;

	final RumorPriority priority;

	final long bornNanos;

	/** Whether the rumor queues behind the others of its priority. */
	final boolean isBehind;

	/** How many times this node has sent the rumor. */
	int sends;

	/** The next rumor about the same member. */
	@Nullable Rumor next;

	/** The rumor before this one in its {@link RumorList}. */
	@Nullable Rumor before;

	/** The rumor after this one in its {@link RumorList}. */
	@Nullable Rumor after;

	Rumor(int slot, RumorKind kind, long accuser, RumorPriority priority, long bornNanos, boolean isBehind) {
		this.slot = slot;
		this.kind = kind;
		this.accuser = accuser;
		this.priority = priority;
		this.bornNanos = bornNanos;
		this.isBehind = isBehind;
	}

	/** Returns whether the rumor was never sent and may be pushed. */
	boolean isFresh() {
		return this.sends == 0 && !this.isBehind;
	}

}
