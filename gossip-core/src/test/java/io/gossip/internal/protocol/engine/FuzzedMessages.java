package io.gossip.internal.protocol.engine;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.NodeId;
import io.gossip.Zone;
import io.gossip.internal.protocol.membership.ViewHash;
import io.gossip.internal.protocol.wire.MemberRecord;
import io.gossip.internal.protocol.wire.MessageBody;
import io.gossip.internal.protocol.wire.MessageType;
import io.gossip.internal.protocol.wire.PacketEncoder;
import io.gossip.internal.protocol.wire.SnapshotShare;

/** Creates valid messages with content that the fuzzer chooses. */
final class FuzzedMessages {

	/**
	 * The message types by the number that selects them in an input. Do not add, remove
	 * or move an entry, because the saved inputs would get another meaning. Add a new
	 * type to the entry of {@code LEAVES}, which already has several.
	 */
	private static final List<List<MessageType>> KINDS = List.of(List.of(MessageType.PING), List.of(MessageType.ACK),
			List.of(MessageType.PING_REQUEST), List.of(MessageType.NACK), List.of(MessageType.RELAYED_ACK),
			List.of(MessageType.LIVENESS), List.of(MessageType.RECORD), List.of(MessageType.RECORD_REQUEST),
			List.of(MessageType.CORRECTION), List.of(MessageType.JOIN), List.of(MessageType.SNAPSHOT),
			List.of(MessageType.DIGEST, MessageType.SALT),
			List.of(MessageType.LEAVES, MessageType.VERSIONS, MessageType.HASH_REQUEST, MessageType.ECHO,
					MessageType.TUNNELED, MessageType.CALL_BACK, MessageType.SEEN_AT, MessageType.KEEPALIVE,
					MessageType.CANNOT_CONNECT),
			List.of(MessageType.NOTICE), List.of(MessageType.WITNESS_REQUEST), List.of(MessageType.WITNESS),
			List.of(MessageType.ZONE_UNREACHABLE), List.of(MessageType.ACCUSATION), List.of(MessageType.PAUSE),
			List.of(MessageType.BROADCAST), List.of(MessageType.DIRECT), List.of(MessageType.BUSY));

	/** The number of ids that records can have, many times the limit of the table. */
	private static final int STRANGERS = 200;

	private final FuzzInput input;

	private final Member self;

	private final int peers;

	FuzzedMessages(FuzzInput input, Member self, int peers) {
		this.input = input;
		this.self = self;
		this.peers = peers;
	}

	/** Adds a message. A message that does not fit is left out. */
	void add(PacketEncoder packet) {
		List<MessageType> kind = KINDS.get(this.input.choice(KINDS.size()));
		add(packet, kind.get((kind.size() > 1) ? this.input.choice(kind.size()) : 0));
	}

	private void add(PacketEncoder packet, MessageType type) {
		switch (type) {
			case PING -> packet.ping(this.input.octet());
			case ACK -> packet.ack(this.input.octet());
			case PING_REQUEST -> packet.pingRequest(this.input.octet(), subject(), this.input.ageMillis());
			case NACK -> packet.nack(this.input.octet(), subject());
			case RELAYED_ACK -> packet.relayedAck(this.input.octet(), subject());
			case LIVENESS ->
				packet.liveness(subject(), state(), this.input.version(), startId(), this.input.ageMillis(), subject());
			case ACCUSATION -> packet.accusation(subject(), this.input.version(), startId(), this.input.ageMillis(),
					subject(), this.input.ageMillis(), this.input.flag());
			case KEEPALIVE -> packet.keepalive();
			case CANNOT_CONNECT -> packet.cannotConnect();
			case PAUSE ->
				packet.pause(subject(), this.input.version(), startId(), this.input.version(), this.input.ageMillis());
			case RECORD -> record(packet);
			case RECORD_REQUEST -> packet.recordRequest(subject());
			case CORRECTION -> packet.correction(state(), this.input.version(), startId(), this.input.version());
			case NOTICE -> packet.notice(subject(), startId(), this.input.version());
			case WITNESS_REQUEST -> packet.witnessRequest(subject());
			case WITNESS -> packet.witness(subject(), this.input.ageMillis());
			case ZONE_UNREACHABLE -> packet.zoneUnreachable(this.input.identity());
			case JOIN -> packet.join(this.input.octet(), this.input.flag(), this.input.version(), share());
			case SNAPSHOT -> packet.snapshot(this.input.octet(), share());
			case BUSY -> packet.busy(this.input.octet());
			case SALT -> packet.salt(this.input.choice(2));
			case DIGEST -> digest(packet);
			case LEAVES -> leaves(packet);
			case VERSIONS -> packet.versions(subject(), state(), this.input.version(), startId(), this.input.version());
			case HASH_REQUEST -> packet.hashRequest(hash());
			case ECHO -> echo(packet);
			case TUNNELED -> {
				packet.beginOther(type.code());
				packet.endOther();
			}
			case CALL_BACK -> packet.callBack(this.input.octet(), Address.ofIpv4(0x0A000001, this.input.octet()));
			case SEEN_AT -> packet.seenAt(this.input.octet(), Address.ofIpv4(0x0A000001, this.input.octet()));
			case BROADCAST -> packet.broadcast(subject(), startId(), this.input.version(), this.input.ageMillis(),
					MessageBody.encode("topic", this.input.octets(this.input.octet())));
			case DIRECT -> packet.direct(MessageBody.encode("topic", this.input.octets(this.input.octet())));
		}
	}

