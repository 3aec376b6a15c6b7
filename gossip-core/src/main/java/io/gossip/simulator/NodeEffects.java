package io.gossip.simulator;

import io.gossip.Address;
import io.gossip.GossipMessage;
import io.gossip.MembershipEvent;
import io.gossip.internal.protocol.Effects;
import io.gossip.diagnostics.TrafficClass;

/** Passes the packets, messages and events of an engine to the simulation. */
final class NodeEffects implements Effects {

	private final World world;

	private final SimulatedNode node;

	NodeEffects(World world, SimulatedNode node) {
		this.world = world;
		this.node = node;
	}

	@Override
	public void sendDatagram(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length) {
		int overhead = Statistics.DATAGRAM_OVERHEAD_BYTES + this.world.network().sealBytes(this.node);
		this.world.statistics().sentTo(this.node, to, trafficClass, length + overhead);
		this.world.sendDatagram(this.node, to, buffer, offset, length);
	}

	@Override
	public void sendFrame(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length) {
		this.world.statistics().sentTo(this.node, to, trafficClass, length + Statistics.FRAME_OVERHEAD_BYTES);
		this.world.sendFrame(this.node, to, buffer, offset, length);
	}

	@Override
	public void deliver(GossipMessage message) {
		this.world.delivered(this.node, message);
	}

	@Override
	public void emit(MembershipEvent event) {
		this.world.emitted(this.node, event);
	}

}
