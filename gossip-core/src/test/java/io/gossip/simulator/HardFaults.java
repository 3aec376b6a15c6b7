package io.gossip.simulator;

import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;

import io.gossip.ClusterEvent;
import io.gossip.MemberEvent;
import io.gossip.NodeEvent;
import io.gossip.NodePhase;
import io.gossip.config.Settings;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.Cut;
import io.gossip.simulator.internal.network.LinkSettings;
import io.gossip.simulator.internal.network.SeededRandom;
import io.gossip.simulator.internal.world.Node;
import org.jspecify.annotations.Nullable;

/**
 * Faults that are harder than a crash: members that answer late, lose packets or hear
 * only one way, and many failures at once. Each method plays one fault and returns what
 * it measured.
 */
final class HardFaults {

	private static final Duration SECOND = Duration.ofSeconds(1);

	private HardFaults() {
	}

	static SimulatedCluster world(int nodes, int zones, int seed) {
		SimulatedCluster world = SimulatedCluster.builder()
			.nodes(nodes)
			.zones(zones)
			.seed(seed)
			.recordsEvents(false)
			.build();
		world.startConverged();
		return world;
	}

	private static double bytesPerNode(SimulatedCluster world, Duration duration, IntPredicate counted) {
		world.statistics().reset();
		world.run(duration);
		long bytes = 0;
		int count = 0;
		for (Node node : world.nodes()) {
			if (node.isRunning() && counted.test(node.index())) {
				bytes += world.statistics().bytesSent(node.index());
				count++;
			}
		}
		return bytes / (double) count / duration.toSeconds();
	}

	/**
	 * A tenth of the nodes takes a while for each packet, and two ordinary nodes vanish.
	 */
	static Map<String, Double> storm(int nodes, int seed, Duration perPacket) {
		SimulatedCluster world = world(nodes, 1, seed);
		int slow = nodes / 10;
		world.run(Duration.ofSeconds(5));
		double idle = bytesPerNode(world, Duration.ofSeconds(20), (node) -> true);
		world.nodes().subList(0, slow).forEach((node) -> node.slow(perPacket));
		Map<String, Double> figures = new LinkedHashMap<>();
		double before = bytesPerNode(world, Duration.ofSeconds(20), (node) -> node >= slow);
		figures.put("timesIdleBefore", before / idle);
		world.node(nodes - 1).vanish();
		world.node(nodes - 2).vanish();
		double first = bytesPerNode(world, Duration.ofSeconds(30), (node) -> node >= slow);
		figures.put("timesIdleFirst30s", first / idle);
		long failed = world.statistics().failures();
		double then = bytesPerNode(world, Duration.ofSeconds(30), (node) -> node >= slow);
		figures.put("timesIdleAfter30s", then / idle);
		figures.put("failedIn60s", (double) failed + world.statistics().failures());
		double later = bytesPerNode(world, Duration.ofSeconds(30), (node) -> node >= slow);
		figures.put("timesIdleAfter60s", later / idle);
		figures.put("failedLater", (double) world.statistics().failures());
		figures.put("healthyFailed", (double) world.statistics().falsePositiveCount());
		return figures;
	}

	/** Hosts vanish one after the other: the time until the first node says so. */
	static Map<String, Double> tail(int nodes, int seed, int crashes) {
		SimulatedCluster world = world(nodes, 1, seed);
		List<Double> seconds = secondsUntilNoticed(world, crashes);
		Map<String, Double> figures = new LinkedHashMap<>();
		figures.put("p50", seconds.get(seconds.size() / 2));
		figures.put("p99", seconds.get((int) (seconds.size() * 0.99)));
		figures.put("max", seconds.get(seconds.size() - 1));
		figures.put("healthyFailed", (double) world.statistics().falsePositives().deaths());
		return figures;
	}

