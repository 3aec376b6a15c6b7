package io.gossip.simulator.internal.invariant;

import io.gossip.MemberState;
import io.gossip.NodePhase;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.protocol.membership.VersionWindow;
import io.gossip.internal.protocol.wire.MessageHandler;
import io.gossip.internal.protocol.wire.PacketDecoder;
import io.gossip.internal.protocol.wire.PacketHeader;
import io.gossip.internal.protocol.wire.RecordCursor;
import io.gossip.internal.protocol.wire.SnapshotShare;
import io.gossip.internal.protocol.wire.WireLimits;
import io.gossip.simulator.internal.world.Invariant;
import io.gossip.simulator.internal.world.Node;
import io.gossip.simulator.internal.world.World;
import org.jspecify.annotations.Nullable;

/**
 * Checks that a node refutes an accusation as soon as it handles the packet that contains
 * the accusation. An accusation is a message that calls the node suspect, failed or left.
 * To refute it, the node raises its own incarnation above that of the message. This check
 * looks for accusations in the packets itself, because the engine under test may overlook
 * one. An encrypted datagram for an earlier start of the node does not count, because the
 * node does not read it. A node that is too busy may refute later.
 */
final class AccusationsAreAnswered implements Invariant {

	private static final long NOT_ACCUSED = -1;

	private final PacketDecoder decoder = new PacketDecoder();

	private final Reader reader = new Reader();

	private long tooBusy;

	@Override
	public void onReceive(World world, Node receiver, boolean datagram, byte[] buffer, int length, long arrivedNanos) {
		this.reader.accused = NOT_ACCUSED;
		if (!Watched.includes(world, receiver) || !isMember(receiver)) {
			return;
		}
		this.tooBusy = receiver.counters().drops(DropReason.TOO_BUSY);
		PacketHeader header = this.decoder.header();
		this.reader.incarnation = receiver.engine().incarnation();
		this.reader.self = receiver.id().value();
		this.reader.startId = receiver.engine().self().startId();
		if (this.decoder.open(buffer, 0, length) == null
				&& (header.destination() == 0 || header.destination() == this.reader.self)
				&& header.sender() != this.reader.self
				&& (!receiver.isEncrypted() || header.receiverStartId() == this.reader.startId)
				&& this.decoder.validate() == null) {
			this.decoder.dispatch(this.reader);
		}
		this.decoder.release();
	}

	@Override
	public @Nullable String afterStep(World world, Node node) {
		long accused = this.reader.accused;
		this.reader.accused = NOT_ACCUSED;
		if (accused == NOT_ACCUSED || !isMember(node) || node.incarnationOf(node) > accused
				|| (!node.isHealthy() && node.counters().drops(DropReason.TOO_BUSY) > this.tooBusy)) {
			return null;
		}
		return node.name() + " was accused at incarnation " + accused + " and did not answer: its own incarnation is "
				+ node.incarnationOf(node);
	}

	private static boolean isMember(Node node) {
		return node.phase() == NodePhase.JOINING || node.phase() == NodePhase.JOINED;
	}

	/** Finds the highest incarnation at which a packet accuses its receiver. */
	private static final class Reader implements MessageHandler {

		private long self;

		private int startId;

		private int incarnation;

		private long accused;

		@Override
		public void onLiveness(PacketHeader header, long subject, MemberState state, int incarnation,
				int claimedInstance, int ageMillis, long accuser) {
			claim(subject, state, incarnation, claimedInstance);
		}

		@Override
		public void onAccusation(PacketHeader header, long subject, int incarnation, int claimedInstance, int ageMillis,
				long accuser, int silentMillis, boolean hasCrashed) {
			claim(subject, MemberState.SUSPECT, incarnation, claimedInstance);
		}

		@Override
		public void onRecord(PacketHeader header, RecordCursor record) {
			claim(record.subject(), record.state(), record.incarnation(), record.startId());
		}

		@Override
		public void onCorrection(PacketHeader header, MemberState state, int incarnation, int claimedInstance,
				int contentVersion) {
			claim(this.self, state, incarnation, claimedInstance);
		}

		/**
		 * Makes {@link #claim} ignore the records of a snapshot, by setting the own
		 * identity to 0, which no member has. A node that did not ask for a snapshot does
		 * not read it, so it need not refute what the snapshot says.
		 */
		@Override
		public void onSnapshot(PacketHeader header, int sequence, boolean last, SnapshotShare share) {
			this.self = 0;
		}

		private void claim(long subject, MemberState state, int incarnation, int claimedInstance) {
			// Skip two accusations that a node does not answer with a higher incarnation:
			// one whose incarnation is too far from the node's own to be compared, and
			// one at the highest incarnation, after which the numbering starts again.
			if (subject == this.self && state != MemberState.ALIVE && claimedInstance == this.startId
					&& !VersionWindow.isFar(incarnation, this.incarnation) && incarnation < WireLimits.MAX_VERSION) {
				this.accused = Math.max(this.accused, incarnation);
			}
		}

	}

}
