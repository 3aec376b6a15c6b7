package io.gossip.internal.protocol.values;

import io.gossip.Address;
import io.gossip.NodePhase;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.send.Outbox;
import io.gossip.internal.protocol.send.TokenBucket;
import io.gossip.internal.protocol.wire.MessageType;
import io.gossip.internal.protocol.wire.PacketEncoder;
import io.gossip.internal.protocol.wire.PacketHeader;
import io.gossip.internal.protocol.wire.ProbePiggyback;
import io.gossip.internal.protocol.wire.WireLimits;
import io.gossip.internal.protocol.wire.WireReader;

/**
 * Compares the values of this node with those of its peers. If there are values, each
 * ping and ack has the hash of those that have not changed lately. If a peer keeps to
 * another hash, this node asks it for all values over a connection, and answers with its
 * own if they still differ. A joiner gets all values before it is a member.
 */
public final class ValueSync implements ProbePiggyback {

	/**
	 * This kind of message rides on pings and acks. It tells the hash of the sender's
	 * values.
	 */
	private static final int HASH = 0;

	/**
	 * With this kind of message, a node whose hash differs asks its peer for all values.
	 */
	private static final int QUESTION = 1;

	/**
	 * This kind of message follows after all values of the sender, which answer a
	 * question. If the receiver still has another hash, it sends its own values.
	 */
	private static final int ANSWER = 2;

	/**
	 * If a peer still has the same other hash after this time, this node asks for values.
	 */
	static final long PATIENCE_NANOS = 500_000_000L;

	/**
	 * The minimum pause between two questions. Each question doubles the pause. It
	 * returns to the minimum when the hash of this node changes, or when a peer has yet
	 * another hash.
	 */
	private static final long PAUSE_NANOS_MIN = 1_000_000_000L;

	/** The maximum pause between two questions, see {@link #PAUSE_NANOS_MIN}. */
	private static final long PAUSE_NANOS_MAX = 60_000_000_000L;

	/**
	 * While values keep changing, no two hashes stay the same. This node then asks when
	 * no peer has had its hash for this long.
	 */
	private static final long RESTLESS_NANOS = 5_000_000_000L;

	/**
	 * After a partition, the peers on this node's side keep confirming its hash. It
	 * therefore also asks a peer that has had another hash this many times in a row.
	 */
	private static final int MISMATCHES = 3;

	private final NodeContext node;

	private final MembershipTable members;

	private final Values values;

	private final Outbox outbox;

	/** Limits the bytes that this node sends per second to answer questions. */
	private final TokenBucket allowance = new TokenBucket(Values.BYTES_MAX, Values.MERGED_BYTES_MAX);

	/** The hash of this node when it last saw another one. */
	private int ownHash;

	/** The last hash of a peer that was not that of this node. */
	private int otherHash;

	/** Since when this node has seen these two hashes. */
	private long differsSinceNanos;

	/** When a peer last had the same hash, or this node asked one for its values. */
	private long agreedNanos;

	/** The peer whose hashes are being counted, until it agrees or is no longer heard. */
	private long doubted;

	private long doubtedNanos;

	private int mismatches;

	private boolean hasAgreed;

	private boolean hasAsked;

	private long askedNanos;

	private long pauseNanos = PAUSE_NANOS_MIN;

	public ValueSync(NodeContext node, MembershipTable members, Values values, Outbox outbox) {
		this.node = node;
		this.members = members;
		this.values = values;
		this.outbox = outbox;
		outbox.add(this);
	}

	@Override
	public int code() {
		return MessageType.VALUE_SYNC;
	}

	@Override
	public void attach(long nowNanos, PacketEncoder packet) {
		if (this.values.hash() != 0) {
			write(packet, HASH, this.values.settledHash(nowNanos));
		}
	}

	private static boolean write(PacketEncoder packet, int kind, int hash) {
		packet.beginOther(MessageType.VALUE_SYNC).writeByte(kind).writeInt(hash);
		return packet.endOther();
	}

	@Override
	public void check(WireReader body) {
		if (body.readByte() > ANSWER) {
			body.fail();
		}
		body.readInt();
	}

