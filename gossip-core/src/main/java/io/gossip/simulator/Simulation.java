package io.gossip.simulator;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.random.RandomGenerator;

import io.gossip.config.GossipConfig;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.SimulatedClusterBuilder;
import io.gossip.simulator.internal.world.Node;

/**
 * Runs a cluster in virtual time. A test builds a simulation, attaches its code to the
 * {@linkplain SimulatedNode#cluster() cluster} of each node, starts the nodes, injects
 * faults and lets time pass. It never waits in real time, and the same random seed always
 * gives the same run. This class is not thread-safe.
 *
 * <pre>
 * Simulation world = Simulation.builder().nodes(3).seed(7).build();
 * List&lt;String&gt; failed = new ArrayList&lt;&gt;();
 * world.node(0).cluster().subscribe(MemberEvent.Failed.class, (event) -&gt; failed.add(event.member().name()));
 * world.startAll();
 * world.run(Duration.ofSeconds(10));
 * world.node(2).crash();
 * world.run(Duration.ofSeconds(10));
 * assertThat(failed).containsExactly("node-2");
 * </pre>
 *
 * <p>
 * The simulation checks the invariants of the protocol after every step, in which a node
 * handles one input such as a packet, and throws an {@link AssertionError} with the
 * random seed and the virtual time if one is broken. {@link #validate()} checks the rules
 * that must hold once all faults have ended. A listener may change the simulation,
 * including the node that it listens to.
 */
public final class Simulation {

	private final SimulatedCluster cluster;

	private final List<SimulatedNode> nodes = new ArrayList<>();

	Simulation(SimulatedClusterBuilder builder, BiConsumer<SimulatedNode, GossipConfig.Builder> adjustment) {
		this.cluster = builder.configure((node, config) -> adjustment.accept(wrap(node), config)).build();
	}

	/** Returns a builder with default settings. */
	public static SimulationBuilder builder() {
		return new SimulationBuilder();
	}

	/**
	 * Starts all nodes that are not running, at random times within the next 200 ms. They
	 * join through the seeds while the simulation runs, as real nodes do.
	 */
	public void startAll() {
		this.cluster.startAll();
	}

	/**
	 * Starts all nodes as an already converged cluster, for tests that are not concerned
	 * with joining. Each node knows all others from the outset, so there are no {@code
	 * Joined} events.
	 * @throws IllegalStateException if a node is already running
	 */
	public void startConverged() {
		this.cluster.startConverged();
	}

	/** Adds a node without starting it. */
	public SimulatedNode addNode() {
		return wrap(this.cluster.addNode());
	}

	/** Returns the nodes that exist now, including those that are not running. */
	public List<SimulatedNode> nodes() {
		return this.cluster.nodes().stream().map(this::wrap).toList();
	}

	/** Returns the node with the given zero-based index. */
	public SimulatedNode node(int index) {
		return wrap(this.cluster.node(index));
	}

	/**
	 * Returns the nodes of a zone, in order.
	 * @param zone the zero-based index of the zone
	 */
	public List<SimulatedNode> zone(int zone) {
		return this.cluster.zone(zone).stream().map(this::wrap).toList();
	}

	/**
	 * Lets all hosts of a zone {@linkplain SimulatedNode#vanish() vanish} at the same
	 * time.
	 */
	public void failZone(int zone) {
		this.cluster.failZone(zone);
	}

	/** Runs the simulation for the given virtual time. */
	public void run(Duration duration) {
		this.cluster.run(duration);
	}

	/**
	 * Runs the simulation until a condition holds. The condition is checked every 10 ms
	 * of virtual time.
	 * @param condition the condition
	 * @param limit the maximum virtual time to run
	 * @return whether the condition holds
	 */
	public boolean runUntil(Predicate<Simulation> condition, Duration limit) {
		return this.cluster.runUntil((_) -> condition.test(this), limit);
	}

	/** Runs an action after the given virtual time. */
	public void after(Duration delay, Runnable action) {
		this.cluster.after(delay, action);
	}

	/** Returns the virtual time since the start of the simulation. */
	public Duration now() {
		return this.cluster.now();
	}

	/**
	 * Returns a random generator for test scripts. It is seeded by the simulation, so
	 * that runs stay reproducible.
	 */
	public RandomGenerator random() {
		return this.cluster.random();
	}

