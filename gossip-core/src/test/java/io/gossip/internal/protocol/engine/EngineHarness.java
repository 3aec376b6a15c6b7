package io.gossip.internal.protocol.engine;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.function.UnaryOperator;

import io.gossip.Address;
import io.gossip.NodeId;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.protocol.membership.MemberInterner;
import io.gossip.internal.protocol.wire.PacketScratch;
import io.gossip.internal.protocol.wire.VersionRange;
import io.gossip.simulator.internal.network.SeededRandom;

/**
 * Runs a few engines, and peers that the test controls, on a simulated network in virtual
 * time. The network loses no packets unless the test says so.
 */
final class EngineHarness {

	static final long MILLI = 1_000_000L;

	static final long SECOND = 1000 * MILLI;

	static final String CLUSTER = "test";

	private static final Comparator<InFlight> BY_DUE = (one, two) -> (one.due != two.due)
			? Long.compare(one.due, two.due) : Long.compare(one.sequence, two.sequence);

	/**
	 * The current time. It does not start at zero, to notice times that were never set.
	 */
	long now = 77 * SECOND;

	long latency = MILLI;

	/** The latency of single packets in addition to that of all. */
	ToLongFunction<Packet> delay = (packet) -> 0;

	/** Decides which packets are delivered. */
	Predicate<Packet> delivers = (packet) -> true;

	/** The protocol versions of each new node. */
	VersionRange versions = VersionRange.CURRENT;

	final Map<Address, Node> nodes = new LinkedHashMap<>();

	final Map<Address, TestPeer> peers = new LinkedHashMap<>();

	/** All packets that were sent, delivered or not. */
	final List<Packet> sent = new ArrayList<>();

	private final PriorityQueue<InFlight> wire = new PriorityQueue<>(BY_DUE);

	private final SplittableRandom random;

	private final MemberInterner interner = new MemberInterner(1024);

	private final PacketScratch scratch = new PacketScratch(65536);

	private long sequence;

	private int hosts;

	EngineHarness(long seed) {
		this.random = new SplittableRandom(SeededRandom.shifted(seed));
	}

	/** Creates a node with the default settings. It is not started. */
	Node node(String name) {
		return node(name, (config) -> config);
	}

	/** Creates a node with the given settings. It is not started. */
	Node node(String name, UnaryOperator<GossipConfig.Builder> settings) {
		return node(name, nextAddress(), this.random.nextInt(), settings);
	}

	Node node(String name, Address address, int startId, UnaryOperator<GossipConfig.Builder> settings) {
		GossipConfig config = settings
			.apply(GossipConfig.builder().set(Settings.CLUSTER, CLUSTER).set(Settings.NODE_NAME, name))
			.build();
		Node node = new Node(this, address);
		EngineSetup setup = new EngineSetup(config, NodeId.ofName(CLUSTER, name), startId, name, address,
				this.random.split(), this.interner, node, node.counters, this.scratch);
		node.engine = new GossipEngine(setup.speaking(this.versions));
		this.nodes.put(address, node);
		return node;
	}

	/**
	 * Creates a cluster of nodes that join through the first one, and waits until all
	 * agree.
	 */
	List<Node> cluster(int size, UnaryOperator<GossipConfig.Builder> settings) {
		List<Node> cluster = new ArrayList<>();
		for (int i = 0; i < size; i++) {
			Node node = node("n" + i, settings);
			node.join(cluster.isEmpty() ? List.of() : List.of(cluster.get(0).address));
			cluster.add(node);
		}
		if (!runUntil(() -> agree(cluster, size), 60 * SECOND)) {
			throw new AssertionError(size + " nodes did not form a cluster within a minute");
		}
		return cluster;
	}

	static boolean agree(List<Node> cluster, int size) {
		long hash = cluster.get(0).engine.viewHash();
		return cluster.stream().allMatch((node) -> node.engine.viewHash() == hash && node.engine.view().size() == size);
	}

	/** Creates a peer that the test controls. */
	TestPeer peer(String name) {
		TestPeer peer = new TestPeer(this, name, nextAddress(), this.random.nextInt());
		this.peers.put(peer.address, peer);
		return peer;
	}

	Address nextAddress() {
		return Address.ofIpv4(0x0A000001 + this.hosts++, 7946);
	}

	/** Crashes a node: it gets no more packets and no more timers. */
	void crash(Node node) {
		this.nodes.remove(node.address);
	}

	void send(Packet packet) {
		this.sent.add(packet);
		if (this.delivers.test(packet)) {
			this.wire
				.add(new InFlight(packet, this.now + this.latency + this.delay.applyAsLong(packet), this.sequence++));
		}
	}

	void run(long nanos) {
		runUntil(() -> false, nanos);
	}

	/**
	 * Runs until a condition holds or the time is up.
	 * @return whether the condition holds
	 */
	boolean runUntil(BooleanSupplier condition, long maxNanos) {
		long end = this.now + maxNanos;
		while (!condition.getAsBoolean()) {
			Node next = null;
			for (Node node : this.nodes.values()) {
				if (node.engine.nextDeadline() != GossipEngine.NO_DEADLINE
						&& (next == null || node.engine.nextDeadline() < next.engine.nextDeadline())) {
					next = node;
				}
			}
			long timer = (next != null) ? Math.max(next.engine.nextDeadline(), this.now) : Long.MAX_VALUE;
			InFlight arrival = this.wire.peek();
			if (Math.min(timer, (arrival != null) ? arrival.due : Long.MAX_VALUE) > end) {
				this.now = end;
				return condition.getAsBoolean();
			}
			if (arrival != null && arrival.due <= timer) {
				this.wire.remove();
				this.now = Math.max(this.now, arrival.due);
				arrive(arrival.packet);
			}
			else if (next != null) {
				this.now = timer;
				next.onTimer();
			}
		}
		return true;
	}

	private void arrive(Packet packet) {
		Node node = this.nodes.get(packet.to);
		TestPeer peer = this.peers.get(packet.to);
		if (node != null) {
			node.receive(packet);
		}
		else if (peer != null) {
			peer.receive(packet);
		}
	}

	/** A packet in flight. */
	private record InFlight(Packet packet, long due, long sequence) {
	}

	/** A datagram or a frame. */
	@SuppressWarnings("ArrayRecordComponent")
	record Packet(Address from, Address to, boolean isFrame, TrafficClass trafficClass, byte[] bytes, long sentNanos) {

		/** Returns the messages of the packet, one line each. */
		List<String> lines() {
			return TestPeer.read(this.bytes);
		}

		boolean tells(String beginning) {
			return lines().stream().anyMatch((line) -> line.startsWith(beginning));
		}

	}

}
