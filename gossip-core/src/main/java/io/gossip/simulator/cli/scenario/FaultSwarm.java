package io.gossip.simulator.cli.scenario;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import java.util.random.RandomGenerator;

import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.Cut;
import io.gossip.simulator.internal.network.LinkSettings;
import io.gossip.simulator.internal.network.SeededRandom;
import io.gossip.simulator.internal.world.Node;

/**
 * Injects random faults. The random seed also decides which kinds of faults occur and how
 * often, so that different seeds test different conditions.
 */
final class FaultSwarm {

	private static final int KINDS = 18;

	private final SimulatedCluster simulation;

	private final RandomGenerator random;

	private final LinkSettings within;

	private final LinkSettings between;

	private final boolean[] enabled = new boolean[KINDS];

	private final long pauseMeanNanos;

	private int faults;

	private boolean calm;

	FaultSwarm(SimulatedCluster simulation, SimulateOptions options) {
		this.simulation = simulation;
		this.random = simulation.random();
		this.within = simulation.settings().withinZone();
		this.between = simulation.settings().betweenZones();
		for (int i = 0; i < KINDS; i++) {
			this.enabled[i] = this.random.nextInt(3) > 0;
		}
		this.pauseMeanNanos = options.duration().toNanos() / (10 + this.random.nextInt(40));
	}

	/** Returns how many faults were injected. */
	int faults() {
		return this.faults;
	}

	/** Returns a random time until the next fault. */
	long pauseNanos() {
		return 1 + (long) (this.pauseMeanNanos * this.random.nextExponential());
	}

	/**
	 * Injects a random fault. Does nothing if the drawn kind is disabled for this seed.
	 */
	void strike() {
		int kind = this.random.nextInt(KINDS);
		Node node = this.simulation.node(this.random.nextInt(this.simulation.nodes().size()));
		if (!this.enabled[kind]) {
			return;
		}
		this.faults++;
		switch (kind) {
			case 0 -> {
				node.crash();
				later(30, node::start);
			}
			case 1 -> {
				node.vanish();
				later(60, node::start);
			}
			case 2 -> node.restart();
			case 3 -> node.restartElsewhere();
			case 4 -> {
				if (node.isStaying()) {
					node.leave();
					later(40, node::start);
				}
			}
			case 5 -> node.pause(upTo(Duration.ofSeconds(2)));
			case 6 -> node.pause(upTo(Duration.ofSeconds(40)));
			case 7 -> {
				node.slow(upTo(Duration.ofMillis(20)));
				later(20, () -> node.slow(Duration.ZERO));
			}
			case 8 -> node.clockGain(this.random.nextInt(-2000, 2001));
			case 9 -> cut();
			case 10 -> {
				this.simulation.linkFrom(node, this.between.withLoss(this.random.nextDouble()));
				later(30, this.simulation::restoreLinks);
			}
			case 11 -> {
				this.simulation.linkTo(node, this.between.withLoss(this.random.nextDouble()));
				later(30, this.simulation::restoreLinks);
			}
			case 12 -> changeLinks(worse(this.within), worse(this.between));
			case 13 -> {
				if (node.isStaying()) {
					node.replaceMetadata(Map.of("fault", Integer.toString(this.faults)));
				}
			}
			case 14 -> node.restartRemembering();
			case 15 -> failRack(node);
			case 16 -> {
				Duration blocked = upTo(Duration.ofSeconds(10));
				block(node, blocked, blocked.plus(upTo(Duration.ofSeconds(3))), 1 + this.random.nextInt(5));
			}
			default -> changeLinks(this.within.withReplay(0.2), this.between.withReplay(0.2));
		}
	}

	private void later(int maxSeconds, Runnable action) {
		this.simulation.after(upTo(Duration.ofSeconds(maxSeconds)), action);
	}

	/** Changes the links of all zones for a while. */
	private void changeLinks(LinkSettings changedWithin, LinkSettings changedBetween) {
		this.simulation.links(changedWithin, changedBetween);
		later(30, () -> this.simulation.links(this.within, this.between));
	}

	private void failRack(Node node) {
		List<Node> rack = this.simulation.rack(node.zoneIndex(), node.rackIndex());
		this.simulation.failRack(node.zoneIndex(), node.rackIndex());
		later(60, () -> rack.forEach(Node::start));
	}

	/**
	 * Pauses a node the given number of times, once in each period, as
	 * {@link AnomaliesScenario} does.
	 */
	private void block(Node node, Duration blocked, Duration period, int times) {
		if (times > 0 && !this.calm) {
			node.pause(blocked);
			this.simulation.after(period, () -> block(node, blocked, period, times - 1));
		}
	}

	private LinkSettings worse(LinkSettings link) {
		return link.withLoss(this.random.nextDouble(0.25))
			.withDuplication(this.random.nextDouble(0.2))
			.withReordering(this.random.nextDouble(0.3), Duration.ofMillis(200))
			.withReplay(this.random.nextDouble(0.05))
			.withClog(this.random.nextDouble(0.1), Duration.ofMillis(500));
	}

	private void cut() {
		Cut cut = newCut();
		later(60, cut::heal);
	}

	private Cut newCut() {
		boolean oneWay = this.random.nextInt(3) == 0;
		long salt = this.random.nextLong();
		int shape = this.random.nextInt(3);
		int chosen = this.random.nextInt(this.simulation.nodes().size());
		List<Node> nodes = this.simulation.nodes();
		ToIntFunction<Node> sideOf = (node) -> switch (shape) {
			case 0 -> (SeededRandom.derive(salt, node.index()) < 0) ? 1 : 2;
			case 1 -> (node.index() == chosen) ? 1 : 2;
			default -> (node.zoneIndex() == nodes.get(chosen).zoneIndex()) ? 1 : 2;
		};
		return (oneWay) ? this.simulation.partitionOneWay(sideOf) : this.simulation.partition(sideOf);
	}

	/**
	 * Ends all faults except wrong clock speeds: restores the network, and starts all
	 * nodes that do not run.
	 */
	void calm() {
		this.calm = true;
		this.simulation.healAll();
		this.simulation.restoreLinks();
		this.simulation.links(this.within, this.between);
		for (Node node : this.simulation.nodes()) {
			node.resume();
			node.slow(Duration.ZERO);
			if (node.isRunning() && !node.isStaying()) {
				node.restart();
			}
			node.start();
		}
	}

	private Duration upTo(Duration max) {
		return Duration.ofNanos(1 + this.random.nextLong(max.toNanos()));
	}

}
