package io.gossip.internal.runtime;

import java.time.Duration;
import java.util.Collections;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

import io.gossip.Address;
import io.gossip.NodePhase;
import io.gossip.NodeStatus;
import io.gossip.ClusterValues;
import io.gossip.ClusterView;
import io.gossip.Gauges;
import io.gossip.GossipCluster;
import io.gossip.GossipException;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.MembershipListener;
import io.gossip.MessageListener;
import io.gossip.NodeId;
import io.gossip.config.GossipConfig;
import io.gossip.config.NodeSettings;

/**
 * A cluster whose only member is this node. It opens no socket and publishes no events.
 * If gossip is switched off, this class replaces the real node, so that the code of the
 * application runs unchanged.
 */
public final class LocalGossipCluster implements GossipCluster {

	private static final CompletionStage<Void> DONE = CompletableFuture.completedStage(null);

	private final GossipConfig config;

	private volatile Member self;

	private final LocalValues values;

	private final LocalGauges gauges = new LocalGauges(this::localMember);

	private volatile NodePhase phase = NodePhase.STOPPED;

	/** Whether the node was ever started. It then stays in its own view. */
	private volatile boolean wasStarted;

	/** Completes when the node is stopped. */
	private volatile CompletableFuture<Void> terminated = CompletableFuture.completedFuture(null);

	/**
	 * Creates a node that is not started.
	 * @param config the settings; only {@code node} and the port are used
	 */
	public LocalGossipCluster(GossipConfig config) {
		this.config = config;
		NodeSettings node = config.node();
		String name = (node.name() != null) ? node.name() : "local";
		this.self = new Member(NodeId.ofName(node.cluster(), name), 1, name,
				Address.ofIpv4(0x7F000001, config.transport().port()), node.zone(), node.metadata(), 1, 1, 1);
		this.values = new LocalValues(this.self.id());
	}

	@Override
	public synchronized void start() {
		this.wasStarted = true;
		this.phase = NodePhase.JOINED;
		if (this.terminated.isDone()) {
			this.terminated = new CompletableFuture<>();
		}
	}

	@Override
	public CompletionStage<Void> joined() {
		return DONE;
	}

	@Override
	public Member localMember() {
		return this.self;
	}

	@Override
	public ClusterView view() {
		return this.wasStarted ? ClusterView.of(new MemberStatus(this.self, MemberState.ALIVE, 1)) : ClusterView.of();
	}

	@Override
	public boolean owns(String key) {
		return this.phase == NodePhase.JOINED;
	}

	@Override
	public NodeStatus status() {
		return NodeStatus.quiet(this.phase);
	}

	@Override
	public SortedMap<String, String> metadata() {
		return this.self.metadata();
	}

	@Override
	public synchronized void updateMetadata(Consumer<Map<String, String>> change) {
		SortedMap<String, String> metadata = new TreeMap<>((Map<String, String>) this.self.metadata());
		change.accept(metadata);
		GossipConfig checked = this.config.toBuilder().node((node) -> node.withMetadata(metadata)).build();
		Member old = this.self;
		this.self = new Member(old.id(), old.instance(), old.name(), old.address(), old.zone(),
				Collections.unmodifiableSortedMap(checked.node().metadata()), old.contentVersion() + 1,
				old.protocolMin(), old.protocolMax());
	}

	@Override
	public CompletionStage<Void> announcePause(Duration pause) {
		return DONE;
	}

	@Override
	public void probe(Member member) {
		// There is no other member to probe.
	}

	@Override
	public Subscription subscribe(MembershipListener listener) {
		return () -> {
		};
	}

	@Override
	public CompletionStage<Void> broadcast(String topic, byte[] payload) {
		return DONE;
	}

	@Override
	public CompletionStage<Void> send(NodeId target, String topic, byte[] payload) {
		return CompletableFuture.failedStage(new GossipException(
				"No message can be sent to " + target + ": gossip is switched off, and this node is the only member"));
	}

	@Override
	public Subscription subscribeToMessages(MessageListener listener) {
		return () -> {
		};
	}

	@Override
	public ClusterValues values() {
		return this.values;
	}

	@Override
	public Gauges gauges() {
		return this.gauges;
	}

	@Override
	public CompletionStage<Void> leave() {
		if (this.phase == NodePhase.JOINED) {
			this.phase = NodePhase.LEFT;
		}
		return DONE;
	}

	@Override
	public synchronized void stop() {
		this.phase = NodePhase.STOPPED;
		this.terminated.complete(null);
	}

	@Override
	public CompletionStage<Void> terminated() {
		return this.terminated.minimalCompletionStage();
	}

	@Override
	public void close() {
		stop();
	}

	@Override
	public String toString() {
		return this.self + ", the only member of cluster '" + this.config.node().cluster() + "'";
	}

}
