package io.gossip.internal.protocol.wire;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.MemberState;

/**
 * Writes a packet message by message, up to a maximum size. Each method that adds a
 * message returns whether it fits. If it does not fit, nothing is written.
 */
public final class PacketEncoder {

	/**
	 * The number of bytes in a LEAVES message before its hashes, including its code and
	 * length.
	 */
	private static final int LEAVES_BYTES = 7;

	private final WireWriter writer;

	private final int clusterId;

	private int messages;

	private boolean hasPing;

	/**
	 * The position of the "last packet" flag in the last SNAPSHOT, or of the next hash in
	 * the last DIGEST or LEAVES.
	 */
	private int patchAt;

	public PacketEncoder(PacketScratch scratch, int clusterId) {
		this.writer = scratch.writer;
		this.clusterId = clusterId;
	}

	/** Returns the buffer that packets are written to. A packet starts at offset zero. */
	public byte[] buffer() {
		return this.writer.buffer();
	}

	/** Returns the current size of the packet in bytes. */
	public int length() {
		return this.writer.length();
	}

	/** Returns the number of bytes that still fit. */
	public int remaining() {
		return this.writer.remaining();
	}

	/** Returns the number of messages in the packet. */
	public int messages() {
		return this.messages;
	}

	/** Returns whether the packet asks for an ACK. */
	public boolean hasPing() {
		return this.hasPing;
	}

	/**
	 * Starts a packet in the lowest protocol version.
	 * @param budgetBytes the maximum size of the packet
	 * @param destination the identity of the receiver, or zero if it is unknown
	 * @param sender the identity of the sender
	 * @param startId the sender's instance
	 * @param incarnation the sender's incarnation
	 */
	public void start(int budgetBytes, long destination, long sender, int startId, int incarnation) {
		writeInvariants(WireLimits.MIN_PROTOCOL_VERSION, budgetBytes, destination, sender, startId);
		this.writer.writeVarint(incarnation);
	}

	private void writeInvariants(int version, int budgetBytes, long destination, long sender, int startId) {
		this.writer.start(budgetBytes);
		this.messages = 0;
		this.hasPing = false;
		this.writer.writeByte(version).writeByte(0).writeInt(this.clusterId);
		this.writer.writeLong(destination).writeLong(sender).writeInt(startId).writeInt(0);
	}

	/** Sets the protocol version of the packet. Call this before adding messages. */
	public void version(int version) {
		this.writer.patch(0, version, Byte.BYTES);
	}

	/** Writes a whole {@link VersionNotice}. */
	public void versionNotice(long destination, long sender, int startId, VersionRange versions) {
		writeInvariants(VersionNotice.VERSION, VersionNotice.BYTES, destination, sender, startId);
		this.writer.writeByte(versions.lowest()).writeByte(versions.highest());
	}

	/**
	 * Names the start of the receiver for which the packet is meant, so that it cannot be
	 * replayed to a later one.
	 */
	public void receiver(int startId) {
		this.writer.patch(PacketHeader.RECEIVER_OFFSET, startId, Integer.BYTES);
	}

	/** Adds the sender's view hash to the header. Call this before adding messages. */
	public void viewHash(long viewHash) {
		mark(PacketHeader.FLAG_VIEW_HASH);
		this.writer.writeLong(viewHash);
	}

	/**
	 * Marks the packet as a correction. The receiver does not answer it with another
	 * correction.
	 */
	public void markCorrection() {
		mark(PacketHeader.FLAG_CORRECTION);
	}

	/**
	 * Marks the packet as part of a sync or as an answer to a joiner. The receiver checks
	 * the packet's claims about other members before it believes them.
	 */
	public void markSecondHand() {
		mark(PacketHeader.FLAG_SECOND_HAND);
	}

	/**
	 * Marks the packet as a push: this node sends new updates at once to its successors
	 * in the rings. Only the metrics of the receiver use this mark.
	 */
	public void markPush() {
		mark(PacketHeader.FLAG_PUSH);
	}

	/**
	 * Marks the ping in the packet as that of an observer, which pings the receiver once
	 * per probe cycle.
	 * @param ring the ring in which this node observes the receiver, 0 to 7
	 */
	public void markProber(int ring) {
		mark(PacketHeader.FLAG_OBSERVER | ring << PacketHeader.RING_POSITION);
	}

