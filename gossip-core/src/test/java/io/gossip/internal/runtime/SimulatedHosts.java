package io.gossip.internal.runtime;

import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;

import io.gossip.config.GossipConfig;
import io.gossip.config.SeedProvider;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.Cut;
import io.gossip.simulator.internal.world.Node;
import org.jspecify.annotations.Nullable;

import static io.gossip.testing.TestNodes.addressOf;
import static org.assertj.core.api.Assertions.assertThat;

/** A simulation in which the test chooses the name and the seeds of each node. */
public final class SimulatedHosts {

	private final SimulatedCluster world = SimulatedCluster.builder().nodes(1).build();

	public SimulatedHosts() {
		// The invariants know each node by the name that the simulation gave it.
		this.world.world().invariants().clear();
	}

	/**
	 * Returns the default settings of a node on a random port. The port decides only how
	 * soon a first instance owns keys, because every simulated host uses 7946.
	 */
	public static GossipConfig.Builder named(@Nullable String name) {
		return GossipConfig.builder()
			.set(Settings.CLUSTER, "virtual")
			.set(Settings.NODE_NAME, name)
			.set(Settings.PORT, 0);
	}

	public static SeedProvider through(GossipNode seed) {
		return () -> List.of(addressOf(seed).toString());
	}

	public static SeedProvider through(Node host) {
		return () -> List.of(host.address().toString());
	}

	/** Returns a new host, which refuses connections until a node runs on it. */
	public Node host() {
		return this.world.addNode();
	}

	/** Blocks all traffic between two hosts. */
	public Cut separate(Node one, Node two) {
		return this.world.partitionPairs((from, to) -> (from == one && to == two) || (from == two && to == one));
	}

	public GossipNode node(GossipConfig.Builder config, @Nullable SeedProvider seeds) {
		return host().install(config.build(), seeds);
	}

	public GossipNode started(GossipConfig.Builder config, @Nullable SeedProvider seeds) {
		return started(host(), config, seeds);
	}

	public GossipNode started(Node host, GossipConfig.Builder config, @Nullable SeedProvider seeds) {
		GossipNode node = host.install(config.build(), seeds);
		node.start();
		return node;
	}

	/** Starts a node without seeds. */
	public GossipNode first(String name) {
		return started(named(name), null);
	}

	/** Starts a node, and waits until it has joined. */
	public GossipNode joined(String name, GossipNode seed) {
		GossipNode node = started(named(name), through(seed));
		assertThat(node.awaitJoined(Duration.ofMinutes(1))).isTrue();
		return node;
	}

	public void run(Duration duration) {
		this.world.run(duration);
	}

	/** Runs until a condition holds, and fails if that takes ten minutes. */
	public void until(String claim, BooleanSupplier condition) {
		assertThat(this.world.runUntil((now) -> condition.getAsBoolean(), Duration.ofMinutes(10))).as(claim).isTrue();
	}

	public void after(Duration delay, Runnable action) {
		this.world.after(delay, action);
	}

	/** Returns how much virtual time an action takes. */
	public Duration timeOf(Runnable action) {
		Duration start = this.world.now();
		action.run();
		return this.world.now().minus(start);
	}

}
