package io.gossip.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.UnaryOperator;

import io.gossip.MemberEvent;
import io.gossip.config.GossipConfig;
import io.gossip.node.GossipNode;

import static io.gossip.testing.Eventually.eventually;

/** A cluster on loopback whose nodes are replaced one by one, with other settings. */
public final class RollingDeployment implements AutoCloseable {

	private final TestNodes nodes = new TestNodes();

	private final List<GossipNode> running = new ArrayList<>();

	private final Queue<MemberEvent> events = new ConcurrentLinkedQueue<>();

	private final int size;

	private int started;

	public RollingDeployment(int size) {
		this.size = size;
	}

	/** Replaces every node, and waits until none lacks the key of another. */
	public void replaceAll(UnaryOperator<GossipConfig.Builder> settings) {
		for (int i = 0; i < this.size; i++) {
			replaceOldest(settings);
		}
		eventually("nobody is pending", () -> this.running.stream()
			.allMatch((node) -> node.diagnostics().security().pendingMembers().isEmpty()));
	}

	/**
	 * Closes the oldest node if the cluster is complete, starts one with the next name,
	 * and waits until no node suspects another.
	 */
	public GossipNode replaceOldest(UnaryOperator<GossipConfig.Builder> settings) {
		if (this.running.size() == this.size) {
			this.running.remove(0).close();
		}
		GossipConfig.Builder config = TestNodes.patient("orders", "node-" + this.started++ % this.size);
		GossipNode node = this.nodes.node(settings.apply(config), this.running.toArray(GossipNode[]::new));
		node.cluster().subscribe(MemberEvent.class, this.events::add);
		node.start();
		this.running.add(node);
		eventually("one view without a suspicion", () -> TestNodes.isHealthy(this.running.toArray(GossipNode[]::new)));
		return node;
	}

	public GossipNode oldest() {
		return this.running.get(0);
	}

	/** Returns how many events of a type all nodes together have had so far. */
	public long count(Class<? extends MemberEvent> type) {
		return this.events.stream().filter(type::isInstance).count();
	}

	@Override
	public void close() {
		this.nodes.close();
	}

}