	/**
	 * Tells an observer, which pings this node regularly, to send its next ping earlier
	 * or later, so that the pings of several observers spread evenly over time.
	 * @param code the code of the shift, see {@link PacketHeader#shift}
	 */
	public void shift(int code) {
		mark(code << PacketHeader.SHIFT_POSITION);
	}

	/**
	 * Removes the number of this node's cluster from the header, so that a node of
	 * another cluster does not learn it.
	 */
	public void hideCluster() {
		this.writer.patch(PacketHeader.CLUSTER_OFFSET, 0, Integer.BYTES);
	}

	private void mark(int flag) {
		int at = PacketHeader.FLAGS_OFFSET;
		this.writer.patch(at, this.writer.buffer()[at] | flag, Byte.BYTES);
	}

	/**
	 * Changes the receiver of the packet, so that the same packet can be sent to several
	 * members.
	 */
	public void redirect(long destination) {
		this.writer.patch(PacketHeader.DESTINATION_OFFSET, destination, Long.BYTES);
	}

	private WireWriter begin(MessageType type) {
		return this.writer.begin(type.code());
	}

	private boolean end() {
		boolean fits = this.writer.end();
		this.messages += fits ? 1 : 0;
		return fits;
	}

	/** Adds a {@link MessageType#PING}. */
	public boolean ping(int sequence) {
		this.hasPing = true;
		begin(MessageType.PING).writeInt(sequence);
		return end();
	}

	/** Adds an {@link MessageType#ACK}. */
	public boolean ack(int sequence) {
		begin(MessageType.ACK).writeInt(sequence);
		return end();
	}

	/**
	 * Adds a {@link MessageType#JOIN}.
	 * @param isReferred true if this node asks the receiver as a member that it knows,
	 * false if it asks the receiver as a seed
	 * @param members the number of members that this node knows, itself included
	 * @param share the share of the members that this node asks for
	 */
	public boolean join(int sequence, boolean isReferred, int members, SnapshotShare share) {
		begin(MessageType.JOIN).writeInt(sequence).writeByte(isReferred ? 1 : 0).writeVarint(members);
		share.write(this.writer);
		return end();
	}

	/** Adds an {@link MessageType#ECHO} that asks for a reply. */
	public boolean echo(int sequence) {
		begin(MessageType.ECHO).writeInt(sequence).writeByte(0);
		return end();
	}

	/** Adds the {@link MessageType#ECHO} that replies to one. */
	public boolean echoReply(int sequence) {
		begin(MessageType.ECHO).writeInt(sequence).writeByte(1);
		return end();
	}

	/** Adds a {@link MessageType#CALL_BACK}. */
	public boolean callBack(int sequence, Address advertised) {
		MemberContent.writeAddress(begin(MessageType.CALL_BACK).writeInt(sequence), advertised);
		return end();
	}

	/** Adds a {@link MessageType#CANNOT_CONNECT}. */
	public boolean cannotConnect() {
		begin(MessageType.CANNOT_CONNECT);
		return end();
	}

	/** Adds a {@link MessageType#SEEN_AT}. */
	public boolean seenAt(int sequence, Address source) {
		MemberContent.writeAddress(begin(MessageType.SEEN_AT).writeInt(sequence), source);
		return end();
	}

	/**
	 * Writes a {@link MessageType#TUNNELED} behind a finished datagram, beyond its size
	 * limit. The datagram itself stays as it is, and can still be sent to others by UDP.
	 * @return the length of the packet with that message
	 */
	public int tunneledLength() {
		this.writer.patch(length(), MessageType.TUNNELED.code(), Byte.BYTES);
		this.writer.patch(length() + 1, 0, Byte.BYTES);
		return length() + 2;
	}

	/** Returns the identity of the receiver, or zero if it is unknown. */
	public long destination() {
		return BigEndian.get(buffer(), PacketHeader.DESTINATION_OFFSET, Long.BYTES);
	}

	/** Adds a {@link MessageType#BUSY}. */
	public boolean busy(int sequence) {
		begin(MessageType.BUSY).writeInt(sequence);
		return end();
	}

	/** Adds a {@link MessageType#PING_REQUEST}. */
	public boolean pingRequest(int sequence, long target, int budgetMillis) {
		begin(MessageType.PING_REQUEST).writeInt(sequence).writeLong(target).writeVarint(budgetMillis);
		return end();
	}

