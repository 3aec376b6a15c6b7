package io.gossip.simulator.internal.statistics;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

import io.gossip.Address;
import io.gossip.ClusterEvent;
import io.gossip.MemberEvent;
import io.gossip.NodeEvent;
import io.gossip.NodeId;
import io.gossip.Zone;
import io.gossip.internal.counters.Counter;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.counters.ProbeOutcome;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.counters.UpdateSource;
import io.gossip.internal.protocol.Finding;
import io.gossip.simulator.internal.network.Hosts;
import io.gossip.simulator.internal.network.Network;
import io.gossip.simulator.internal.network.NetworkNode;
import org.jspecify.annotations.Nullable;

/**
 * Counters for the traffic, probes and events of all nodes in a simulation. To keep large
 * simulations within memory, figures are kept per node but not per pair of nodes.
 */
public final class Statistics implements Counters.Listener {

	/** The size of the IP and UDP headers of a datagram. */
	public static final int DATAGRAM_OVERHEAD_BYTES = 28;

	/**
	 * The approximate size of what IP and TCP add to a frame: headers, length and
	 * acknowledgement.
	 */
	public static final int FRAME_OVERHEAD_BYTES = 96;

	private static final int CLASSES = TrafficClass.values().length;

	private final LongSupplier clock;

	private final Hosts hosts;

	private final List<Zone> zones;

	private final Map<NodeId, ObservedNode> byId = new TreeMap<>();

	/** The counters of all nodes, including those of processes that were replaced. */
	private final List<Counters> tables = new ArrayList<>();

	/** By {@link Counter}: the total at the last reset. */
	private final long[] countsBefore = new long[Counter.values().length];

	private long rumorsHeardBefore;

	private Histogram updateAges = new Histogram();

	private final BurstMeter bursts = new BurstMeter();

	/**
	 * Like {@link #bursts}, but second by second, from the start of the simulation.
	 */
	private final Traffic traffic;

	private final FalsePositives falsePositives;

	/** The figures of each node, by its number. */
	private final List<NodeFigures> figures = new ArrayList<>();

	/** By traffic class: the bytes that all nodes sent to other zones. */
	private final long[] bytesBetweenZones = new long[CLASSES];

	private IntConsumer onUnreachable = (node) -> {
	};

	private long events;

	private long suspicions;

	private long failures;

	private long sinceNanos;

	private @Nullable String violation;

	public Statistics(LongSupplier clock, Hosts hosts, Network network, List<Zone> zones, int nodes) {
		this.clock = clock;
		this.hosts = hosts;
		this.zones = zones;
		this.falsePositives = new FalsePositives(network);
		this.traffic = new Traffic(nodes);
	}

	public void register(ObservedNode node) {
		this.byId.put(node.id(), node);
		this.figures.add(new NodeFigures(node.name()));
	}

	/**
	 * Resets the counters of sent bytes and packets, events, rumors and view hashes. All
	 * other counters continue, and so does {@link #traffic()}.
	 */
	public void reset() {
		for (NodeFigures node : this.figures) {
			Arrays.fill(node.bytesSent, 0);
			Arrays.fill(node.messagesSent, 0);
		}
		Arrays.fill(this.bytesBetweenZones, 0);
		this.bursts.reset();
		this.events = 0;
		this.suspicions = 0;
		this.failures = 0;
		this.updateAges = new Histogram();
		this.rumorsHeardBefore = rumorsHeard();
		for (Counter counter : Counter.values()) {
			this.countsBefore[counter.ordinal()] = total((counters) -> counters.get(counter));
		}
		this.sinceNanos = this.clock.getAsLong();
	}

	/** Creates the counters of a node, which these statistics include. */
	public Counters newCounters() {
		Counters counters = new Counters();
		counters.addListener(this);
		this.tables.add(counters);
		return counters;
	}

	private long total(ToLongFunction<Counters> figure) {
		return this.tables.stream().mapToLong(figure).sum();
	}

	private long sinceReset(Counter counter) {
		return total((counters) -> counters.get(counter)) - this.countsBefore[counter.ordinal()];
	}

	private long rumorsHeard() {
		return total((counters) -> counters.updates(UpdateSource.RUMOR) + counters.updates(UpdateSource.PUSH)
				+ counters.updates(UpdateSource.CONNECTION));
	}

