package io.gossip.boot.cache;

import java.util.Locale;

import io.gossip.MessagesMissed;

/** Why a whole cache is cleared. */
enum ClearCause {

	REQUESTED("the application cleared it", false),

	KEY("a key that was evicted cannot be identified on this instance", false),

	OVERLOAD("more keys were evicted than can be sent", true),

	LOST("evictions were lost and could not be fetched again", true),

	GONE("an instance is gone, and its last evictions may not have arrived", true),

	PARTITION("an instance has been unreachable, and evictions may be missing", true),

	JOINED("it was filled before this instance joined the cluster", false);

	private final String explanation;

	private final boolean isSpread;

	ClearCause(String explanation, boolean isSpread) {
		this.explanation = explanation;
		this.isSpread = isSpread;
	}

	static ClearCause of(MessagesMissed.Cause cause) {
		return switch (cause) {
			case LOST -> LOST;
			case GONE -> GONE;
			case PARTITION -> PARTITION;
			case JOINED -> JOINED;
		};
	}

	/** Returns the name that the log and the metrics use. */
	String tag() {
		return name().toLowerCase(Locale.ROOT);
	}

	String explanation() {
		return this.explanation;
	}

	/** Returns whether each instance waits a random time, to spare the database. */
	boolean isSpread() {
		return this.isSpread;
	}

}