	static Stream<MessageType> types() {
		return KINDS.stream().flatMap(List::stream);
	}

	/** Adds a record, often of a member that is not in the table yet. */
	void record(PacketEncoder packet) {
		packet.record(member(), state(), this.input.version(), this.input.ageMillis(), subject());
	}

	private Member member() {
		int number = this.input.choice(STRANGERS);
		SortedMap<String, String> metadata = new TreeMap<>();
		if (number % 16 == 0) {
			// Too large for a datagram.
			metadata.put("key", "v".repeat(2000));
		}
		NodeId id = (number == 0) ? this.self.id() : new NodeId(idOf(number));
		Address address = this.input.flag() ? Address.ofIpv4(0x0A000100 + number, 7946)
				: Address.ofIpv4(0x0A000001, 7946);
		Zone zone = new Zone("abcdefgh".substring(number % 8, number % 8 + 1));
		return new MemberRecord(id, startId(), "name" + number, address, zone, metadata, this.input.version(), 1, 1,
				this.input.ageMillis(), List.of(startId()), number - 1);
	}

	private void digest(PacketEncoder packet) {
		int level = this.input.choice(2);
		if (packet.digest(level, (level == 0) ? 0 : this.input.choice(16))) {
			int same = this.input.number();
			for (int i = 0; i < 16; i++) {
				packet.hash(((same >>> i & 1) != 0) ? this.input.number() : 0);
			}
		}
	}

	private void leaves(PacketEncoder packet) {
		int count = this.input.choice(20);
		if (packet.leaves(this.input.choice(16), 1 + this.input.choice(0xFFFF), this.input.flag(), count)) {
			for (int left = count; left > 0; left--) {
				packet.hash(hash());
			}
		}
	}

	/** Returns the hash of a record that a node may hold, or any number. */
	private int hash() {
		Member member = this.input.flag() ? this.self : member();
		return this.input.flag() ? ViewHash.ofRecord((MemberRecord) member, this.input.version(), 0)
				: this.input.number();
	}

	/** Returns the id of this node, of a peer or of another member. */
	private long subject() {
		int number = this.input.choice(4 * this.peers);
		return (number == 0) ? this.self.id().value() : idOf(number);
	}

	private long idOf(int number) {
		return (number <= this.peers) ? FuzzedEngine.peer(number).id().value() : number;
	}

	private int startId() {
		int number = this.input.choice(16);
		return switch (number) {
			case 0 -> this.self.startId();
			case 1, 2, 3, 4, 5, 6 -> 1000 + number;
			case 7 -> Integer.MIN_VALUE;
			case 8 -> Integer.MAX_VALUE;
			default -> number;
		};
	}

	private MemberState state() {
		return MemberState.of(this.input.choice(4));
	}

	/** Returns a share of a snapshot, or the whole snapshot. */
	SnapshotShare share() {
		int count = this.input.octet() % (SnapshotShare.MAX_COUNT + 1);
		return new SnapshotShare(this.input.octet() % Math.max(count, 1), count);
	}

	private boolean echo(PacketEncoder packet) {
		int sequence = this.input.octet();
		return this.input.flag() ? packet.echoReply(sequence) : packet.echo(sequence);
	}

}