	@Override
	public void take(long nowNanos, PacketHeader header, boolean isFrame, WireReader body) {
		int kind = body.readByte();
		int hash = body.readInt();
		int slot = this.members.slotOf(header.sender());
		if (this.node.phase() != NodePhase.JOINED || slot == MembershipTable.NO_SLOT || !this.members.isIn(slot)) {
			return;
		}
		if (kind == HASH) {
			onHash(nowNanos, slot, hash);
		}
		else if (!isFrame) {
			// Answer only questions that come over a connection. The source of a datagram
			// can
			// be forged, and the long answer would then flood a victim.
			this.node.drop(DropReason.IMPLAUSIBLE);
		}
		else if (hash != this.values.hash()) {
			answer(nowNanos, slot, kind == QUESTION);
		}
	}

	private void onHash(long nowNanos, int slot, int hash) {
		int own = this.values.settledHash(nowNanos);
		if (hash == own || !this.hasAgreed) {
			this.hasAgreed = true;
			this.agreedNanos = nowNanos;
		}
		boolean keepsDiffering = keepsDiffering(nowNanos, this.members.id(slot), hash != own);
		if (hash == own) {
			return;
		}
		if (hash != this.otherHash || own != this.ownHash) {
			this.otherHash = hash;
			this.ownHash = own;
			this.differsSinceNanos = nowNanos;
			this.pauseNanos = PAUSE_NANOS_MIN;
			if (keepsDiffering || nowNanos - this.agreedNanos >= RESTLESS_NANOS) {
				ask(nowNanos, slot);
			}
		}
		else if (nowNanos - this.differsSinceNanos >= PATIENCE_NANOS
				&& (!this.hasAsked || nowNanos - this.askedNanos >= this.pauseNanos)) {
			ask(nowNanos, slot);
		}
	}

	private boolean keepsDiffering(long nowNanos, long peer, boolean differs) {
		if (this.mismatches == 0 || nowNanos - this.doubtedNanos >= RESTLESS_NANOS) {
			this.doubted = peer;
			this.mismatches = 0;
		}
		if (peer != this.doubted) {
			return false;
		}
		this.doubtedNanos = nowNanos;
		this.mismatches = differs ? this.mismatches + 1 : 0;
		return this.mismatches >= MISMATCHES;
	}

	private void ask(long nowNanos, int slot) {
		this.mismatches = 0;
		this.hasAsked = true;
		this.askedNanos = nowNanos;
		this.agreedNanos = nowNanos;
		this.pauseNanos = Math.min(2 * this.pauseNanos, PAUSE_NANOS_MAX);
		write(this.outbox.beginFrame(this.members.id(slot)), QUESTION, this.values.hash());
		this.outbox.sendFrame(this.members.member(slot).address(), TrafficClass.BULK);
	}

	private void answer(long nowNanos, int slot, boolean isFirst) {
		if (this.allowance.waitNanos(nowNanos, 1) > 0) {
			this.node.drop(DropReason.RATE_LIMIT);
			return;
		}
		int bytes = sendAll(nowNanos, this.members.member(slot).address(), this.members.id(slot), isFirst);
		this.allowance.take(nowNanos, bytes);
	}

	/**
	 * Sends all values and tombstones to a joiner. Its snapshot must follow on the same
	 * connection, so that the joiner has the values when it becomes a member.
	 * @return the number of bytes sent
	 */
	public int tellJoiner(long nowNanos, Address to, long joiner) {
		return (this.values.revision() != 0) ? sendAll(nowNanos, to, joiner, false) : 0;
	}

	private int sendAll(long nowNanos, Address to, long receiver, boolean isAnswer) {
		int bytes = 0;
		PacketEncoder packet = this.outbox.beginFrame(receiver);
		for (ValueEntry entry : this.values.entries(nowNanos)) {
			if (!write(packet, nowNanos, entry)) {
				bytes += send(to, packet);
				packet = this.outbox.beginFrame(receiver);
				write(packet, nowNanos, entry);
			}
		}
		if (isAnswer && !write(packet, ANSWER, this.values.hash())) {
			bytes += send(to, packet);
			packet = this.outbox.beginFrame(receiver);
			write(packet, ANSWER, this.values.hash());
		}
		return bytes + ((packet.messages() > 0) ? send(to, packet) : 0);
	}

	private static boolean write(PacketEncoder packet, long nowNanos, ValueEntry entry) {
		return packet.messages() < WireLimits.MESSAGES_MAX
				&& Values.write(packet, nowNanos, entry.writer, entry.isStale, entry.bornNanos, entry.body);
	}

	private int send(Address to, PacketEncoder packet) {
		this.outbox.sendFrame(to, TrafficClass.BULK);
		return packet.length();
	}

}
