package io.gossip.internal.protocol.rumor;

/** Writes rumors to a packet. */
@FunctionalInterface
public interface RumorSink {

	/**
	 * Writes a rumor if it fits.
	 * @param slot the slot of the member that the rumor is about
	 * @param kind the kind of information
	 * @param accuser the identity of the accuser, or zero if there is none
	 * @param bornNanos when the update was created
	 * @return the result
	 */
	Verdict accept(int slot, RumorKind kind, long accuser, long bornNanos);

	/** The result of offering a rumor or a broadcast to a packet. */
	enum Verdict {

		/** The rumor or broadcast was written to the packet, and counts as sent. */
		WRITTEN,

		/** The rumor or broadcast does not fit the packet. */
		FULL,

		/** The receiver does not need the rumor or broadcast. */
		SKIPPED

	}

}