	/**
	 * Lets hosts vanish one after the other. Each comes back 30 s later.
	 * @return the seconds until the first node has declared each of them failed, sorted;
	 * infinity if no node has done so
	 */
	static List<Double> secondsUntilNoticed(SimulatedCluster world, int crashes) {
		Map<Node, Long> down = new HashMap<>();
		List<Double> seconds = new ArrayList<>();
		world.listen((observer, atNanos, event) -> {
			Node subject = subjectOf(world, event);
			if (event instanceof MemberEvent.Failed && subject != null && down.containsKey(subject)) {
				seconds.add((atNanos - down.remove(subject)) / 1e9);
			}
		});
		for (int i = 0; i < crashes; i++) {
			world.run(Duration.ofMillis(4000 + world.random().nextInt(1000)));
			Node victim = world.node(world.random().nextInt(world.nodes().size()));
			if (victim.isRunning()) {
				down.put(victim, world.now().toNanos());
				victim.vanish();
				world.after(Duration.ofSeconds(30), victim::start);
			}
		}
		world.run(Duration.ofSeconds(30));
		down.values().forEach((missed) -> seconds.add(Double.POSITIVE_INFINITY));
		seconds.sort(null);
		return seconds;
	}

	/** Single nodes pause for the tolerated pause, one after the other. */
	static Map<String, Double> pauses(int nodes, int seed) {
		SimulatedCluster world = world(nodes, 1, seed);
		Duration pause = world.config().get(Settings.TOLERATED_PAUSE);
		for (int i = 0; i < 100; i++) {
			world.run(Duration.ofMillis(500 + world.random().nextInt(1000)));
			Node node = world.node(world.random().nextInt(nodes));
			if (node.isHealthy()) {
				node.pause(pause);
			}
		}
		world.run(Duration.ofSeconds(10));
		Map<String, Double> figures = new LinkedHashMap<>();
		figures.put("failed", (double) world.statistics().failures());
		return figures;
	}

	/** A share of the nodes vanishes: the time until no survivor lists any of them. */
	static Map<String, Double> massFailure(int nodes, int seed, int percent) {
		SimulatedCluster world = world(nodes, 1, seed);
		world.run(Duration.ofSeconds(10));
		int gone = nodes * percent / 100;
		world.nodes().subList(0, gone).forEach(Node::vanish);
		Map<String, Double> figures = new LinkedHashMap<>();
		figures.put("seconds", secondsUntil(world, 400, () -> {
			for (Node node : world.nodes().subList(gone, nodes)) {
				if (node.engine().view().size() > nodes - gone) {
					return false;
				}
			}
			return true;
		}));
		world.run(Duration.ofSeconds(30));
		figures.put("healthyFailed", (double) world.statistics().falsePositives().deaths());
		return figures;
	}

	private static double secondsUntil(SimulatedCluster world, int limit, BooleanSupplier condition) {
		long startNanos = world.now().toNanos();
		world.runUntil((all) -> condition.getAsBoolean(), Duration.ofSeconds(limit));
		return (world.now().toNanos() - startNanos) / 1e9;
	}

	/** A few nodes are cut off from all others, and return after five minutes. */
	static Map<String, Double> isolation(int nodes, int seed, int group) {
		SimulatedCluster world = world(nodes, 1, seed);
		world.run(Duration.ofSeconds(10));
		BitSet told = new BitSet();
		world.listen((observer, atNanos, event) -> {
			if (event instanceof NodeEvent.Isolated) {
				told.set(observer.index());
			}
		});
		Cut cut = world.partition((node) -> (node.index() < group) ? 1 : 2);
		Map<String, Double> figures = new LinkedHashMap<>();
		if (group == 1) {
			figures.put("toldAfter", secondsUntil(world, 60, () -> told.cardinality() == group));
		}
		figures.put("viewAfter", secondsUntil(world, 240,
				() -> world.nodes().subList(0, group).stream().allMatch((node) -> node.view().size() <= group)));
		world.run(Duration.ofSeconds(60));
		cut.heal();
		figures.put("healed", secondsUntil(world, 120, world::isConverged));
		return figures;
	}

	/** A share of all pairs of nodes cannot reach each other for three minutes. */
	static Map<String, Double> brokenPairs(int nodes, int seed, int percent) {
		SimulatedCluster world = world(nodes, 1, seed);
		world.run(Duration.ofSeconds(10));
		BitSet failed = new BitSet();
		world.listen((observer, atNanos, event) -> {
			Node subject = subjectOf(world, event);
			if (event instanceof MemberEvent.Failed && subject != null) {
				failed.set(subject.index());
			}
		});
		Cut cut = world
			.partitionPairs((from,
					to) -> Math.floorMod(SeededRandom.derive(seed,
							Math.min(from.index(), to.index()) * (long) nodes + Math.max(from.index(), to.index())),
							100) < percent);
		world.run(Duration.ofMinutes(3));
		cut.heal();
		Map<String, Double> figures = new LinkedHashMap<>();
		figures.put("healed", secondsUntil(world, 120, world::isConverged));
		figures.put("failed", (double) failed.cardinality());
		return figures;
	}

