package io.gossip.internal.runtime;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.locks.ReentrantLock;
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
import io.gossip.MembershipListener;
import io.gossip.MessageListener;
import io.gossip.NodeId;
import io.gossip.config.GossipConfig;
import io.gossip.config.SeedProvider;
import io.gossip.diagnostics.Observations;
import io.gossip.diagnostics.ProtocolObserver;
import io.gossip.diagnostics.SecurityStatus;
import io.gossip.diagnostics.ViewComparison;
import io.gossip.internal.events.EventDispatcher;
import io.gossip.internal.events.MembershipLog;
import io.gossip.internal.events.MessageDispatcher;
import io.gossip.internal.protocol.wire.MessageBody;
import io.gossip.internal.protocol.wire.WireLimits;
import io.gossip.internal.seeds.SeedSource;
import io.gossip.internal.support.DaemonThreads;
import io.netty.channel.EventLoopGroup;
import org.jspecify.annotations.Nullable;

/**
 * A node that communicates over UDP and TCP, on one port number. It runs on one event
 * loop and calls the listeners on other threads.
 *
 * <p>
 * A node without a configured name has a random identity, which it keeps as long as this
 * object lives. If the node is stopped and started again, it keeps the metadata that
 * {@link #updateMetadata} has set.
 */
public final class NettyGossipCluster implements GossipCluster {

	private final ReentrantLock starting = new ReentrantLock();

	private final GossipConfig config;

	private final NodeId id;

	private final @Nullable SeedProvider seeds;

	private final ProtocolObserver observer;

	private final @Nullable EventLoopGroup group;

	private final ApplicationSide application;

	private final List<String> sentinels;

	private volatile Milestones milestones = new Milestones();

	private volatile @Nullable NodeRun run;

	private volatile SortedMap<String, String> metadata;

	private volatile boolean closed;

	private NettyGossipCluster(Builder builder) {
		this.config = builder.config;
		String name = this.config.node().name();
		this.id = (name != null) ? NodeId.ofName(this.config.node().cluster(), name)
				: NodeId.random(new SecureRandom());
		this.seeds = builder.seeds;
		this.observer = builder.observer;
		this.group = builder.group;
		// Remove the name of this node, because it does not compare its view with itself.
		// So all nodes can have the same list of sentinels.
		this.sentinels = builder.sentinels.stream().filter((sentinel) -> !sentinel.equals(name)).toList();
		this.metadata = this.config.node().metadata();
		String label = NodeLabel.of(this.config.node());
		this.application = new ApplicationSide(
				new EventDispatcher(this.config.limits().maxQueuedEvents(), threads(builder, "gossip-events-" + label),
						new MembershipLog(this::view)),
				new MessageDispatcher(this.config.limits().maxQueuedMessages(),
						threads(builder, "gossip-messages-" + label)),
				new NodeValues(threads(builder, "gossip-values-" + label), this::running),
				new NodeGauges(this::running));
	}

	private static ThreadFactory threads(Builder builder, String name) {
		return (builder.dispatcherThreadFactory != null) ? builder.dispatcherThreadFactory : new DaemonThreads(name);
	}

	/** Returns a builder with the default settings and no seeds. */
	public static Builder builder() {
		return new Builder();
	}

	@Override
	public void start() {
		if (isActive(this.run)) {
			return;
		}
		this.starting.lock();
		try {
			NodeRun previous = this.run;
			if (isActive(previous)) {
				return;
			}
			checkOpen();
			if (previous != null) {
				previous.stop();
				if (previous.milestones().equals(this.milestones)) {
					this.milestones = new Milestones();
				}
			}
			this.application.open();
			NodeRun.start(plan(), this.milestones, (opened) -> this.run = opened);
		}
		catch (RuntimeException | Error ex) {
			this.application.close();
			throw ex;
		}
		finally {
			this.starting.unlock();
		}
		if (this.closed) {
			stop();
			checkOpen();
		}
	}

	private RunPlan plan() {
		return new RunPlan(StartTime.now(this.config, this.metadata), this.id, this.seeds, this.observer, this.group,
				this.application, this.sentinels);
	}

	private void checkOpen() {
		if (this.closed) {
			throw new GossipException("The node is closed: build another one");
		}
	}

	private static boolean isActive(@Nullable NodeRun candidate) {
		return candidate != null && candidate.isActive();
	}

	@Override
	public CompletionStage<Void> joined() {
		return readOnly(this.milestones.joined());
	}

	@Override
	public Member localMember() {
		NodeRun current = this.run;
		if (current == null) {
			throw new GossipException("The node was never started, so it has no address yet: call start() first");
		}
		return current.state().self();
	}

