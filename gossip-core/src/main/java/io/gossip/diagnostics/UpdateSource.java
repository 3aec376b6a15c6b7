package io.gossip.diagnostics;

/** The way by which a membership update reached this node for the first time. */
public enum UpdateSource {

	/**
	 * The update came in a packet of a probe, or in one of the packets that each member
	 * regularly sends to random members.
	 */
	RUMOR("rumor"),

	/**
	 * The update came in a packet that another member sent soon after it had learned of
	 * the update.
	 */
	PUSH("push"),

	/** A comparison of member tables (a sync) showed that this node lacked the update. */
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
