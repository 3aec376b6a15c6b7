package io.gossip.internal.protocol.rumor;

import org.jspecify.annotations.Nullable;

/**
 * A list of rumors in the order in which they were added. The links are in the rumors, so
 * adding and removing one takes constant time and no memory. A rumor is in at most one
 * list.
 */
final class RumorList {

	private @Nullable Rumor first;

	private @Nullable Rumor last;

	/** Returns the rumor that was added first, or null if the list is empty. */
	@Nullable Rumor first() {
		return this.first;
	}

	void add(Rumor rumor) {
		rumor.before = this.last;
		rumor.after = null;
		if (this.last == null) {
			this.first = rumor;
		}
		else {
			this.last.after = rumor;
		}
		this.last = rumor;
	}

	/** Removes a rumor, which must be in this list. */
	void remove(Rumor rumor) {
		if (rumor.before == null) {
			this.first = rumor.after;
		}
		else {
			rumor.before.after = rumor.after;
		}
		if (rumor.after == null) {
			this.last = rumor.before;
		}
		else {
			rumor.after.before = rumor.before;
		}
	}

	void clear() {
		this.first = null;
		this.last = null;
	}

}