	/** Datagrams above 600 bytes vanish between two zones, and large metadata changes. */
	static Map<String, Double> blackHole(int nodes, int seed) {
		SimulatedCluster world = world(nodes, 2, seed);
		LinkSettings narrow = LinkSettings.ofLatency(Duration.ofMillis(1)).withLargestDatagram(600);
		world.link(0, 1, narrow);
		world.link(1, 0, narrow);
		world.run(Duration.ofSeconds(10));
		world.node(0).replaceMetadata(Map.of("text", "x".repeat(800), "more", "y".repeat(90)));
		Map<String, Double> figures = new LinkedHashMap<>();
		figures.put("crossed", secondsUntil(world, 120, world::isConverged));
		return figures;
	}

	/** One node in a hundred loses 80 % of what it sends or receives. */
	static Map<String, Double> lossy(int nodes, int seed) {
		SimulatedCluster world = world(nodes, 1, seed);
		world.run(Duration.ofSeconds(5));
		double idle = bytesPerNode(world, Duration.ofSeconds(30), (node) -> true);
		int bad = Math.max(1, nodes / 100);
		LinkSettings profile = LinkSettings.ofLatency(Duration.ofMillis(1)).withLoss(0.8);
		for (int i = 0; i < bad; i++) {
			if (i % 2 == 0) {
				world.linkFrom(world.node(i), profile);
			}
			else {
				world.linkTo(world.node(i), profile);
			}
		}
		world.run(Duration.ofSeconds(30));
		long failed = world.statistics().failures();
		double with = bytesPerNode(world, Duration.ofSeconds(120), (node) -> node >= bad);
		Map<String, Double> figures = new LinkedHashMap<>();
		figures.put("timesIdle", with / idle);
		figures.put("failures", (double) failed + world.statistics().failures());
		figures.put("healthyFailed", (double) world.statistics().falsePositiveCount());
		return figures;
	}

	/** Some nodes hear nothing for 20 s, are well for 20 s, and so on for ten minutes. */
	static Map<String, Double> flipFlop(int nodes, int seed) {
		SimulatedCluster world = world(nodes, 1, seed);
		world.run(Duration.ofSeconds(10));
		int bad = Math.max(1, nodes / 50);
		Map<Integer, Map<Integer, Integer>> changes = new TreeMap<>();
		world.listen((observer, atNanos, event) -> {
			Node subject = subjectOf(world, event);
			boolean isChange = event instanceof MemberEvent.Failed || event instanceof MemberEvent.Joined;
			if (subject != null && subject.index() < bad && observer.index() >= bad && isChange) {
				changes.computeIfAbsent(observer.index(), (key) -> new TreeMap<>())
					.merge(subject.index(), 1, Integer::sum);
			}
		});
		LinkSettings deaf = LinkSettings.ofLatency(Duration.ofMillis(1)).withLoss(1);
		int differs = 0;
		int looks = 0;
		for (int cycle = 0; cycle < 15; cycle++) {
			for (int phase = 0; phase < 2; phase++) {
				for (int i = 0; i < bad; i++) {
					if (phase == 0) {
						world.linkTo(world.node(i), deaf);
					}
					else {
						world.restoreLinks(world.node(i));
					}
				}
				for (int i = 0; i < 200; i++) {
					world.run(Duration.ofMillis(100));
					looks++;
					long hash = world.node(bad).engine().viewHash();
					differs += world.nodes()
						.subList(bad, nodes)
						.stream()
						.anyMatch((node) -> node.engine().viewHash() != hash) ? 1 : 0;
				}
			}
		}
		Map<String, Double> figures = new LinkedHashMap<>();
		figures.put("changesMax",
				(double) changes.values()
					.stream()
					.flatMap((counts) -> counts.values().stream())
					.mapToInt(Integer::intValue)
					.max()
					.orElse(0));
		figures.put("differPercent", 100.0 * differs / looks);
		figures.put("oneViewAfter", secondsUntil(world, 300, world::isConverged));
		return figures;
	}

