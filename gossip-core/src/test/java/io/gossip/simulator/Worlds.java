package io.gossip.simulator;

import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

import io.gossip.ClusterEvent;
import io.gossip.MemberEvent;
import io.gossip.config.GossipConfig;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.SimulatedClusterBuilder;
import io.gossip.simulator.internal.world.Node;
import io.gossip.simulator.internal.world.RecordedEvent;

import static org.assertj.core.api.Assertions.assertThat;

/** Creates running clusters, and answers questions that many tests ask about them. */
public final class Worlds {

	private Worlds() {
	}

	public static SimulatedCluster up(int nodes) {
		return up(SimulatedCluster.builder().nodes(nodes));
	}

	static SimulatedCluster up(int nodes, GossipConfig config) {
		return up(SimulatedCluster.builder().nodes(nodes).config(config));
	}

	/** Starts all nodes and waits until they agree and the cluster is idle. */
	public static SimulatedCluster up(SimulatedClusterBuilder builder) {
		SimulatedCluster world = builder.build();
		world.startAll();
		world.run(Duration.ofSeconds(1));
		assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofMinutes(2)))
			.as("all nodes have joined and agree")
			.isTrue();
		world.run(Duration.ofSeconds(10));
		world.validate();
		return world;
	}

	static boolean allOthers(SimulatedCluster world, Node subject, Predicate<Node> condition) {
		return world.nodes().stream().filter((node) -> node != subject && node.isRunning()).allMatch(condition);
	}

	/** Returns how many events of a kind all other nodes have emitted about a node. */
	static long count(SimulatedCluster world, Class<? extends MemberEvent> kind, Node subject) {
		return world.nodes()
			.stream()
			.filter((node) -> node != subject)
			.flatMap((node) -> node.events().stream())
			.map(RecordedEvent::event)
			.filter((event) -> kind.isInstance(event) && kind.cast(event).member().id().equals(subject.id()))
			.count();
	}

	static long count(SimulatedCluster world, Class<? extends ClusterEvent> kind) {
		return world.nodes()
			.stream()
			.flatMap((node) -> node.events().stream())
			.filter((recorded) -> kind.isInstance(recorded.event()))
			.count();
	}

	static List<Node> zone(SimulatedCluster world, int zone) {
		return world.nodes().stream().filter((node) -> node.zoneIndex() == zone).toList();
	}

}
