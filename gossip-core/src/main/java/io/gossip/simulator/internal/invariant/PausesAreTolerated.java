package io.gossip.simulator.internal.invariant;

import java.util.Map;
import java.util.TreeMap;

import io.gossip.ClusterEvent;
import io.gossip.MemberEvent;
import io.gossip.NodePhase;
import io.gossip.internal.protocol.wire.MessageHandler;
import io.gossip.internal.protocol.wire.PacketDecoder;
import io.gossip.internal.protocol.wire.PacketHeader;
import io.gossip.internal.protocol.wire.SnapshotShare;
import io.gossip.simulator.internal.world.Invariant;
import io.gossip.simulator.internal.world.Node;
import io.gossip.simulator.internal.world.World;
import org.jspecify.annotations.Nullable;

/**
 * Checks the promise of failure detection: no member is declared failed before it has
 * been silent for its tolerated pause, unless its process has ended on a running host, or
 * a firewall imitates that. The node must not have heard the member within that time, and
 * the simulation must really have disturbed the member for as long.
 */
final class PausesAreTolerated implements Invariant {

	/** The clocks of nodes may run this much faster than the simulation. */
	private static final double MAX_CLOCK_GAIN = 0.01;

	private final PacketDecoder decoder = new PacketDecoder();

	/** By node: when its current process last received a packet from each instance. */
	private final Map<Integer, Map<Integer, Long>> heard = new TreeMap<>();

	@Override
	public void onReceive(World world, Node receiver, boolean datagram, byte[] buffer, int length, long arrivedNanos) {
		if (!Watched.includes(world, receiver) || receiver.phase() != NodePhase.JOINED) {
			return;
		}
		PacketHeader header = this.decoder.header();
		if (this.decoder.open(buffer, 0, length) == null && header.destination() == receiver.id().value()
				&& (!receiver.isEncrypted() || header.receiverStartId() == receiver.engine().self().startId())
				&& (datagram || !mayAnswerJoin())) {
			this.heard.computeIfAbsent(receiver.index(), (node) -> new TreeMap<>()).put(header.startId(), arrivedNanos);
		}
		this.decoder.release();
	}

	/**
	 * A node discards the answers to a join that is over, so they are no sign of life.
	 */
	private boolean mayAnswerJoin() {
		JoinAnswer answer = new JoinAnswer();
		if (this.decoder.validate() == null) {
			this.decoder.dispatch(answer);
		}
		return answer.isFound;
	}

	@Override
	public void beforeStop(World world, Node node) {
		this.heard.remove(node.index());
	}

	@Override
	public @Nullable String onEvent(World world, Node observer, ClusterEvent event) {
		boolean isNewProcess = event instanceof MemberEvent.Joined || (event instanceof MemberEvent.Updated updated
				&& updated.previous().startId() != updated.member().startId());
		if (isNewProcess && this.heard.containsKey(observer.index())) {
			// A node keeps no times for processes that it does not know.
			this.heard.get(observer.index()).remove(((MemberEvent) event).member().startId());
		}
		if (!(event instanceof MemberEvent.Failed failed)) {
			return null;
		}
		Node subject = world.node(failed.member().id());
		int startId = failed.member().startId();
		if (subject == null || subject.mayLookCrashed(startId)) {
			return null;
		}
		long leastNanos = (long) (subject.toleratedNanos() * (1 - MAX_CLOCK_GAIN));
		Long heardNanos = this.heard.getOrDefault(observer.index(), Map.of()).get(startId);
		long silentNanos = (heardNanos != null) ? world.nowNanos() - heardNanos : Long.MAX_VALUE;
		// A node that is paused or slow itself may not have read the answers yet.
		Node accuser = (failed.accuser() != null) ? world.node(failed.accuser()) : observer;
		if (observer.isHealthy() && accuser != null && accuser.isHealthy()) {
			long disturbedNanos = Math.max(subject.disturbedNanos(),
					(failed.accuser() == null) ? observer.disturbedNanos() : 0);
			silentNanos = Math.min(silentNanos, disturbedNanos);
		}
		if (silentNanos >= leastNanos) {
			return null;
		}
		return observer.name() + " declares " + subject.name() + " failed after a silence of " + silentNanos / 1_000_000
				+ " ms, although its tolerated pause is " + subject.toleratedNanos() / 1_000_000 + " ms";
	}

	/** Finds the messages with which a seed answers a request to join. */
	private static final class JoinAnswer implements MessageHandler {

		private boolean isFound;

		@Override
		public void onEcho(PacketHeader header, int sequence, boolean isAnswer) {
			this.isFound |= isAnswer;
		}

		@Override
		public void onSnapshot(PacketHeader header, int sequence, boolean last, SnapshotShare share) {
			this.isFound = true;
		}

		@Override
		public void onBusy(PacketHeader header, int sequence) {
			this.isFound = true;
		}

	}

}
