package io.gossip.internal.counters;

/** How a membership update first reached this node. */
public enum UpdateSource {

	/**
	 * The update was piggybacked on a probe, or came with periodic gossip.
	 */
	RUMOR("rumor"),

	/**
	 * Another member pushed the update eagerly, right after learning of it.
	 */
	PUSH("push"),

	/** Anti-entropy showed that this node lacked the update. */
	SYNC("anti-entropy"),

	/** The update was part of the snapshot that this node received when it joined. */
	SNAPSHOT("snapshot"),

	/**
	 * The update arrived over TCP, for example because it is too large for a datagram.
	 */
	CONNECTION("connection");

	private final String label;

	UpdateSource(String label) {
		this.label = label;
	}

	/** Returns the value of the {@code source} tag in metrics. */
	public String label() {
		return this.label;
	}

}
