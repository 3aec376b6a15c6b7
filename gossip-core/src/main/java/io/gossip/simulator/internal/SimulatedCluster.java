package io.gossip.simulator.internal;

import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.random.RandomGenerator;

import io.gossip.NodeId;
import io.gossip.NodePhase;
import io.gossip.config.GossipConfig;
import io.gossip.simulator.internal.invariant.Invariants;
import io.gossip.simulator.internal.invariant.Validation;
import io.gossip.simulator.internal.invariant.Validations;
import io.gossip.simulator.internal.network.Cut;
import io.gossip.simulator.internal.network.LinkSettings;
import io.gossip.simulator.internal.network.Links;
import io.gossip.simulator.internal.network.Network;
import io.gossip.simulator.internal.network.NetworkNode;
import io.gossip.simulator.internal.network.SeededRandom;
import io.gossip.simulator.internal.statistics.Statistics;
import io.gossip.simulator.internal.world.Invariant;
import io.gossip.simulator.internal.world.Node;
import io.gossip.simulator.internal.world.SimulationFailure;
import io.gossip.simulator.internal.world.SimulationListener;
import io.gossip.simulator.internal.world.SimulationSettings;
import io.gossip.simulator.internal.world.World;
import org.jspecify.annotations.Nullable;

/**
 * Runs a cluster in virtual time, and injects faults. The test kit offers applications a
 * part of these operations, whereas the command line and the tests of the protocol use
 * all of them. This class is not thread-safe.
 *
 * <p>
 * The invariants of the protocol are checked after every step, in which a node handles
 * one input such as a packet, and a {@link SimulationFailure} is thrown if one is broken.
 * A listener may change the simulation, including the node that it listens to.
 */
public final class SimulatedCluster {

	private static final long PREDICATE_INTERVAL_NANOS = Duration.ofMillis(10).toNanos();

	private static final int PULSE_EVENTS = 4096;

	private final World world;

	private final SeededRandom random;

	private int startsPending;

	private Runnable pulse = () -> {
	};

	private int untilPulse = PULSE_EVENTS;

	SimulatedCluster(SimulationSettings settings) {
		this.world = new World(settings);
		this.random = this.world.randomStream(4);
		for (int i = 0; i < settings.nodes(); i++) {
			this.world.addNode();
		}
		Invariants.standard(this.world).forEach(this.world.invariants()::add);
	}

	/** Returns a builder with default settings. */
	public static SimulatedClusterBuilder builder() {
		return new SimulatedClusterBuilder();
	}

	/**
	 * Starts all nodes that are not running, at random times within
	 * {@link SimulatedClusterBuilder#startSpread}. They join through the seeds while the
	 * simulation runs, as real nodes do.
	 */
	public void startAll() {
		long spreadNanos = this.world.settings().startSpread().toNanos();
		for (Node node : this.world.nodes()) {
			long delay = (node.index() == 0 || spreadNanos == 0) ? 0 : this.random.nextLong(spreadNanos);
			this.startsPending++;
			this.world.at(this.world.nowNanos() + delay, () -> {
				this.startsPending--;
				node.start();
			});
		}
	}

	/**
	 * Starts all nodes as an already converged cluster, for tests that are not concerned
	 * with joining. Each node knows all others from the outset, so there are no {@code
	 * Joined} events.
	 * @throws IllegalStateException if a node is already running
	 */
	public void startConverged() {
		this.world.startConverged();
	}

	/** Adds a node without starting it. */
	public Node addNode() {
		return this.world.addNode();
	}

	/** Returns all nodes, including those that are not running. */
	public List<Node> nodes() {
		return Collections.unmodifiableList(this.world.nodes());
	}

	/** Returns the node with the given zero-based index. */
	public Node node(int index) {
		return this.world.nodes().get(index);
	}

	/**
	 * Returns the node with the given identity, or null if the member is not part of this
	 * simulation.
	 */
	public @Nullable Node node(NodeId id) {
		return this.world.node(id);
	}

	/**
	 * Returns the nodes of a zone, in order.
	 * @param zone the zero-based index of the zone
	 */
	public List<Node> zone(int zone) {
		checkIndex("zone", zone, this.world.settings().zones());
		return nodes().stream().filter((node) -> node.zoneIndex() == zone).toList();
	}

	/**
	 * Returns the nodes of a rack, in order.
	 * @param zone the zero-based index of the zone
	 * @param rack the zero-based index of the rack within the zone
	 */
	public List<Node> rack(int zone, int rack) {
		checkIndex("rack", rack, this.world.settings().racksPerZone());
		return zone(zone).stream().filter((node) -> node.rackIndex() == rack).toList();
	}

	private static void checkIndex(String name, int index, int count) {
		if (index < 0 || index >= count) {
			throw new IllegalArgumentException(
					name + " " + index + " does not exist; there are " + count + ", from 0 on");
		}
	}