	/**
	 * A tenth of the nodes is not heard by the others, but hears them.
	 * @param isDeaf whether instead these nodes do not hear the others, but are heard
	 */
	static Map<String, Double> oneWay(int nodes, int seed, boolean isDeaf) {
		SimulatedCluster world = world(nodes, 1, seed);
		world.run(Duration.ofSeconds(10));
		int faulty = nodes / 10;
		BitSet wronged = new BitSet();
		world.listen((observer, atNanos, event) -> {
			Node subject = subjectOf(world, event);
			if (event instanceof MemberEvent.Failed && subject != null
					&& (observer.index() < faulty) == (subject.index() < faulty)) {
				wronged.set(subject.index());
			}
		});
		world.partitionOneWay((node) -> ((node.index() < faulty) == isDeaf) ? 2 : 1);
		Map<String, Double> figures = new LinkedHashMap<>();
		figures.put("outAfter", secondsUntil(world, 120, () -> {
			for (Node node : world.nodes().subList(faulty, nodes)) {
				if (node.engine().view().size() > nodes - faulty) {
					return false;
				}
			}
			return true;
		}));
		world.run(Duration.ofSeconds(60));
		figures.put("wronged", (double) wronged.cardinality());
		return figures;
	}

	private static double maxKilobytes(SimulatedCluster world) {
		int max = 0;
		for (Node node : world.nodes()) {
			max = (node.index() < world.settings().seeds()) ? max
					: Math.max(max, world.statistics().maxBytesInOneSecond(node.index()));
		}
		return max / 1000.0;
	}

	/** Half of the nodes has long failed, and comes back at the same time. */
	static Map<String, Double> massReturn(int nodes, int seed) {
		SimulatedCluster world = world(nodes, 1, seed);
		world.run(Duration.ofSeconds(5));
		List<Node> half = world.nodes().subList(nodes / 2, nodes);
		half.forEach(Node::crash);
		world.run(Duration.ofSeconds(60));
		world.statistics().reset();
		half.forEach(Node::start);
		Map<String, Double> figures = new LinkedHashMap<>();
		figures.put("joined",
				secondsUntil(world, 60, () -> half.stream().allMatch((node) -> node.phase() == NodePhase.JOINED)));
		figures.put("converged", secondsUntil(world, 60, world::isConverged));
		world.run(Duration.ofSeconds(10));
		figures.put("kBMax", maxKilobytes(world));
		return figures;
	}

	/** All nodes restart in groups of a twentieth, one group every ten seconds. */
	static Map<String, Double> rollingRestart(int nodes, int seed) {
		SimulatedCluster world = world(nodes, 1, seed);
		world.run(Duration.ofSeconds(5));
		world.statistics().reset();
		double slowest = 0;
		int group = Math.max(1, nodes / 20);
		for (int start = 0; start < nodes; start += group) {
			List<Node> some = world.nodes().subList(start, Math.min(start + group, nodes));
			some.forEach(Node::leave);
			world.run(Duration.ofSeconds(5));
			some.forEach(Node::start);
			slowest = Math.max(slowest,
					secondsUntil(world, 60, () -> some.stream().allMatch((node) -> node.phase() == NodePhase.JOINED)));
			world.run(Duration.ofSeconds(5));
		}
		Map<String, Double> figures = new LinkedHashMap<>();
		figures.put("joined", slowest);
		figures.put("kBMax", maxKilobytes(world));
		return figures;
	}

	/** A fifth of the nodes stalls for 30 s. */
	static Map<String, Double> stall(int nodes, int seed) {
		SimulatedCluster world = world(nodes, 1, seed);
		world.run(Duration.ofSeconds(5));
		world.statistics().reset();
		world.nodes().subList(nodes - nodes / 5, nodes).forEach((node) -> node.pause(Duration.ofSeconds(30)));
		world.run(Duration.ofSeconds(30));
		Map<String, Double> figures = new LinkedHashMap<>();
		figures.put("converged", secondsUntil(world, 60, world::isConverged));
		world.run(SECOND.multipliedBy(10));
		figures.put("kBMax", maxKilobytes(world));
		figures.put("healthyFailed", (double) world.statistics().falsePositiveCount());
		return figures;
	}

	/** Returns the node that an event is about, or null if it is about no other node. */
	private static @Nullable Node subjectOf(SimulatedCluster world, ClusterEvent event) {
		return (event instanceof MemberEvent change) ? world.node(change.member().id()) : null;
	}

}
