package io.gossip.internal.feature.values;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.config.ValueStorage;
import io.gossip.internal.runtime.SimulatedHosts;
import io.gossip.node.GossipNode;
import io.gossip.simulator.internal.world.Node;
import io.gossip.spi.ValueStore;

/** A table of values that fails on demand, and the simulated nodes that use it. */
class SimulatedDatabase implements ValueStore {

	final SimulatedHosts hosts = new SimulatedHosts();

	final Map<String, byte[]> rows = new TreeMap<>();

	/** What each access throws, or null. */
	IOException failure;

	/** What only a write throws, or null. */
	IOException writeFailure;

	Error error;

	int accesses;

	/** Runs at the beginning of each access, and may block. */
	Runnable onAccess = () -> {
	};

	/** The host of the node that was created last. */
	Node lastHost;

	GossipNode node(String service, GossipNode seed) {
		return node(service, seed, new ValueStoreLocations(this, null, null, "", true), ValueStorage.JDBC);
	}

	GossipNode node(String service, GossipNode seed, ValueStoreLocations sites, ValueStorage store) {
		GossipConfig config = SimulatedHosts.named(null)
			.set(Settings.SERVICE, service)
			.set(Settings.VALUES_STORE, store)
			.build();
		this.lastHost = this.hosts.host();
		return this.lastHost.install(config, (seed != null) ? SimulatedHosts.through(seed) : null, sites);
	}

	/** Starts a node, and lets it settle. */
	GossipNode start(GossipNode node) {
		node.start();
		run(Duration.ofSeconds(15));
		return node;
	}

	void stop(GossipNode node) {
		node.leave();
		node.halt();
	}

	void run(Duration duration) {
		this.hosts.run(duration);
	}

	void goDown() {
		this.failure = new IOException("the connection was refused");
	}

	static List<String> warningsOf(GossipNode node) {
		return node.diagnostics().status().warnings();
	}

	@Override
	public Saved read() throws IOException {
		this.accesses++;
		this.onAccess.run();
		if (this.error != null) {
			throw this.error;
		}
		if (this.failure != null) {
			throw this.failure;
		}
		return new Saved(List.copyOf(this.rows.values()), Instant.EPOCH);
	}

	@Override
	public void update(Function<List<byte[]>, Merged> merge) throws IOException {
		Merged merged = merge.apply(read().entries());
		if (this.writeFailure != null
				&& !Arrays.deepEquals(merged.entries().values().toArray(), this.rows.values().toArray())) {
			throw this.writeFailure;
		}
		this.rows.keySet().removeAll(merged.forgotten());
		this.rows.putAll(merged.entries());
	}

}