	public void starting(ObservedNode node) {
		NodeFigures of = this.figures.get(node.index());
		of.livePeerCount = 0;
		of.selfIncarnation = 0;
		of.zonesCut = 0;
		of.zonesUnreachable = 0;
	}

	/**
	 * Sets the number of members that a node already knows when it starts. There are no
	 * events for these members.
	 */
	public void knowsAll(ObservedNode node, int others) {
		this.figures.get(node.index()).livePeerCount = others;
	}

	public void stopping(ObservedNode node) {
		this.figures.get(node.index()).livePeerCount = 0;
	}

	/**
	 * Returns the node with the given identity, or null if it is not part of this
	 * simulation.
	 */
	public @Nullable ObservedNode nodeOf(NodeId id) {
		return this.byId.get(id);
	}

	public void onEvent(ObservedNode observer, ClusterEvent any) {
		if (!(any instanceof MemberEvent event)) {
			this.events++;
			return;
		}
		ObservedNode subject = nodeOf(event.member().id());
		if (subject == null) {
			return;
		}
		this.events++;
		switch (event) {
			case MemberEvent.Joined _ -> this.figures.get(observer.index()).livePeerCount++;
			case MemberEvent.Left _ -> this.figures.get(observer.index()).livePeerCount--;
			case MemberEvent.Failed failed -> {
				this.figures.get(observer.index()).livePeerCount--;
				this.failures++;
				ObservedNode accuser = (failed.accuser() != null) ? this.byId.get(failed.accuser()) : null;
				this.falsePositives.onFailed(observer, subject, event, (accuser != null) ? accuser : observer);
			}
			case MemberEvent.Suspected _ -> {
				this.suspicions++;
				this.falsePositives.onSuspected(observer, subject, event);
			}
			case MemberEvent.Recovered _, MemberEvent.Updated _ -> {
			}
		}
	}

	/**
	 * Counts a packet that enters the network.
	 * @param bytes its size with the headers of the network
	 */
	public void onSent(ObservedNode from, Address to, TrafficClass trafficClass, int bytes) {
		int node = from.index();
		long nowNanos = this.clock.getAsLong();
		this.figures.get(node).bytesSent[trafficClass.ordinal()] += bytes;
		this.figures.get(node).messagesSent[trafficClass.ordinal()]++;
		this.bursts.add(node, nowNanos, bytes);
		this.traffic.add(node, nowNanos, bytes);
		NetworkNode receiver = this.hosts.resident(this.hosts.host(to));
		if (receiver != null && receiver.zoneIndex() != from.zoneIndex()) {
			this.bytesBetweenZones[trafficClass.ordinal()] += bytes;
		}
	}

	/** Returns the bytes that all nodes sent to other zones. */
	public long bytesBetweenZones(TrafficClass trafficClass) {
		return this.bytesBetweenZones[trafficClass.ordinal()];
	}

	@Override
	public void onUpdate(UpdateSource source, long ageNanos) {
		if (source != UpdateSource.SNAPSHOT) {
			this.updateAges.add(ageNanos);
		}
	}

	public void onFinding(ObservedNode node, Finding finding) {
		NodeFigures of = this.figures.get(node.index());
		if (finding instanceof Finding.Refuted refuted) {
			if (refuted.incarnation() <= of.selfIncarnation && this.violation == null) {
				this.violation = of.name + " refuted with incarnation " + refuted.incarnation() + " after it had "
						+ of.selfIncarnation;
			}
			of.selfIncarnation = refuted.incarnation();
		}
	}

	/** Tracks the unreachable zones at once, whereas events are delivered later. */
	public void onEmitted(ObservedNode node, ClusterEvent event) {
		NodeFigures of = this.figures.get(node.index());
		if (event instanceof NodeEvent.ZoneUnreachable unreachable) {
			of.zonesCut |= bit(unreachable.zone());
			of.zonesUnreachable |= bit(unreachable.zone());
			this.onUnreachable.accept(node.index());
		}
		else if (event instanceof NodeEvent.ZoneReachable reachable) {
			of.zonesUnreachable &= ~bit(reachable.zone());
		}
	}

	private long bit(Zone zone) {
		long bit = 0;
		for (int i = 0; i < this.zones.size(); i++) {
			bit |= this.zones.get(i).equals(zone) ? 1L << i : 0;
		}
		return bit;
	}

	/**
	 * Returns how many zones a node cannot reach now. Its view also tells this, but the
	 * views of all nodes would need too much memory.
	 */
	public int zonesUnreachable(ObservedNode node) {
		return Long.bitCount(this.figures.get(node.index()).zonesUnreachable);
	}

