package io.gossip.internal.protocol.engine;

import java.util.random.RandomGenerator;

import io.gossip.Address;
import io.gossip.NodeId;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.protocol.Effects;
import io.gossip.internal.protocol.membership.MemberInterner;
import io.gossip.internal.protocol.wire.PacketScratch;
import io.gossip.internal.protocol.wire.VersionRange;

/**
 * Everything that an engine needs to start.
 *
 * @param config the settings
 * @param id the identity of the node
 * @param startId 32 random bits for this start of the node
 * @param name the name of the node for people; if none is configured, its service or
 * cluster, and its address
 * @param address the address at which other nodes reach this one
 * @param random the source of randomness
 * @param interner lets several nodes in one thread share equal member objects, to save
 * memory
 * @param effects sends packets and emits events for the engine
 * @param counters the counters of the node, which outlive the engine
 * @param scratch writes and reads packets, up to the size of the largest frame ({@code
 * advanced.transport.max-frame-size}). All nodes of a thread may share it.
 * @param versions the protocol versions that the engine speaks
 * @param hasLocalSecret whether datagrams are encrypted although the settings have no key
 */
public record EngineSetup(GossipConfig config, NodeId id, int startId, String name, Address address,
		RandomGenerator random, MemberInterner interner, Effects effects, Counters counters, PacketScratch scratch,
		VersionRange versions, boolean hasLocalSecret) {

	/** Creates a setup with the versions of this build. */
	public EngineSetup(GossipConfig config, NodeId id, int startId, String name, Address address,
			RandomGenerator random, MemberInterner interner, Effects effects, Counters counters,
			PacketScratch scratch) {
		this(config, id, startId, name, address, random, interner, effects, counters, scratch, VersionRange.CURRENT,
				/* hasLocalSecret= */ false);
	}

	/** Returns whether the transport encrypts the datagrams. */
	boolean encryptsDatagrams() {
		return this.hasLocalSecret || this.config.find(Settings.KEY).isPresent();
	}

	/** Returns this setup with the versions of another build, to simulate an upgrade. */
	public EngineSetup speaking(VersionRange others) {
		return new EngineSetup(this.config, this.id, this.startId, this.name, this.address, this.random, this.interner,
				this.effects, this.counters, this.scratch, others, this.hasLocalSecret);
	}

}
