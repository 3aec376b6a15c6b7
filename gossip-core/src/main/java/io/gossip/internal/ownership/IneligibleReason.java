package io.gossip.internal.ownership;

/** The reasons for which a node owns no key at all. */
enum IneligibleReason {

	NOT_JOINED("it is not a member of a cluster"),

	DECLINED("it declines ownership"),

	DRAINING("it is shutting down"),

	UNAVAILABLE("it is not ready, out of service or revoked"),

	NO_QUORUM("fewer instances of its service answer than gossip.ownership.quorum requires"),

	SETTLING("it is waiting for other instances to stop working on its keys");

	private final String description;

	IneligibleReason(String description) {
		this.description = description;
	}

	/** Returns the end of the sentence "This instance owns no keys, because ...". */
	String description() {
		return this.description;
	}

}