	/** Stops all hosts of a zone at the same time. */
	public void failZone(int zone) {
		zone(zone).forEach(Node::vanish);
	}

	/** Stops all hosts of a rack at the same time. */
	public void failRack(int zone, int rack) {
		rack(zone, rack).forEach(Node::vanish);
	}

	/** Runs the simulation for the given virtual time. */
	public void run(Duration duration) {
		long endNanos = this.world.nowNanos() + duration.toNanos();
		boolean more = true;
		while (more) {
			more = this.world.step(endNanos);
			if (--this.untilPulse == 0) {
				this.untilPulse = PULSE_EVENTS;
				this.pulse.run();
			}
		}
	}

	/**
	 * Runs the simulation until a condition holds. The condition is checked every 10 ms
	 * of virtual time.
	 * @param condition the condition
	 * @param limit the maximum virtual time to run
	 * @return whether the condition holds
	 */
	public boolean runUntil(Predicate<SimulatedCluster> condition, Duration limit) {
		long endNanos = this.world.nowNanos() + limit.toNanos();
		while (!condition.test(this)) {
			long nowNanos = this.world.nowNanos();
			if (nowNanos >= endNanos) {
				return false;
			}
			run(Duration.ofNanos(Math.min(PREDICATE_INTERVAL_NANOS, endNanos - nowNanos)));
		}
		return true;
	}

	/**
	 * Sets an action that runs every few thousand events, for example to show the
	 * progress. It must not change the simulation.
	 */
	public void pulse(Runnable something) {
		this.pulse = something;
	}

	/** Runs an action after the given virtual time. */
	public void after(Duration delay, Runnable action) {
		this.world.at(this.world.nowNanos() + delay.toNanos(), action);
	}

	/** Returns the virtual time since the start of the simulation. */
	public Duration now() {
		return Duration.ofNanos(this.world.nowNanos());
	}

	/**
	 * Returns a random generator for test scripts. It is seeded by the simulation, so
	 * that runs stay reproducible.
	 */
	public RandomGenerator random() {
		return this.random;
	}

	/**
	 * Partitions the network, so that nodes on different sides cannot reach each other.
	 * @param sideOf returns the side of a node, such as 1 or 2; nodes on side 0 are not
	 * affected
	 * @return the partition, which can be healed
	 */
	public Cut partition(ToIntFunction<Node> sideOf) {
		return cut(new Cut(checkSides(sideOf), false));
	}

	/**
	 * Partitions the network in one direction, blocking packets from a lower-numbered
	 * side to a higher-numbered one.
	 * @param sideOf returns the side of a node, such as 1 or 2; nodes on side 0 are not
	 * affected
	 * @return the partition, which can be healed
	 */
	public Cut partitionOneWay(ToIntFunction<Node> sideOf) {
		return cut(new Cut(checkSides(sideOf), true));
	}

	/** Rejects the sides 0 and 1, with which a test would pass without any partition. */
	private ToIntFunction<NetworkNode> checkSides(ToIntFunction<Node> sideOf) {
		int[] sides = nodes().stream().mapToInt(sideOf).distinct().sorted().toArray();
		if (Arrays.equals(sides, new int[] { 0, 1 })) {
			throw new IllegalArgumentException(
					"A partition into the sides 0 and 1 has no effect, because nodes on side 0 still reach all nodes."
							+ " To number the sides, use 1 and 2");
		}
		return (placed) -> sideOf.applyAsInt(node(placed.index()));
	}

	/**
	 * Blocks packets between chosen pairs of nodes. The predicate is evaluated for each
	 * packet, so it must be fast and always give the same answer.
	 * @param isCut returns whether packets from the first node to the second are blocked
	 * @return the partition, which can be healed
	 */
	public Cut partitionPairs(BiPredicate<Node, Node> isCut) {
		return cut(new Cut((from, to) -> isCut.test(node(from), node(to))));
	}

	/**
	 * Blocks UDP, but not TCP, between chosen pairs of nodes.
	 * @param isBlocked returns whether datagrams from the first node to the second are
	 * dropped, as in {@link #partitionPairs}
	 * @return the firewall, which can be healed
	 */
	public Cut blockUdp(BiPredicate<Node, Node> isBlocked) {
		Cut firewall = new Cut((from, to) -> isBlocked.test(node(from), node(to)));
		this.world.network().blockDatagrams(firewall);
		return firewall;
	}

	/** Partitions a zone from all other zones. Its nodes still reach each other. */
	public Cut cutZone(int zone) {
		checkIndex("zone", zone, this.world.settings().zones());
		return partitionZones(List.of(zone));
	}

