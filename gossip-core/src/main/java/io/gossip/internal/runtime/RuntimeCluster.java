package io.gossip.internal.runtime;

import java.util.Map;
import java.util.function.Consumer;

import io.gossip.ClusterEvent;
import io.gossip.ClusterJobs;
import io.gossip.ClusterValues;
import io.gossip.ClusterView;
import io.gossip.Codec;
import io.gossip.Gauges;
import io.gossip.GossipCluster;
import io.gossip.Member;
import io.gossip.NodeId;
import io.gossip.Ownership;
import io.gossip.Subscription;
import io.gossip.Topic;

/** The one implementation of {@link GossipCluster}. */
final class RuntimeCluster implements GossipCluster {

	private final NodeRuntime node;

	RuntimeCluster(NodeRuntime node) {
		this.node = node;
	}

	@Override
	public Member localMember() {
		return this.node.requireStarted().state.self();
	}

	@Override
	public ClusterView view() {
		RunningNode runningNode = this.node.lastStarted();
		return (runningNode != null) ? runningNode.state.view() : ClusterView.of();
	}

	@Override
	public Subscription subscribe(Consumer<? super ClusterEvent> listener) {
		return this.node.components.events().application().subscribe(listener);
	}

	@Override
	public void updateMetadata(Consumer<Map<String, String>> change) {
		this.node.updateMetadata(this.node.components.metadata().labels, change);
	}

	@Override
	public void probe(Member member) {
		NodeId id = member.id();
		this.node.tell((engine, nowNanos) -> engine.probe(nowNanos, id));
	}

	@Override
	public <T> Topic<T> topic(String name, Codec<T> codec) {
		Topic<T> topic = this.node.components.topics().topic(name, codec);
		this.node.components.counters().addTopic(name, () -> this.node.components.topics().queued(name));
		return topic;
	}

	@Override
	public ClusterValues values() {
		return this.node.components.values();
	}

	@Override
	public Gauges gauges() {
		return this.node.components.gauges();
	}

	@Override
	public ClusterJobs jobs() {
		return this.node.components.ownership().api();
	}

	@Override
	public Ownership ownership() {
		return this.node.components.ownership().keys().use();
	}

	@Override
	public String toString() {
		return this.node.toString();
	}

}