	/** Adds a {@link MessageType#NACK}. */
	public boolean nack(int sequence, long target) {
		begin(MessageType.NACK).writeInt(sequence).writeLong(target);
		return end();
	}

	/** Adds a {@link MessageType#RELAYED_ACK}. */
	public boolean relayedAck(int sequence, long target) {
		begin(MessageType.RELAYED_ACK).writeInt(sequence).writeLong(target);
		return end();
	}

	/** Adds a {@link MessageType#LIVENESS}. */
	public boolean liveness(long subject, MemberState state, int incarnation, int startId, int ageMillis,
			long accuser) {
		begin(MessageType.LIVENESS);
		writeLiveness(subject, state, incarnation, startId, ageMillis, accuser);
		return end();
	}

	private void writeLiveness(long subject, MemberState state, int incarnation, int startId, int ageMillis,
			long accuser) {
		this.writer.writeLong(subject).writeByte(state.ordinal());
		this.writer.writeVarint(incarnation).writeInt(startId).writeVarint(ageMillis);
		if (WireLimits.hasAccuser(state)) {
			this.writer.writeLong(accuser);
		}
	}

	/** Adds an {@link MessageType#ACCUSATION}. */
	public boolean accusation(long subject, int incarnation, int startId, int ageMillis, long accuser, int silentMillis,
			boolean hasCrashed) {
		begin(MessageType.ACCUSATION).writeLong(subject).writeVarint(incarnation).writeInt(startId);
		this.writer.writeVarint(ageMillis).writeLong(accuser).writeVarint(silentMillis).writeByte(hasCrashed ? 1 : 0);
		return end();
	}

	/** Adds a {@link MessageType#KEEPALIVE}. */
	public boolean keepalive() {
		return keepalive(0);
	}

	/** Adds a {@link MessageType#KEEPALIVE} that makes the packet longer. */
	public boolean keepalive(int paddingBytes) {
		begin(MessageType.KEEPALIVE);
		for (int i = 0; i < paddingBytes; i++) {
			this.writer.writeByte(0);
		}
		return end();
	}

	/** Adds a {@link MessageType#PAUSE}. */
	public boolean pause(long subject, int incarnation, int startId, int number, int leftMillis) {
		begin(MessageType.PAUSE).writeLong(subject).writeVarint(incarnation).writeInt(startId);
		this.writer.writeVarint(number).writeVarint(leftMillis);
		return end();
	}

	/** Adds a {@link MessageType#RECORD} whose state and content are equally old. */
	public boolean record(Member member, MemberState state, int incarnation, int ageMillis, long accuser) {
		return record(member, state, incarnation, ageMillis, accuser, ageMillis);
	}

	/**
	 * Adds a {@link MessageType#RECORD}.
	 * @param ageMillis the age of the state
	 * @param contentAgeMillis the age of the content
	 */
	public boolean record(Member member, MemberState state, int incarnation, int ageMillis, long accuser,
			int contentAgeMillis) {
		begin(MessageType.RECORD);
		writeLiveness(member.id().value(), state, incarnation, member.startId(), ageMillis, accuser);
		this.writer.writeVarint(contentAgeMillis).writeBytes(((MemberRecord) member).content().bytes());
		return end();
	}

	/**
	 * Returns the maximum size of a member's record in a packet, in bytes. This includes
	 * the message header.
	 */
	public static int maxRecordLength(Member member) {
		return 4 + 8 + 1 + 5 + 4 + 5 + 8 + 5 + ((MemberRecord) member).content().bytes().length;
	}

	/** Adds a {@link MessageType#RECORD_REQUEST} for one member. */
	public boolean recordRequest(long subject) {
		begin(MessageType.RECORD_REQUEST).writeLong(subject);
		return end();
	}

	/** Adds a {@link MessageType#NOTICE}. */
	public boolean notice(long subject, int startId, int contentVersion) {
		begin(MessageType.NOTICE).writeLong(subject).writeInt(startId).writeVarint(contentVersion);
		return end();
	}

	/** Adds a {@link MessageType#WITNESS_REQUEST}. */
	public boolean witnessRequest(long subject) {
		begin(MessageType.WITNESS_REQUEST).writeLong(subject);
		return end();
	}

	/** Adds a {@link MessageType#WITNESS}. */
	public boolean witness(long subject, int heardAgoMillis) {
		begin(MessageType.WITNESS).writeLong(subject).writeVarint(heardAgoMillis);
		return end();
	}