	/**
	 * Partitions the network by assigning each node to one of two sides at random. In a
	 * small cluster, the sides may differ considerably in size.
	 */
	public Cut partitionHalves() {
		long salt = this.random.nextLong();
		return partition((node) -> (SeededRandom.derive(salt, node.index()) < 0) ? 1 : 2);
	}

	/** Partitions the given zones, as one group, from all other zones. */
	public Cut partitionZones(List<Integer> zones) {
		return partition((node) -> (zones.contains(node.zoneIndex())) ? 1 : 2);
	}

	/** Partitions one node from all others. */
	public Cut isolate(Node lonely) {
		return partition((node) -> (node == lonely) ? 1 : 2);
	}

	private Cut cut(Cut partition) {
		this.world.network().cut(partition, this.world.nodes());
		return partition;
	}

	/** Heals all partitions. */
	public void healAll() {
		this.world.network().healAll();
	}

	/**
	 * Changes the link from one zone to another, or within a zone, in this direction
	 * only.
	 */
	public void link(int fromZone, int toZone, LinkSettings profile) {
		this.world.network().links().zonePair(fromZone, toZone, profile);
	}

	/** Changes the link from one node to another, in this direction only. */
	public void link(Node from, Node to, LinkSettings profile) {
		this.world.network().links().exception(from.index(), to.index(), profile);
	}

	/** Changes the links from a node to all others. */
	public void linkFrom(Node from, LinkSettings profile) {
		this.world.network().links().exception(from.index(), Links.ANY, profile);
	}

	/** Changes the links from all other nodes to a node. */
	public void linkTo(Node to, LinkSettings profile) {
		this.world.network().links().exception(Links.ANY, to.index(), profile);
	}

	/**
	 * Undoes all changes to the links from and to a node. Changes to the links of zones
	 * and of other nodes remain in effect.
	 */
	public void restoreLinks(Node node) {
		this.world.network().links().clearExceptions(node.index());
	}

	/**
	 * Undoes all changes to the links of individual nodes. Changes to the links of zones
	 * remain in effect.
	 */
	public void restoreLinks() {
		this.world.network().links().clearExceptions();
	}

	/**
	 * Changes the links of all zones: those within a zone, and those between two zones.
	 */
	public void links(LinkSettings within, LinkSettings between) {
		int zones = this.world.settings().zones();
		for (int from = 0; from < zones; from++) {
			for (int to = 0; to < zones; to++) {
				link(from, to, (from == to) ? within : between);
			}
		}
	}

	/** Adds a listener for the events of all nodes. */
	public void listen(SimulationListener listener) {
		this.world.listeners().add(listener);
	}

	/** Adds an invariant, which is checked after every step. */
	public void require(Invariant invariant) {
		this.world.invariants().add(invariant);
	}

	/**
	 * Returns whether all running nodes have the same view, and that view contains
	 * exactly those nodes. Nodes that are leaving are not checked, and the result is
	 * false until all nodes of {@link #startAll()} have started.
	 */
	public boolean isConverged() {
		Node first = null;
		int count = 0;
		for (Node node : this.world.nodes()) {
			if (node.isStaying()) {
				first = (first != null) ? first : node;
				count++;
				if (node.phase() != NodePhase.JOINED || node.engine().viewHash() != first.engine().viewHash()) {
					return false;
				}
			}
		}
		return this.startsPending == 0 && (first == null || first.view().size() == count);
	}

	/**
	 * Checks the rules that must hold when all faults have ended and all updates have
	 * spread: all connected nodes have the same view, no running node is considered
	 * failed, few rumors are queued, and no suspicion is pending.
	 * @throws SimulationFailure if a rule is broken
	 */
	public void validate() {
		for (Validation validation : Validations.STANDARD) {
			require(validation);
		}
	}

	/** Checks one rule, and throws a failure if it is broken. */
	public void require(Validation validation) {
		String violation = validation.check(this.world);
		if (violation != null) {
			throw failure(violation);
		}
	}

	/**
	 * Creates a failure that includes the random seed and the virtual time of this run.
	 * @param violation the description of the problem
	 * @return the failure, to be thrown by the caller
	 */
	public SimulationFailure failure(String violation) {
		return this.world.failure(violation, null);
	}

	/**
	 * Returns a hash of all events simulated so far, which can be used to check that two
	 * runs were identical.
	 */
	public long traceHash() {
		return this.world.trace().value();
	}

	/** Returns how many simulated events have been processed. */
	public long eventsDone() {
		return this.world.eventsDone();
	}

	/** Returns the common configuration of all nodes. */
	public GossipConfig config() {
		return this.world.settings().config();
	}

	public SimulationSettings settings() {
		return this.world.settings();
	}

	/** Returns the counters for traffic, events and false positives. */
	public Statistics statistics() {
		return this.world.statistics();
	}

	public Network network() {
		return this.world.network();
	}

	public World world() {
		return this.world;
	}

}
