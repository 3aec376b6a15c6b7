package io.gossip.internal.security;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

import io.gossip.Address;
import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.NodeId;
import io.gossip.internal.crypto.KeyRing;
import io.gossip.internal.protocol.wire.PacketHeader;

/**
 * Exchanges the keys for datagrams with other nodes that have certificates. All these
 * nodes share a ring of up to four keys. The keys travel only on connections on which
 * both sides have shown their certificates.
 *
 * <p>
 * A node asks for the keys before it joins, and when it gets a datagram with an unknown
 * key. While a key is new, the node also asks random members, which spreads the key.
 * After each question, both sides have the same keys.
 */
public final class RingExchange {

	/**
	 * The first byte of a frame about keys. Other frames contain a packet, which begins
	 * with its protocol version. That is a lower number.
	 */
	private static final int MARK = 0x82;

	/**
	 * The length in bytes of the part before the keys in a frame. This part has the form
	 * of a packet header, so that the connection finds the sender at the same place in
	 * all frames and can compare it with the certificate.
	 */
	private static final int HEAD_BYTES = 26;

	/** The minimum time between two requests for keys, if members use an unknown key. */
	private static final long MEMBER_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

	/**
	 * The minimum time between two requests for keys, if nodes that are no members use an
	 * unknown key. This time is longer than for members, because the address of such a
	 * node may be forged. This node asks at all, because it may have forgotten a member
	 * during a long partition.
	 */
	private static final long STRANGER_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(10);

	/**
	 * Bounds the wait before a rotation, which invented members could otherwise prolong.
	 */
	private static final int RANK_MAX = 3;

	private final KeyRing ring;

	private final int clusterId;

	private final NodeId self;

	private final Supplier<ClusterView> view;

	private final RandomGenerator random;

	private final Wire wire;

	private final long spreadNanos;

	private Set<Address> members = Set.of();

	/** Whether the newest key was due for replacement when {@link #onTimer} ran last. */
	private boolean wasOld;

	private long oldSinceNanos;

	private long membersNanos;

	private long memberAskedNanos;

	private long strangerAskedNanos;

	/** The kinds of frames about keys. */
	private enum Kind {

		/**
		 * Asks for the keys. The sender has none. If the receiver has none either, it
		 * creates the first key.
		 */
		FIRST_QUESTION,

		/** Asks for the keys. The sender has keys, but does not send them yet. */
		QUESTION,

		/** Answers a question with the keys of this node. */
		ANSWER,

		/**
		 * Sends the keys of the node that asked, because the answer lacks one of them.
		 */
		REPLY

	}

	/** Sends frames to other nodes, and puts new keys into use. */
	public interface Wire {

		void send(Address to, byte[] frame);

		/** Called when the keys of this node have changed. */
		void onKeys(long nowNanos);

	}

	public RingExchange(KeyRing ring, long spreadNanos, String cluster, NodeId self, Supplier<ClusterView> view,
			RandomGenerator random, long nowNanos, Wire wire) {
		this.ring = ring;
		this.spreadNanos = spreadNanos;
		this.clusterId = PacketHeader.clusterIdOf(cluster);
		this.self = self;
		this.view = view;
		this.random = random;
		this.wire = wire;
		this.membersNanos = nowNanos - MEMBER_PAUSE_NANOS;
		this.memberAskedNanos = nowNanos - MEMBER_PAUSE_NANOS;
		this.strangerAskedNanos = nowNanos - STRANGER_PAUSE_NANOS;
	}

	/**
	 * Called before this node sends a frame to a peer. If this node has no key yet, it
	 * first asks the peer for the keys.
	 */
	public void beforeFrame(long nowNanos, Address to) {
		if (this.ring.isEmpty()) {
			ask(nowNanos, to);
		}
	}

	/**
	 * Handles a datagram with an unknown key. Asks its sender for the keys, unless this
	 * node has asked for keys a moment ago.
	 */
	public void onUnknownKey(long nowNanos, Address from) {
		if (nowNanos - this.membersNanos >= MEMBER_PAUSE_NANOS) {
			this.membersNanos = nowNanos;
			this.members = this.view.get()
				.all()
				.stream()
				.map((status) -> status.member().address())
				.collect(Collectors.toSet());
		}
		if (!this.members.contains(from)) {
			if (nowNanos - this.strangerAskedNanos >= STRANGER_PAUSE_NANOS) {
				this.strangerAskedNanos = nowNanos;
				ask(nowNanos, from);
			}
		}
		else if (nowNanos - this.memberAskedNanos >= MEMBER_PAUSE_NANOS) {
			this.memberAskedNanos = nowNanos;
			ask(nowNanos, from);
		}
	}

