package io.gossip.simulator.internal.world;

import java.time.Instant;

import io.gossip.Address;
import io.gossip.ClusterEvent;
import io.gossip.ClusterValueChanged;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.protocol.Effects;
import io.gossip.internal.protocol.Finding;
import io.gossip.internal.protocol.GossipMessage;
import io.gossip.simulator.internal.network.Connection;
import io.gossip.simulator.internal.network.NetworkEncryption;
import io.gossip.simulator.internal.statistics.Statistics;
import org.jspecify.annotations.Nullable;

/**
 * Passes the packets, messages and events of an engine to the simulation. If the node has
 * a runtime, that gets them as well, and decides what is transmitted.
 */
final class NodeEffects implements Effects {

	private final World world;

	private final Node node;

	private @Nullable Effects runtime;

	NodeEffects(World world, Node node) {
		this.world = world;
		this.node = node;
	}

	/** Sets the effects of the runtime that drives the engine, or null for none. */
	void runtime(@Nullable Effects effects) {
		this.runtime = effects;
	}

	@Override
	public void sendDatagram(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length) {
		if (this.runtime != null) {
			this.runtime.sendDatagram(to, trafficClass, buffer, offset, length);
		}
		else {
			transmitDatagram(to, trafficClass, buffer, offset, length);
		}
	}

	void transmitDatagram(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length) {
		int overhead = Statistics.DATAGRAM_OVERHEAD_BYTES + this.world.network().encryptionBytes(this.node);
		this.world.statistics().onSent(this.node, to, trafficClass, length + overhead);
		this.world.sendDatagram(this.node, to, buffer, offset, length);
	}

	@Override
	public void sendFrame(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length) {
		if (this.runtime != null) {
			this.runtime.sendFrame(to, trafficClass, buffer, offset, length);
		}
		else {
			transmitFrame(to, trafficClass, buffer, offset, length);
		}
	}

	/** Returns the connection that carries the frame, or null if there can be none. */
	@Nullable Connection transmitFrame(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length) {
		int overhead = Statistics.FRAME_OVERHEAD_BYTES + NetworkEncryption.frameOverheadBytes(this.node);
		this.world.statistics().onSent(this.node, to, trafficClass, length + overhead);
		return this.world.sendFrame(this.node, to, buffer, offset, length);
	}

	@Override
	public void disconnect(Address to) {
		this.world.connections().disconnect(this.node, to);
	}

	@Override
	public void lookUpSeeds() {
		if (this.runtime != null) {
			this.runtime.lookUpSeeds();
		}
		else {
			this.world.lookUpSeeds(this.node);
		}
	}

	@Override
	public void deliver(GossipMessage message) {
		this.world.delivered(this.node, message);
		if (this.runtime != null) {
			this.runtime.deliver(message);
		}
	}

	@Override
	public Instant now() {
		return SimulatedRuntime.EPOCH.plusNanos(this.world.nowNanos());
	}

	@Override
	public void emit(ClusterEvent event) {
		this.world.statistics().onEmitted(this.node, event);
		this.world.emitted(this.node, event);
		if (this.runtime != null) {
			this.runtime.emit(event);
		}
	}

	@Override
	public void report(Finding finding) {
		this.world.statistics().onFinding(this.node, finding);
		if (this.runtime != null) {
			this.runtime.report(finding);
		}
	}

	@Override
	public void changed(ClusterValueChanged change) {
		if (this.runtime != null) {
			this.runtime.changed(change);
		}
	}

}
