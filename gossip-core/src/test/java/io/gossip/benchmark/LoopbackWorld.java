package io.gossip.benchmark;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.TreeMap;

import io.gossip.Address;
import io.gossip.ClusterEvent;
import io.gossip.Member;
import io.gossip.NodeId;
import io.gossip.config.GossipConfig;
import io.gossip.internal.observer.ProtocolObserver;
import io.gossip.internal.observer.TrafficClass;
import io.gossip.internal.protocol.DeadlineHeap;
import io.gossip.internal.protocol.Effects;
import io.gossip.internal.protocol.engine.EngineSetup;
import io.gossip.internal.protocol.engine.GossipEngine;
import io.gossip.internal.protocol.membership.MemberInterner;
import io.gossip.internal.protocol.wire.PacketScratch;

/**
 * A cluster at rest on a network without delay. It does as little as possible besides
 * running the engines, so that a benchmark measures only them.
 */
final class LoopbackWorld {

	private static final int FRAME_BYTES = 65536;

	private static final int PACKET_BYTES = 2048;

	private static final int QUEUE = 1 << 14;

	private final GossipEngine[] engines;

	private final Address[] addresses;

	private final DeadlineHeap timers;

	/** The packets under way, in a ring of arrays. */
	private final byte[][] buffers = new byte[QUEUE][];

	private final int[] lengths = new int[QUEUE];

	private final int[] senders = new int[QUEUE];

	private final int[] receivers = new int[QUEUE];

	private final boolean[] frames = new boolean[QUEUE];

	private int head;

	private int tail;

	private long nowNanos = 1;

	private int stepping;

	private long probes;

	LoopbackWorld(int nodes) {
		this.engines = new GossipEngine[nodes];
		this.addresses = new Address[nodes];
		this.timers = new DeadlineHeap(nodes);
		MemberInterner interner = new MemberInterner(4 * nodes);
		PacketScratch scratch = new PacketScratch(FRAME_BYTES);
		SplittableRandom random = new SplittableRandom(1);
		List<Member> members = new ArrayList<>();
		for (int i = 0; i < nodes; i++) {
			this.addresses[i] = Address.ofIpv4(0x0A000000 + i, 7946);
			this.engines[i] = new GossipEngine(new EngineSetup(GossipConfig.defaults(),
					NodeId.ofName("default", "n" + i), i + 1, "n" + i, this.addresses[i], random.split(), interner,
					new Loopback(), ProtocolObserver.NONE, scratch));
			members.add(this.engines[i].self());
		}
		for (int i = 0; i < nodes; i++) {
			this.engines[i].startConverged(this.nowNanos, List.of(), members);
			this.timers.set(i, this.engines[i].nextDeadline());
		}
	}

	/** Runs timers until this number of pings has been answered. */
	void roundTrips(int count) {
		long end = this.probes + 2L * count;
		while (this.probes < end) {
			step();
		}
	}

	/** Runs timers for a period of virtual time. */
	void run(long nanos) {
		long endNanos = this.nowNanos + nanos;
		while (this.timers.firstDeadline() - endNanos <= 0) {
			step();
		}
		this.nowNanos = endNanos;
	}

	/** Changes the metadata of a node. */
	void update(int node, String value) {
		TreeMap<String, String> metadata = new TreeMap<>();
		metadata.put("version", value);
		this.stepping = node;
		this.engines[node].updateMetadata(this.nowNanos, metadata);
		stepped(node);
		deliver();
	}

	/** Returns whether all nodes have the same view. */
	boolean isConverged() {
		for (GossipEngine engine : this.engines) {
			if (engine.viewHash() != this.engines[0].viewHash()) {
				return false;
			}
		}
		return true;
	}

	private void step() {
		int node = this.timers.firstKey();
		this.nowNanos = Math.max(this.nowNanos, this.timers.firstDeadline());
		this.stepping = node;
		this.engines[node].onTimer(this.nowNanos);
		stepped(node);
		deliver();
	}

	private void deliver() {
		while (this.head != this.tail) {
			int packet = this.head;
			this.head = (packet + 1) % QUEUE;
			int node = this.receivers[packet];
			this.stepping = node;
			Address from = this.addresses[this.senders[packet]];
			if (this.frames[packet]) {
				this.engines[node].onFrame(this.nowNanos, from, this.buffers[packet], 0, this.lengths[packet]);
			}
			else {
				this.engines[node].onDatagram(this.nowNanos, from, this.buffers[packet], 0, this.lengths[packet]);
			}
			stepped(node);
		}
		// Use the same few buffers again, so that the benchmark does not measure the
		// memory of the whole ring.
		this.head = 0;
		this.tail = 0;
	}

	private void stepped(int node) {
		this.timers.set(node, this.engines[node].nextDeadline());
	}

	private final class Loopback implements Effects {

		@Override
		public void sendDatagram(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length) {
			LoopbackWorld.this.probes += (trafficClass == TrafficClass.PROBE) ? 1 : 0;
			add(to, false, buffer, offset, length);
		}

		@Override
		public void sendFrame(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length) {
			add(to, true, buffer, offset, length);
		}

		@Override
		public void emit(ClusterEvent event) {
			// There are no listeners.
		}

		private void add(Address to, boolean isFrame, byte[] buffer, int offset, int length) {
			LoopbackWorld world = LoopbackWorld.this;
			int packet = world.tail;
			if (world.buffers[packet] == null || world.buffers[packet].length < length) {
				world.buffers[packet] = new byte[Math.max(length, PACKET_BYTES)];
			}
			System.arraycopy(buffer, offset, world.buffers[packet], 0, length);
			world.lengths[packet] = length;
			world.senders[packet] = world.stepping;
			world.receivers[packet] = (int) to.low() & 0xFFFF;
			world.frames[packet] = isFrame;
			world.tail = (packet + 1) % QUEUE;
			if (world.tail == world.head) {
				throw new IllegalStateException("more than " + QUEUE + " packets are under way");
			}
		}

	}

}
