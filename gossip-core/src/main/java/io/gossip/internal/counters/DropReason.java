package io.gossip.internal.counters;

import java.util.Locale;

/**
 * The reasons why a node drops an input or skips some work. Invalid input never causes an
 * exception; it is counted under one of these reasons instead.
 */
public enum DropReason {

	/** The packet is shorter than its fields require. */
	TRUNCATED,

	/** The packet contains bytes that a correct encoder would never write. */
	MALFORMED,

	/** The packet has a protocol version that this node does not support. */
	VERSION,

	/** The packet or message is larger than allowed. */
	OVERSIZE,

	/** The packet comes from another cluster. */
	WRONG_CLUSTER,

	/** The packet is addressed to another node. */
	WRONG_DESTINATION,

	/**
	 * The encrypted datagram was addressed to an earlier start of this node. Either the
	 * sender has not heard from this node since it restarted, or an attacker has replayed
	 * an old datagram.
	 */
	EARLIER_START,

	/** The packet is not encrypted, although this node has a key. */
	NOT_ENCRYPTED,

	/** The packet is encrypted with a key that this node does not have. */
	UNKNOWN_KEY,

	/**
	 * The encrypted datagram is a replay, or is too old for this node to rule that out.
	 */
	REPLAYED,

	/**
	 * The encrypted packet failed authentication: it was modified in transit, or its
	 * sender does not have the key that it names.
	 */
	FORGED,

	/**
	 * A connection was closed because its TLS handshake failed or the certificate does
	 * not name the peer. The handshake fails if one side does not use TLS or does not
	 * trust the other's certificate.
	 */
	NOT_TRUSTED,

	/** This node sent the packet itself. */
	OWN_PACKET,

	/** The packet comes from another running process that uses this node's identity. */
	IDENTITY_CONFLICT,

	/** The reply does not match any pending request of this node. */
	UNMATCHED_REPLY,

	/**
	 * The packet makes a claim that is probably forged, for example an implausibly high
	 * version number.
	 */
	IMPLAUSIBLE,

	/**
	 * This node is not a member: it has not joined yet, it is leaving or has left, or
	 * another process uses its identity.
	 */
	NOT_READY,

	/** The member table is full, so this node ignored a new member. */
	MEMBERS_LIMIT,

	/** The queue of outgoing membership updates is full, so one update was discarded. */
	RUMORS_LIMIT,

	/**
	 * The record of a failed or left member (its tombstone) was deleted early, because
	 * there are too many tombstones or members.
	 */
	TOMBSTONES_LIMIT,

	/**
	 * This node did not start a suspicion timer, because too many members are suspected
	 * at once.
	 */
	SUSPICIONS_LIMIT,

	/**
	 * An accusation was ignored, because its accuser has failed or left, or has recently
	 * accused too many members.
	 */
	ACCUSATIONS_LIMIT,

	/**
	 * A pause announcement was ignored, because too many members have announced a pause.
	 */
	PAUSES_LIMIT,

	/** A request for an indirect probe was refused, because too many are in progress. */
	RELAYS_LIMIT,

	/**
	 * This node did not send a correction or a request to refute a report, because it had
	 * sent too many within a second. A correction tells a member which state and versions
	 * this node has recorded for it.
	 */
	CORRECTIONS_LIMIT,

	/**
	 * Updates are delayed, because their traffic limit is reached or the send queue is
	 * full.
	 */
	RUMOR_BUDGET,

	/**
	 * Anti-entropy is postponed, because its traffic limit is reached or the send queue
	 * is filling up.
	 */
	BULK_BUDGET,

	/**
	 * An anti-entropy exchange requested too much work within a second, so the rest is
	 * left to the next exchange.
	 */
	REPAIR_LIMIT,

	/** This node did not probe a member, because too many probes are in progress. */
	PROBES_LIMIT,

	/**
	 * This node postponed refuting an accusation, because it is falling behind with its
	 * incoming packets. It refutes the accusation once it has caught up.
	 */
	TOO_BUSY,

	/** There are too many zones, so this member is treated as if it had no zone. */
	ZONES_LIMIT,

	/**
	 * Flap damping tracks too many members, so the one that recovered least recently has
	 * lost its extended timeout.
	 */
	FLAP_DAMPING_LIMIT,

	/**
	 * A rate limit prevented this node from answering a request, or from sending a
	 * request, a probe or a report that a forgotten member has failed.
	 */
	RATE_LIMIT,

	/**
	 * This node has stopped sending to a member that has never answered it. The member
	 * may have been invented, or advertise a wrong address.
	 */
	SILENT_ADDRESS,

	/**
	 * This node declined to send a snapshot of all member records to a joining node,
	 * which then asks another member or retries later.
	 */
	SNAPSHOTS_LIMIT,

	/** A packet was not sent, because the send queue was full. */
	SEND_QUEUE_FULL,

	/** The network refused a datagram, for example because there is no route. */
	SEND_FAILED,

	/** A TCP connection was refused or closed, because too many are open. */
	CONNECTIONS_LIMIT,

	/**
	 * A TCP connection could not be opened or accepted, because the process has run out
	 * of file descriptors.
	 */
	NO_FILE_DESCRIPTOR,

	/**
	 * Broadcasts or changes of cluster values are delayed, because their traffic limit is
	 * reached or the send queue is full.
	 */
	MESSAGE_BUDGET,

	/** The application sent a broadcast, but the settings disable broadcasts. */
	BROADCASTS_OFF,

	/**
	 * An application message came from an unknown node, or was addressed to a member that
	 * is unknown, has failed or has left. Also counted if an unknown node requests a
	 * member's record.
	 */
	UNKNOWN_MEMBER,

	/**
	 * A broadcast was dropped, because too many are queued or too many members have sent
	 * some recently.
	 */
	MESSAGES_LIMIT,

	/**
	 * The application sent more broadcasts per second than the settings allow, or changed
	 * too many cluster values.
	 */
	MESSAGE_RATE_LIMIT,

	/**
	 * A broadcast was too old when it arrived, or it waited in the queue for too long.
	 */
	MESSAGE_STALE,

	/**
	 * An application message was not delivered, because the message listeners are too
	 * slow.
	 */
	MESSAGE_QUEUE_FULL,

	/** A published message is known to exist, but this node can no longer fetch it. */
	MESSAGE_LOST,

	/**
	 * A call of the application, such as {@code publishAsync}, was refused, because too
	 * many wait for the node or for their receivers.
	 */
	CALLS_LIMIT,

	/**
	 * A cluster value was not set or not accepted, because all values together are too
	 * large.
	 */
	VALUES_LIMIT,

	/**
	 * This node could not write its version numbers to its state directory.
	 */
	STATE_WRITE_FAILED;

	/**
	 * Returns the name that metrics and diagnostics show, such as {@code wrong-cluster}.
	 */
	public String label() {
		return name().toLowerCase(Locale.ROOT).replace('_', '-');
	}

}