	/**
	 * Partitions the network, so that nodes on different sides cannot reach each other.
	 * @param sideOf returns the side of a node, such as 1 or 2; nodes on side 0 are not
	 * affected
	 * @return the partition, which can be healed
	 */
	public Partition partition(ToIntFunction<SimulatedNode> sideOf) {
		return new Partition(this.cluster.partition((node) -> sideOf.applyAsInt(wrap(node))));
	}

	/**
	 * Partitions the network in one direction, blocking packets from a lower-numbered
	 * side to a higher-numbered one.
	 * @param sideOf returns the side of a node, such as 1 or 2; nodes on side 0 are not
	 * affected
	 * @return the partition, which can be healed
	 */
	public Partition partitionOneWay(ToIntFunction<SimulatedNode> sideOf) {
		return new Partition(this.cluster.partitionOneWay((node) -> sideOf.applyAsInt(wrap(node))));
	}

	/**
	 * Blocks packets between chosen pairs of nodes. The predicate is evaluated for each
	 * packet, so it must be fast and always give the same answer.
	 * @param isCut returns whether packets from the first node to the second are blocked
	 * @return the partition, which can be healed
	 */
	public Partition partitionPairs(BiPredicate<SimulatedNode, SimulatedNode> isCut) {
		return new Partition(this.cluster.partitionPairs((from, to) -> isCut.test(wrap(from), wrap(to))));
	}

	/**
	 * Blocks UDP, but not TCP, between chosen pairs of nodes.
	 * @param isBlocked returns whether datagrams from the first node to the second are
	 * dropped, as in {@link #partitionPairs}
	 * @return the firewall, which can be healed
	 */
	public Partition blockUdp(BiPredicate<SimulatedNode, SimulatedNode> isBlocked) {
		return new Partition(this.cluster.blockUdp((from, to) -> isBlocked.test(wrap(from), wrap(to))));
	}

	/** Partitions a zone from all other zones. Its nodes still reach each other. */
	public Partition cutZone(int zone) {
		return new Partition(this.cluster.cutZone(zone));
	}

	/** Partitions one node from all others. */
	public Partition isolate(SimulatedNode node) {
		return new Partition(this.cluster.isolate(node.node()));
	}

	/** Heals all partitions. */
	public void healAll() {
		this.cluster.healAll();
	}

	/**
	 * Changes the links of all zones: those within a zone, and those between two zones.
	 */
	public void links(LinkProfile within, LinkProfile between) {
		this.cluster.links(within.settings(), between.settings());
	}

	/** Changes the links from a node to all others. */
	public void linkFrom(SimulatedNode from, LinkProfile profile) {
		this.cluster.linkFrom(from.node(), profile.settings());
	}

	/** Changes the links from all other nodes to a node. */
	public void linkTo(SimulatedNode to, LinkProfile profile) {
		this.cluster.linkTo(to.node(), profile.settings());
	}

	/** Undoes all calls of {@link #linkFrom} and {@link #linkTo}. */
	public void restoreLinks() {
		this.cluster.restoreLinks();
	}

	/**
	 * Returns whether all running nodes have the same view, and that view contains
	 * exactly those nodes. Nodes that are leaving are not checked, and the result is
	 * false until all nodes of {@link #startAll()} have started.
	 */
	public boolean isConverged() {
		return this.cluster.isConverged();
	}

	/**
	 * Checks the rules that must hold when all faults have ended and all updates have
	 * spread: all connected nodes have the same view, no running node is considered
	 * failed, few rumors are queued, and no suspicion is pending.
	 * @throws AssertionError if a rule is broken
	 */
	public void validate() {
		this.cluster.validate();
	}

	/**
	 * Returns the common configuration of all nodes, which includes the cluster's name.
	 */
	public GossipConfig config() {
		return this.cluster.config();
	}

	/**
	 * Returns the counters for events and false positives. They are exempt from the
	 * compatibility promise.
	 */
	public SimulationStatistics statistics() {
		return new SimulationStatistics(this.cluster.statistics());
	}

	/**
	 * Returns the one object that stands for a node, so that tests can compare with ==.
	 */
	private SimulatedNode wrap(Node node) {
		while (this.nodes.size() <= node.index()) {
			this.nodes.add(new SimulatedNode(this.cluster.node(this.nodes.size())));
		}
		return this.nodes.get(node.index());
	}

}