	/**
	 * Draws a new key if one is due, and spreads new keys. A timer calls this method at
	 * short intervals. The live member with the lowest identity draws the key. If it does
	 * not, the member with the next identity does so a little later. Even the first one
	 * waits a moment, so that all have heard of a revocation before there is a key to
	 * keep from the revoked.
	 * @param mayDraw false if this node could not pass a key on
	 */
	public void onTimer(long nowNanos, boolean mayDraw) {
		this.ring.expire(nowNanos);
		boolean isOld = mayDraw && this.ring.isDue(nowNanos);
		if (isOld && !this.wasOld) {
			this.oldSinceNanos = nowNanos;
		}
		this.wasOld = isOld;
		if (isOld && nowNanos - this.oldSinceNanos >= (1 + rank()) * this.spreadNanos / 4) {
			this.ring.draw(nowNanos);
			this.wire.onKeys(nowNanos);
		}
		if (this.ring.isSpreading(nowNanos)) {
			askRandomMember(nowNanos);
		}
	}

	/** Returns how many live members should draw a new key before this node does. */
	private long rank() {
		return this.view.get()
			.members()
			.stream()
			.filter((member) -> member.id().compareTo(this.self) < 0)
			.limit(RANK_MAX)
			.count();
	}

	private void askRandomMember(long nowNanos) {
		List<Member> live = this.view.get().members();
		Member chosen = live.get(this.random.nextInt(live.size()));
		if (!chosen.id().equals(this.self)) {
			ask(nowNanos, chosen.address());
		}
	}

	private void ask(long nowNanos, Address to) {
		send(nowNanos, to, this.ring.isEmpty() ? Kind.FIRST_QUESTION : Kind.QUESTION);
	}

	private void send(long nowNanos, Address to, Kind kind) {
		ByteBuffer frame = ByteBuffer.allocate(HEAD_BYTES + KeyRing.BYTES_MAX);
		frame.put((byte) MARK).put((byte) kind.ordinal()).putInt(this.clusterId);
		frame.putLong(0).putLong(this.self.value()).putInt(0);
		if (kind == Kind.ANSWER || kind == Kind.REPLY) {
			this.ring.write(nowNanos, frame);
		}
		else {
			// Send no keys yet. Only the answer of the receiver shows whether its
			// certificate contains its name.
			frame.put((byte) 0);
		}
		byte[] bytes = new byte[frame.position()];
		frame.flip().get(bytes);
		this.wire.send(to, bytes);
	}

	/** Returns whether a frame is about keys. Otherwise, it contains a packet. */
	public static boolean isAboutKeys(byte[] buffer, int offset) {
		return (buffer[offset] & 0xFF) == MARK;
	}

	/**
	 * Handles a frame about keys. The connection has already checked that the certificate
	 * of the peer names the sender.
	 * @return whether the frame is well formed and comes from this cluster
	 */
	public boolean onFrame(long nowNanos, Address from, byte[] buffer, int offset, int length) {
		ByteBuffer frame = ByteBuffer.wrap(buffer, offset, length);
		int kind = (length > HEAD_BYTES) ? frame.get(offset + 1) : -1;
		if (kind < 0 || kind >= Kind.values().length || frame.getInt(offset + 2) != this.clusterId
				|| !KeyRing.isRing(frame.position(offset + HEAD_BYTES))) {
			return false;
		}
		switch (Kind.values()[kind]) {
			case FIRST_QUESTION -> {
				if (this.ring.isEmpty()) {
					this.ring.draw(nowNanos);
					this.wire.onKeys(nowNanos);
				}
				send(nowNanos, from, Kind.ANSWER);
			}
			case QUESTION -> send(nowNanos, from, Kind.ANSWER);
			case ANSWER -> {
				if (merge(nowNanos, frame)) {
					send(nowNanos, from, Kind.REPLY);
				}
			}
			case REPLY -> merge(nowNanos, frame);
		}
		return true;
	}

	/**
	 * Adds the keys that another node has sent. If one of them is new, exchanges keys
	 * with a random member at once, so that the key spreads fast.
	 * @return whether the other node lacks a key that this node has
	 */
	private boolean merge(long nowNanos, ByteBuffer frame) {
		var before = this.ring.keys();
		boolean isLacking = this.ring.merge(nowNanos, frame);
		if (!this.ring.keys().equals(before)) {
			this.wire.onKeys(nowNanos);
			if (!before.isEmpty()) {
				askRandomMember(nowNanos);
			}
		}
		return isLacking;
	}

}