	/**
	 * Returns the address at which other members reach this node. Its port is the one
	 * that this node has bound, unless {@code transport.advertise-port} is set.
	 * @throws GossipException if the node was never started
	 */
	public Address address() {
		return localMember().address();
	}

	/**
	 * Returns the port that this node has bound for UDP and TCP. The advertised port may
	 * differ.
	 * @throws GossipException if the node was never started
	 */
	public int boundPort() {
		NodeRun current = this.run;
		if (current == null) {
			throw new GossipException("The node was never started, so it has bound no port yet: call start() first");
		}
		return current.boundPort();
	}

	@Override
	public ClusterView view() {
		NodeRun current = this.run;
		return (current != null) ? current.state().view() : ClusterView.of();
	}

	@Override
	public boolean owns(String key) {
		NodeRun current = this.run;
		return current != null && current.isActive() && current.state().owns(key);
	}

	@Override
	public NodeStatus status() {
		NodeRun current = this.run;
		return (current != null) ? current.state().status() : NodeStatus.quiet(NodePhase.STOPPED);
	}

	/**
	 * Returns how many membership events wait for the listeners. Also returns how many
	 * events were merged, and how many exceptions listeners of any kind threw, since this
	 * object was built.
	 */
	public EventStatistics eventStatistics() {
		return this.application.statistics();
	}

	/**
	 * Returns the sentinels: the members whose view this node compares with its own. The
	 * list is empty if no sentinel is set or the node was never started.
	 */
	public List<SentinelStatus> sentinels() {
		NodeRun current = this.run;
		return (current != null) ? current.sentinels() : List.of();
	}

	/**
	 * Returns what this node knows about other members beyond its view. This includes
	 * which members accuse which others, which members have another view, and how long
	 * updates and round trips take. If this node does not run, the result is empty.
	 * Callbacks may run on the event loop, so they must not block.
	 */
	public CompletionStage<Observations> observations() {
		NodeRun current = this.run;
		return (current != null && current.isActive()) ? current.observations()
				: CompletableFuture.completedStage(Observations.NONE);
	}

	/**
	 * Asks a member which members it sees, and compares them with the view of this node.
	 * Unlike the view hash, the comparison includes suspicions.
	 * @param member the member to ask
	 * @return the differences. The stage completes exceptionally, with a
	 * {@link GossipException}, if the member cannot be asked or does not answer within
	 * three seconds.
	 * @throws GossipException if this node does not run
	 */
	public CompletionStage<ViewComparison> compareWith(Member member) {
		return running().compareWith(member);
	}

	/**
	 * Returns how this node protects its packets: the ids of its keys, and the members
	 * that do not use the current key yet.
	 */
	public SecurityStatus security() {
		NodeRun current = this.run;
		return (current != null) ? current.security() : NodeSecurity.statusBeforeStart(this.config);
	}

	@Override
	public SortedMap<String, String> metadata() {
		return this.metadata;
	}

	@Override
	public void updateMetadata(Consumer<Map<String, String>> change) {
		// Take the lock, so that two changes cannot overwrite each other and none is lost
		// during a start.
		this.starting.lock();
		try {
			SortedMap<String, String> changed = new TreeMap<>((Map<String, String>) this.metadata);
			change.accept(changed);
			GossipConfig checked = this.config.toBuilder().node((node) -> node.withMetadata(changed)).build();
			if (!changed.equals(this.metadata)) {
				this.metadata = checked.node().metadata();
				NodeRun current = this.run;
				if (current != null && current.isActive()) {
					current.updateMetadata(this.metadata);
				}
			}
		}
		finally {
			this.starting.unlock();
		}
	}

	@Override
	public CompletionStage<Void> announcePause(Duration pause) {
		if (pause.isNegative() || pause.isZero()) {
			throw new IllegalArgumentException("the pause must be longer than zero, not " + pause);
		}
		NodeRun current = this.run;
		return (current != null && current.isActive()) ? current.announcePause(pause)
				: CompletableFuture.completedStage(null);
	}

	@Override
	public void probe(Member member) {
		NodeRun current = this.run;
		if (current != null && current.isActive()) {
			current.tell((driver) -> driver.input((engine, nowNanos) -> engine.probe(nowNanos, member.id())));
		}
	}

	@Override
	public Subscription subscribe(MembershipListener listener) {
		return this.application.events().subscribe(listener);
	}

	@Override
	public CompletionStage<Void> broadcast(String topic, byte[] payload) {
		byte[] body = MessageBody.encode(topic, payload, WireLimits.BROADCAST_BYTES_MAX,
				"broadcast a reference to the content, or use send()");
		return running().broadcast(topic, body);
	}

