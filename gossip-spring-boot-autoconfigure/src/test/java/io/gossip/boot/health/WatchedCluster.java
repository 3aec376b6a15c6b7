package io.gossip.boot.health;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

import io.gossip.boot.autoconfigure.GossipProperties;
import io.gossip.config.AdvancedSettings;
import io.gossip.micrometer.GossipMetrics;
import io.gossip.simulator.LinkProfile;
import io.gossip.simulator.SimulatedNode;
import io.gossip.simulator.Simulation;
import io.gossip.simulator.SimulationBuilder;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;

import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.mock.env.MockEnvironment;

/**
 * A simulated cluster in three zones 40 ms apart. The health of its nodes is checked, and
 * their divergence is scraped, as on a platform with probes and Prometheus.
 */
final class WatchedCluster {

	/** The node that has no room for the last member in {@link #withFullTable}. */
	static final int FULL = 1;

	static final String DIVERGENCE = "gossip.view.divergence";

	/** A timer, whose count is scraped. */
	static final String UPDATES = "gossip.convergence";

	static final int SCRAPE_SECONDS = 15;

	private static final LinkProfile NEAR = LinkProfile.ofLatency(Duration.ofMillis(1));

	private static final LinkProfile FAR = LinkProfile.ofLatency(Duration.ofMillis(40));

	private final Simulation world;

	private final List<Watcher> watchers;

	private int second;

	private WatchedCluster(int size, SimulationBuilder builder) {
		this.world = builder.nodes(size)
			.zones(3)
			.seedNodes(1)
			.withinZone(NEAR)
			.betweenZones(FAR)
			.recordsEvents(false)
			.build();
		this.watchers = this.world.nodes().stream().map(Watcher::new).toList();
		this.world.nodes().subList(0, size - 1).forEach(SimulatedNode::start);
		this.world.run(Duration.ofSeconds(20));
		this.world.node(size - 1).start();
		this.world.run(Duration.ofSeconds(10));
	}

	static WatchedCluster healthy(int size) {
		return new WatchedCluster(size, Simulation.builder());
	}

	static WatchedCluster withFullTable(int size) {
		return new WatchedCluster(size,
				Simulation.builder()
					.configure((node, config) -> config.set(AdvancedSettings.MAX_MEMBERS,
							(node.index() == FULL) ? size - 1 : size)));
	}

	SimulatedNode node(int index) {
		return this.world.node(index);
	}

	void losePackets(double share) {
		this.world.links(NEAR.withLoss(share), FAR.withLoss(share));
	}

	/** From now on, a random member changes its metadata at this interval. */
	void keepChanging(Duration interval, int bytes) {
		SimulatedNode node = node(this.world.random().nextInt(this.watchers.size()));
		if (node.isResponsive()) {
			node.cluster().putMetadata("change", this.world.now().toMillis() + "x".repeat(bytes));
		}
		this.world.after(interval, () -> keepChanging(interval, bytes));
	}

	/**
	 * Restarts each member in turn, after a graceful stop, a kill or the loss of its
	 * host.
	 */
	void restartAll() {
		for (SimulatedNode node : this.world.nodes()) {
			switch (node.index() % 3) {
				case 0 -> node.leave();
				case 1 -> node.crash();
				default -> node.vanish();
			}
			run(10);
			node.restart();
			run(10);
		}
	}

	void run(int seconds) {
		for (int i = 0; i < seconds; i++) {
			this.world.run(Duration.ofSeconds(1));
			this.watchers.forEach((watcher) -> watcher.watch(this.second));
			this.second++;
		}
	}

	/** Returns what the health checks of a node have said about being diverged. */
	Set<Object> verdicts(int index) {
		return this.watchers.get(index).verdicts;
	}

	/** Returns the nodes that any health check has called diverged. */
	List<Integer> diverged() {
		return IntStream.range(0, this.watchers.size())
			.filter((index) -> verdicts(index).contains(true))
			.boxed()
			.toList();
	}

	/** Returns the scraped values of one of the two meters for each node. */
	List<List<Double>> scrapes(String meter) {
		return this.watchers.stream().map((watcher) -> watcher.scrapes.get(meter)).toList();
	}

	double mean(String meter) {
		return scrapes(meter).stream().flatMap(List::stream).mapToDouble(Double::doubleValue).average().orElseThrow();
	}

	void forgetVerdicts() {
		this.watchers.forEach((watcher) -> watcher.verdicts.clear());
	}

	private static final class Watcher {

		private final SimulatedNode node;

		private final GossipHealthIndicator indicator;

		private final MeterRegistry meters = new SimpleMeterRegistry();

		private final Set<Object> verdicts = new HashSet<>();

		private final Map<String, List<Double>> scrapes = Map.of(DIVERGENCE, new ArrayList<>(), UPDATES,
				new ArrayList<>());

		Watcher(SimulatedNode node) {
			this.node = node;
			GossipProperties.Health defaults = new Binder().bindOrCreate("health", GossipProperties.Health.class);
			this.indicator = new GossipHealthIndicator(node.gossipNode(), defaults,
					new KnownStatuses(new MockEnvironment()), List::of);
			new GossipMetrics(node.gossipNode()).bindTo(this.meters);
		}

		void watch(int second) {
			if (this.node.isResponsive()) {
				this.verdicts.add(this.indicator.health().getDetails().get("diverged"));
			}
			if (second % SCRAPE_SECONDS == 0) {
				this.scrapes.forEach((meter, values) -> values
					.add(this.meters.get(meter).meter().measure().iterator().next().getValue()));
			}
		}

	}

}
