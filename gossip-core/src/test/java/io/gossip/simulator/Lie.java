package io.gossip.simulator;

/**
 * The kinds of false information that a {@link HostileNode} sends, all in valid packets.
 */
enum Lie {

	/** A datagram full of records of members that do not exist. */
	FAKE_MEMBERS,

	/** Claims that members are suspected, with random accusers. */
	ACCUSATIONS,

	/** Claims that members have crashed, with random accusers. */
	CRASHES,

	/** Claims that members have failed. */
	DEATHS,

	/** Claims that members have failed, marked as results of a sync. */
	HEARSAY_OF_DEATH,

	/** Claims that members have left. */
	DEPARTURES,

	/** Claims that all zones are unreachable. */
	ZONE_CUTS,

	/** The receiver's own record, with a higher incarnation and content version. */
	FUTURE,

	/**
	 * Records of other members, with a higher content version, other metadata and often
	 * another address.
	 */
	FORGED_CONTENT,

	/** Sync messages with hashes and versions that match nothing. */
	COMPARISONS,

	/** Parts of a snapshot that was not requested and never ends. */
	SNAPSHOTS,

	/** Join requests, each in the name of another new node. */
	JOINS,

	/** Broadcasts in the name of other members and in its own. */
	BROADCASTS,

	/** Records with extreme versions, in frames that seem to come from their members. */
	FAR_VERSIONS,

	/** Values and removals with extreme timestamps. */
	VALUES,

	/** Messages and replays of a topic with extreme numbers. */
	TOPICS,

	/** Claims that members have announced a pause. */
	PAUSES,

	/** False claims about the state in which others see the receiver. */
	CORRECTIONS,

	/** Claims that members were last heard a long time ago, or just now. */
	WITNESSES,

	/**
	 * Requests for records, for indirect probes, and for when members were last heard.
	 */
	QUESTIONS

}