	/** Adds a {@link MessageType#ZONE_UNREACHABLE}. */
	public boolean zoneUnreachable(long zoneHash) {
		begin(MessageType.ZONE_UNREACHABLE).writeLong(zoneHash);
		return end();
	}

	/** Adds a {@link MessageType#CORRECTION}. */
	public boolean correction(MemberState state, int incarnation, int startId, int contentVersion) {
		begin(MessageType.CORRECTION).writeByte(state.ordinal()).writeVarint(incarnation).writeInt(startId);
		this.writer.writeVarint(contentVersion);
		return end();
	}

	/** Adds a {@link MessageType#SNAPSHOT}. */
	public boolean snapshot(int sequence, SnapshotShare share) {
		begin(MessageType.SNAPSHOT).writeInt(sequence);
		this.patchAt = this.writer.length();
		this.writer.writeByte(0);
		share.write(this.writer);
		return end();
	}

	/** Marks the current snapshot packet as the last one of its share. */
	public void markLast() {
		this.writer.patch(this.patchAt, 1, Byte.BYTES);
	}

	/** Adds a {@link MessageType#SALT}. */
	public boolean salt(int salt) {
		begin(MessageType.SALT).writeInt(salt);
		return end();
	}

	/** Adds a {@link MessageType#DIGEST}. Sixteen calls of {@link #hash} must follow. */
	public boolean digest(int level, int prefix) {
		begin(MessageType.DIGEST).writeByte(level).writeByte(prefix);
		return endBeforeHashes(WireLimits.DIGEST_WIDTH);
	}

	private boolean endBeforeHashes(int hashes) {
		this.writer.skip(hashes * Integer.BYTES);
		boolean fits = end();
		this.patchAt = this.writer.length() - hashes * Integer.BYTES;
		return fits;
	}

	/** Sets the next hash of the last DIGEST or LEAVES. */
	public void hash(int hash) {
		this.writer.patch(this.patchAt, hash, Integer.BYTES);
		this.patchAt += Integer.BYTES;
	}

	/**
	 * Adds a {@link MessageType#LEAVES}. One call of {@link #hash} must follow for each
	 * hash.
	 * @param prefix the number of the inner node above the leaves
	 * @param leaves one bit for each leaf below that node, set if its hashes are included
	 * @param pulls whether this node wants newer records from the receiver
	 * @param hashes the number of hashes that follow
	 */
	public boolean leaves(int prefix, int leaves, boolean pulls, int hashes) {
		begin(MessageType.LEAVES).writeByte(prefix).writeShort(leaves).writeByte(pulls ? 1 : 0);
		return endBeforeHashes(hashes);
	}

	/**
	 * Returns how many record hashes fit into a {@link MessageType#LEAVES} message, if it
	 * is added to this packet next.
	 */
	public int maxLeavesHashes() {
		return Math.max(0, (this.writer.remaining() - LEAVES_BYTES) / Integer.BYTES);
	}

	/** Adds a {@link MessageType#VERSIONS}. */
	public boolean versions(long subject, MemberState state, int incarnation, int startId, int contentVersion) {
		begin(MessageType.VERSIONS).writeLong(subject).writeByte(state.ordinal()).writeVarint(incarnation);
		this.writer.writeInt(startId).writeVarint(contentVersion);
		return end();
	}

	/** Adds a {@link MessageType#HASH_REQUEST} for one record. */
	public boolean hashRequest(int hash) {
		begin(MessageType.HASH_REQUEST).writeInt(hash);
		return end();
	}

	/** Adds a {@link MessageType#BROADCAST}. */
	public boolean broadcast(long origin, int startId, int sequence, int ageMillis, byte[] body) {
		begin(MessageType.BROADCAST).writeLong(origin).writeInt(startId).writeVarint(sequence);
		this.writer.writeVarint(ageMillis).writeBytes(body);
		return end();
	}

	/** Adds a {@link MessageType#DIRECT}. */
	public boolean direct(byte[] body) {
		begin(MessageType.DIRECT).writeBytes(body);
		return end();
	}

	/**
	 * Begins a message that is not a {@link MessageType}. Its body must follow, and then
	 * {@link #endOther}.
	 * @param code the code of the message
	 */
	public WireWriter beginOther(int code) {
		return this.writer.begin(code);
	}

	/** Ends a message that {@link #beginOther} has begun. */
	public boolean endOther() {
		return end();
	}

}