	@Override
	public CompletionStage<Void> send(NodeId target, String topic, byte[] payload) {
		int bytesMax = this.config.transport().maxFrameSize() - WireLimits.DIRECT_OVERHEAD_BYTES;
		byte[] body = MessageBody.encode(topic, payload, bytesMax,
				"raise transport.max-frame-size on all nodes, or send it in parts");
		return running().send(target, topic, body);
	}

	private NodeRun running() {
		NodeRun current = this.run;
		if (current == null || !current.isActive()) {
			throw new GossipException("The node does not run, so it cannot send anything: call start() first");
		}
		return current;
	}

	@Override
	public Subscription subscribeToMessages(MessageListener listener) {
		return this.application.messages().subscribe(listener);
	}

	@Override
	public ClusterValues values() {
		return this.application.values();
	}

	@Override
	public Gauges gauges() {
		return this.application.gauges();
	}

	@Override
	public CompletionStage<Void> leave() {
		NodeRun current = this.run;
		if (current == null || !current.isActive()) {
			return CompletableFuture.completedStage(null);
		}
		current.leave();
		return readOnly(current.milestones().left());
	}

	@Override
	public void stop() {
		NodeRun current = this.run;
		if (current != null) {
			current.stop();
		}
	}

	@Override
	public CompletionStage<Void> terminated() {
		return readOnly(this.milestones.terminated());
	}

	@Override
	public void close() {
		this.closed = true;
		stop();
		this.milestones.stop();
	}

	@Override
	public String toString() {
		NodeRun current = this.run;
		String node = (current != null) ? current.state().self().toString() : NodeLabel.of(this.config.node());
		return node + " of cluster '" + this.config.node().cluster() + "': "
				+ status().phase().name().toLowerCase(Locale.ROOT) + ", " + view().size() + " members";
	}

	@SuppressWarnings("NullAway")
	private static CompletionStage<Void> readOnly(CompletableFuture<@Nullable Void> future) {
		return future.minimalCompletionStage();
	}

	/** A builder of nodes. */
	public static final class Builder {

		private GossipConfig config = GossipConfig.defaults();

		private @Nullable SeedProvider seeds;

		private ProtocolObserver observer = ProtocolObserver.NONE;

		private @Nullable EventLoopGroup group;

		private List<String> sentinels = List.of();

		private @Nullable ThreadFactory dispatcherThreadFactory;

		private Builder() {
		}

		/**
		 * Sets the settings.
		 * @param newConfig the settings
		 * @return this builder
		 */
		public Builder config(GossipConfig newConfig) {
			this.config = newConfig;
			return this;
		}

		/**
		 * Sets the seeds, the nodes through which this node joins the cluster.
		 * @param newSeeds the seeds in the forms that {@link SeedProvider} describes;
		 * none if this node starts a new cluster
		 * @return this builder
		 * @throws GossipException.InvalidSetting if a seed is not well formed
		 */
		public Builder seeds(String... newSeeds) {
			List<String> list = List.of(newSeeds);
			list.forEach(SeedSource::parse);
			this.seeds = (list.isEmpty()) ? null : () -> list;
			return this;
		}

		/**
		 * Sets a provider that returns the seeds, instead of a fixed list. The node calls
		 * it before each attempt to join, and then regularly.
		 * @param provider the provider
		 * @return this builder
		 */
		public Builder seedProvider(SeedProvider provider) {
			this.seeds = provider;
			return this;
		}

		/**
		 * Sets an observer, which is called for each packet, probe and suspicion, for
		 * example to collect metrics. The event loop calls it, so it must not block.
		 * @param newObserver the observer
		 * @return this builder
		 */
		public Builder observer(ProtocolObserver newObserver) {
			this.observer = newObserver;
			return this;
		}

		/**
		 * Sets event loops that the node shares with other nodes or with the application.
		 * They must use NIO. The node does not shut them down when it stops.
		 * @param shared the event loops
		 * @return this builder
		 */
		public Builder eventLoopGroup(EventLoopGroup shared) {
			this.group = shared;
			return this;
		}

		/**
		 * Sets the sentinels: members, such as load balancers, whose view hash this node
		 * compares with its own. Differences show in the metrics and in
		 * {@link NettyGossipCluster#sentinels()}.
		 * @param names the names of the sentinels
		 * @return this builder
		 */
		public Builder sentinels(List<String> names) {
			this.sentinels = List.copyOf(names);
			return this;
		}

		/**
		 * Sets the factory of the threads that call the listeners, for example to use
		 * virtual threads.
		 * @param threadFactory the factory
		 * @return this builder
		 */
		public Builder dispatcherThreadFactory(ThreadFactory threadFactory) {
			this.dispatcherThreadFactory = threadFactory;
			return this;
		}

		/** Returns a node that is not started. */
		public NettyGossipCluster build() {
			return new NettyGossipCluster(this);
		}

	}

}
