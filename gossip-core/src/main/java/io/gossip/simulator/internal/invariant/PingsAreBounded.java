package io.gossip.simulator.internal.invariant;

import java.util.Map;
import java.util.TreeMap;

import io.gossip.internal.protocol.wire.MessageHandler;
import io.gossip.internal.protocol.wire.PacketDecoder;
import io.gossip.internal.protocol.wire.PacketHeader;
import io.gossip.simulator.internal.world.Invariant;
import io.gossip.simulator.internal.world.Node;
import io.gossip.simulator.internal.world.World;
import org.jspecify.annotations.Nullable;

/**
 * Checks that no node floods a member with pings, as it would if the deadline of a
 * suspicion receded whenever it fired. Each of these steps sends few packets, so no other
 * invariant notices that.
 */
final class PingsAreBounded implements Invariant, MessageHandler {

	private static final int PER_PAIR_AND_SECOND = 100;

	private final PacketDecoder decoder = new PacketDecoder();

	/** The pings of the current second, by a combination of sender and receiver. */
	private final Map<Long, Integer> pings = new TreeMap<>();

	private long second;

	/** The count for the pair of the current packet, or 0 if that has no ping. */
	private int count;

	@Override
	public @Nullable String onSend(World world, Node sender, boolean datagram, byte[] buffer, int offset, int length) {
		if (!Watched.includes(world, sender)) {
			return null;
		}
		if (world.nowNanos() / 1_000_000_000L != this.second) {
			this.second = world.nowNanos() / 1_000_000_000L;
			this.pings.clear();
		}
		this.count = 0;
		if (this.decoder.open(buffer, offset, length) == null && this.decoder.validate() == null) {
			this.decoder.dispatch(this);
		}
		this.decoder.release();
		return (this.count <= PER_PAIR_AND_SECOND) ? null
				: sender.name() + " pings one member more than " + PER_PAIR_AND_SECOND + " times in a second";
	}

	@Override
	public void onPing(PacketHeader header, int sequence) {
		if (header.destination() != 0) {
			this.count = this.pings.merge(31 * header.sender() + header.destination(), 1, Integer::sum);
		}
	}

}
