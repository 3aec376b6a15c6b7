package io.gossip.internal.protocol.wire;

import io.gossip.Address;
import io.gossip.MemberState;

/**
 * Handles the messages of one packet. The decoder has validated the whole packet before
 * the first call. All arguments are valid only until the method returns. Messages whose
 * method is not overridden are ignored.
 */
public interface MessageHandler {

	/** Handles a PING: the sender asks for an ACK. */
	default void onPing(PacketHeader header, int sequence) {
	}

	/** Handles an ACK: the sender answers a ping. */
	default void onAck(PacketHeader header, int sequence) {
	}

	/**
	 * Handles a PING_REQUEST: the sender asks this node to ping the target on its behalf,
	 * and needs the answer within the given time.
	 */
	default void onPingRequest(PacketHeader header, int sequence, long target, int budgetMillis) {
	}

	/**
	 * Handles a NACK: the sender has pinged the target on this node's behalf, and has no
	 * answer yet.
	 */
	default void onNack(PacketHeader header, int sequence, long target) {
	}

	/**
	 * Handles a RELAYED_ACK: the sender has pinged the target on this node's behalf, and
	 * has got an answer.
	 */
	default void onRelayedAck(PacketHeader header, int sequence, long target) {
	}

	/**
	 * Handles a LIVENESS: the state of a member. The accuser is zero if it is unknown or
	 * if nobody accused the member.
	 */
	default void onLiveness(PacketHeader header, long subject, MemberState state, int incarnation, int startId,
			int ageMillis, long accuser) {
	}

	/**
	 * Handles an ACCUSATION: the member is suspected.
	 * @param accuser the accuser, or zero if it is unknown
	 * @param silentMillis how long ago the first unanswered ping was sent
	 * @param hasCrashed whether an established connection to the member was closed, a new
	 * one refused and a ping unanswered
	 */
	@SuppressWarnings("checkstyle:ParameterNumber")
	default void onAccusation(PacketHeader header, long subject, int incarnation, int startId, int ageMillis,
			long accuser, int silentMillis, boolean hasCrashed) {
	}

	/** Handles a RECORD: the state and the content of a member. */
	default void onRecord(PacketHeader header, RecordCursor record) {
	}

	/**
	 * Handles a RECORD_REQUEST: the sender asks for the record of a member. This method
	 * is called once for each requested member.
	 */
	default void onRecordRequest(PacketHeader header, long subject) {
	}

	/**
	 * Handles a CORRECTION: the state and the version numbers that the sender has for
	 * this node. If they are wrong, this node refutes them.
	 */
	default void onCorrection(PacketHeader header, MemberState state, int incarnation, int startId,
			int contentVersion) {
	}

	/**
	 * Handles a NOTICE: the sender has this version of a member's content, which is too
	 * large for a datagram. It sends the content over a connection on request.
	 */
	default void onNotice(PacketHeader header, long subject, int contentInstance, int contentVersion) {
	}

	/**
	 * Handles a WITNESS_REQUEST: the sender suspects the member, and asks when this node
	 * last received a packet from it.
	 */
	default void onWitnessRequest(PacketHeader header, long subject) {
	}

	/**
	 * Handles a WITNESS: the time since the sender last received a packet from the
	 * member. It answers a WITNESS_REQUEST.
	 */
	default void onWitness(PacketHeader header, long subject, int heardAgoMillis) {
	}

	/**
	 * Handles a JOIN: the sender asks for all members that this node knows, or for a
	 * share of them.
	 * @param isReferred true if the joiner asks this node as a member that it knows,
	 * false if it asks this node as a seed
	 * @param members the number of members that the joiner knows
	 */
	default void onJoin(PacketHeader header, int sequence, boolean isReferred, int members, SnapshotShare share) {
	}

	/**
	 * Handles a BUSY: the sender does not send its member table now, so this node should
	 * ask other members. If this node knows only few, the records of some follow in the
	 * same packet.
	 */
	default void onBusy(PacketHeader header, int sequence) {
	}

