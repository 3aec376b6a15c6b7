package io.gossip.internal.protocol;

/** Why a request to join through a seed has failed. */
public enum SeedOutcome {

	/** Nothing came back. */
	SILENT,

	/** The host refused the connection. */
	REFUSED,

	/** The other end closed the connection, or accepted it and said nothing. */
	CLOSED,

	/** This node could not open another connection. */
	NOT_ASKED,

	/** The seed referred this node to other members, none of which sent a snapshot. */
	BUSY,

	/** The seed confirmed the request, but its snapshot did not arrive. */
	STALLED;

	/** Returns the outcome of a request whose connection has failed. */
	public static SeedOutcome of(UnreachableReason why) {
		return switch (why) {
			case TIMEOUT -> SILENT;
			case REFUSED -> REFUSED;
			case BROKEN, CLOSED, REPLACED -> CLOSED;
			case OVERLOAD -> NOT_ASKED;
		};
	}

	/** Returns whether a node of this cluster runs at the address. */
	public boolean isAnswer() {
		return this == BUSY || this == STALLED;
	}

}
