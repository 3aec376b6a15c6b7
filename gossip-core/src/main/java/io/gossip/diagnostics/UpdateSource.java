package io.gossip.diagnostics;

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

	/** The update was among the records that this node received when it joined. */
	SNAPSHOT("snapshot"),

	/**
	 * The update came over a stream, for example because it is too large for a datagram.
	 */
	STREAM("stream");

	private final String label;

	UpdateSource(String label) {
		this.label = label;
	}

	/** Returns the name for metrics. */
	public String label() {
		return this.label;
	}

}