	/** Returns whether a node has found a zone unreachable since it started. */
	public boolean hasCut(ObservedNode node, int zoneIndex) {
		return (this.figures.get(node.index()).zonesCut & (1L << zoneIndex)) != 0;
	}

	/**
	 * Sets a listener. When a node finds a zone unreachable, the listener receives the
	 * number of that node.
	 */
	public void onUnreachable(IntConsumer listener) {
		this.onUnreachable = listener;
	}

	/**
	 * Returns the description of the first refutation that did not raise the incarnation,
	 * or null if there was none. Then forgets it.
	 */
	public @Nullable String takeViolation() {
		String found = this.violation;
		this.violation = null;
		return found;
	}

	public long bytesSent(int node, TrafficClass trafficClass) {
		return this.figures.get(node).bytesSent[trafficClass.ordinal()];
	}

	/** Returns the bytes that a node sent in all traffic classes. */
	public long bytesSent(int node) {
		return Arrays.stream(this.figures.get(node).bytesSent).sum();
	}

	/** Returns the number of packets that a node sent in all traffic classes. */
	public long messagesSent(int node) {
		return Arrays.stream(this.figures.get(node).messagesSent).sum();
	}

	public long messagesSent(int node, TrafficClass trafficClass) {
		return this.figures.get(node).messagesSent[trafficClass.ordinal()];
	}

	/** Returns how many other members a node sees, according to its events. */
	public int livePeerCount(int node) {
		return this.figures.get(node).livePeerCount;
	}

	/**
	 * Returns the average number of times that a node receives the same rumor, ideally 1,
	 * or 0 if no node has received any.
	 */
	public double copiesPerRumor() {
		long heard = rumorsHeard() - this.rumorsHeardBefore;
		return (heard == 0) ? 0 : (double) (heard + sinceReset(Counter.RUMORS_DUPLICATE)) / heard;
	}

	public Histogram updateAges() {
		return this.updateAges;
	}

	/**
	 * Returns the share of received view hashes that differed from the current and the
	 * recent hashes of the receiver.
	 */
	public double divergence() {
		long compared = sinceReset(Counter.VIEW_HASHES_COMPARED);
		return (compared == 0) ? 0 : (double) sinceReset(Counter.VIEW_HASHES_DIFFERENT) / compared;
	}

	public long drops(DropReason reason) {
		return total((counters) -> counters.drops(reason));
	}

	public long probes(ProbeOutcome outcome) {
		return total((counters) -> counters.probes(outcome));
	}

	/**
	 * Returns the number of false positives, in which a healthy node declared another
	 * healthy node failed.
	 */
	public long falsePositiveCount() {
		return this.falsePositives.deathsByHealthy();
	}

	public FalsePositives falsePositives() {
		return this.falsePositives;
	}

	/** Returns the maximum traffic of the nodes within a second. */
	public BurstMeter bursts() {
		return this.bursts;
	}

	/**
	 * Returns the traffic of each second. A reset does not clear it.
	 */
	public Traffic traffic() {
		return this.traffic;
	}

	/** Returns how many membership events all nodes emitted. */
	public long events() {
		return this.events;
	}

	/** Returns how many {@code Suspected} events all nodes emitted. */
	public long suspicions() {
		return this.suspicions;
	}

	/** Returns how many {@code Failed} events all nodes emitted. */
	public long failures() {
		return this.failures;
	}

	public long syncs() {
		return total((counters) -> counters.get(Counter.SYNCS));
	}

	/** Returns the maximum number of bytes that a node sent within one second. */
	public int maxBytesInOneSecond(int node) {
		return this.bursts.max(node);
	}

	/** Returns the virtual time of the last reset. */
	public long sinceNanos() {
		return this.sinceNanos;
	}

	/** The figures of one node. */
	private static final class NodeFigures {

		private final String name;

		private final long[] bytesSent = new long[CLASSES];

		private final long[] messagesSent = new long[CLASSES];

		/** How many other members the node sees. */
		private int livePeerCount;

		private long selfIncarnation;

		/** One bit for each zone that the node has found unreachable since it started. */
		private long zonesCut;

		/** One bit for each zone that the node cannot reach now. */
		private long zonesUnreachable;

		private NodeFigures(String name) {
			this.name = name;
		}

	}

}