	/**
	 * Handles a SNAPSHOT: the records that follow in the same packet answer a JOIN.
	 * @param last whether this is the last packet of the share
	 */
	default void onSnapshot(PacketHeader header, int sequence, boolean last, SnapshotShare share) {
	}

	/** Handles a SALT: the hashes that follow in this packet were computed with it. */
	default void onSalt(PacketHeader header, int salt) {
	}

	/**
	 * Handles a DIGEST: sixteen hashes of the sender's digest tree. This is a tree of
	 * hashes over the live members, with which two nodes find the differences between
	 * their tables.
	 * @param level 0 for the inner nodes, 1 for the leaves below one of them
	 * @param prefix the number of the inner node above the leaves, or 0 at level 0
	 * @param hashes the hashes, four bytes each
	 */
	default void onDigest(PacketHeader header, int level, int prefix, WireReader hashes) {
	}

	/**
	 * Handles a LEAVES: the sender's record hashes in some leaves of the digest tree. If
	 * the hashes do not fit the packet, the sender leaves out some leaves. If not even
	 * the hashes of one leaf fit, the packet has only some of them.
	 * @param prefix the number of the inner node above the leaves
	 * @param leaves one bit for each leaf below that node, set if its hashes are included
	 * @param pulls whether the sender wants newer records from this node
	 * @param hashes the hashes, four bytes each
	 */
	default void onLeaves(PacketHeader header, int prefix, int leaves, boolean pulls, WireReader hashes) {
	}

	/**
	 * Handles a VERSIONS: the version numbers in the sender's record of a member. The
	 * hash of that record was not among the hashes that this node had sent. With the
	 * versions, this node finds out which of the two records is newer.
	 */
	default void onVersions(PacketHeader header, long subject, MemberState state, int incarnation, int startId,
			int contentVersion) {
	}

	/**
	 * Handles a HASH_REQUEST: the sender has no record with this hash and asks for it.
	 * This method is called once for each requested hash.
	 */
	default void onHashRequest(PacketHeader header, int hash) {
	}

	/**
	 * Handles a PAUSE: the subject has announced that it will pause.
	 * @param number the number of the announcement, which is higher for each new one
	 * @param leftMillis the remaining time of the pause in milliseconds
	 */
	default void onPause(PacketHeader header, long subject, int incarnation, int startId, int number, int leftMillis) {
	}

	/**
	 * Handles a BROADCAST: an application message to all members. The body has the format
	 * of {@link MessageBody}.
	 */
	default void onBroadcast(PacketHeader header, long origin, int startId, int sequence, int ageMillis,
			WireReader body) {
	}

	/**
	 * Handles a DIRECT: an application message from the sender to this node. The body has
	 * the format of {@link MessageBody}.
	 */
	default void onDirect(PacketHeader header, WireReader body) {
	}

	/** Handles an ECHO: a test of the transport on which it has arrived. */
	default void onEcho(PacketHeader header, int sequence, boolean isAnswer) {
	}

	/**
	 * Handles a CALL_BACK: the sender wants to know whether its address can be reached.
	 */
	default void onCallBack(PacketHeader header, int sequence, Address advertised) {
	}

	/** Handles a SEEN_AT: the source address of this node's CALL_BACK. */
	default void onSeenAt(PacketHeader header, int sequence, Address source) {
	}

	/** Handles a CANNOT_CONNECT: TCP from the sender to this node fails. */
	default void onCannotConnect(PacketHeader header) {
	}

	/** Handles a ZONE_UNREACHABLE: the sender cannot reach any member of a zone. */
	default void onZoneUnreachableClaim(PacketHeader header, long zoneHash) {
	}

	/** Handles a message whose kind has its own {@link MessageReader}. */
	default void onOther(PacketHeader header, MessageReader reader, WireReader body) {
	}

}
