package io.gossip.benchmark;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

import io.gossip.MemberState;
import io.gossip.NodeId;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.spi.SharedEventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;

/** Nodes in one JVM on loopback that share their event loops. */
final class LoopbackCluster implements AutoCloseable {

	/** The result if a condition did not become true before the limit. */
	static final double NEVER = Double.POSITIVE_INFINITY;

	private static final String CLUSTER = "loopback";

	private static final int EVENT_LOOPS = Runtime.getRuntime().availableProcessors();

	private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

	private final EventLoopGroup group = new MultiThreadIoEventLoopGroup(EVENT_LOOPS, NioIoHandler.newFactory());

	private final List<GossipNode> nodes = new ArrayList<>();

	private final LoopbackTraffic traffic = new LoopbackTraffic();

	private final String prefix;

	private final UnaryOperator<GossipConfig.Builder> change;

	private String[] seeds = {};

	private int started;

	/**
	 * Creates a cluster without nodes.
	 * @param prefix the beginning of the names of the nodes
	 * @param change changes the default settings
	 */
	LoopbackCluster(String prefix, UnaryOperator<GossipConfig.Builder> change) {
		this.prefix = prefix;
		this.change = change;
	}

	LoopbackTraffic traffic() {
		return this.traffic;
	}

	List<GossipNode> nodes() {
		return this.nodes;
	}

	/** Sets the seeds, so that the nodes join the cluster of another process. */
	void joinThrough(String... newSeeds) {
		this.seeds = newSeeds;
	}

	/**
	 * Starts nodes as fast as possible. If no seeds are set, the first node is the seed.
	 */
	void start(int count) {
		for (int i = 0; i < count; i++) {
			add(this.group);
		}
	}

	/** Starts one more node. */
	GossipNode add() {
		return add(this.group);
	}

	/** Starts a node without the listener that {@link #traffic()} needs. */
	GossipNode addUnobserved() {
		return start(build(this.group));
	}

	private GossipNode add(EventLoopGroup loops) {
		GossipNode node = build(loops);
		this.traffic.add(node);
		return start(node);
	}

	private GossipNode build(EventLoopGroup loops) {
		String name = this.prefix + this.started++;
		return GossipNode.builder()
			.config(this.change
				.apply(GossipConfig.builder()
					.set(Settings.CLUSTER, CLUSTER)
					.set(Settings.NODE_NAME, name)
					.set(Settings.BIND_ADDRESS, "127.0.0.1")
					.set(Settings.ALLOW_UNENCRYPTED, true)
					.set(Settings.PORT, 0))
				.build())
			.seeds(this.seeds)
			.eventLoop(new SharedEventLoop(loops))
			.build();
	}

	private GossipNode start(GossipNode node) {
		node.start();
		if (this.seeds.length == 0) {
			this.seeds = new String[] { node.cluster().localMember().address().toString() };
		}
		this.nodes.add(node);
		return node;
	}

	/** Closes the sockets of a node without telling the others that it leaves. */
	void crash(GossipNode node) {
		this.traffic.end(idOf(node));
		this.nodes.remove(node);
		node.halt();
		node.close();
	}

	/** Starts a node with its own event loop, so that it can stand still. */
	Stoppable addStoppable() {
		EventLoopGroup own = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
		return new Stoppable(add(own), own, new CountDownLatch(1));
	}

	/** Returns whether all nodes have the same view with this number of members. */
	boolean agree(int members) {
		long hash = this.nodes.get(0).cluster().view().hash();
		return this.nodes.stream()
			.allMatch((node) -> node.cluster().view().size() == members && node.cluster().view().hash() == hash);
	}

	/** Returns the milliseconds until all nodes see a node as a member. */
	double untilKnown(GossipNode node, Duration limit) {
		NodeId id = idOf(node);
		return untilShare(1, limit, (each) -> isLive(each, id));
	}

	/** Returns the milliseconds until no node sees a node as a member any more. */
	double untilGone(GossipNode node, Duration limit) {
		NodeId id = idOf(node);
		return untilShare(1, limit, (each) -> !isLive(each, id));
	}

	/** Returns the milliseconds until all nodes suspect a node, or have removed it. */
	double untilSuspected(GossipNode node, Duration limit) {
		NodeId id = idOf(node);
		return untilShare(1, limit,
				(each) -> each.cluster()
					.view()
					.find(id)
					.filter((status) -> status.state() == MemberState.ALIVE)
					.isEmpty());
	}

	/**
	 * Updates the metadata of a node, and returns the milliseconds until a share of all
	 * nodes knows it.
	 */
	double update(GossipNode node, String value, double share, Duration limit) {
		NodeId id = idOf(node);
		Stopwatch watch = new Stopwatch();
		node.cluster().putMetadata("version", value);
		double rest = untilShare(share, limit,
				(each) -> each.cluster()
					.view()
					.find(id)
					.filter((status) -> value.equals(status.member().metadata().get("version")))
					.isPresent());
		return (rest == NEVER) ? NEVER : watch.millis();
	}

	private static boolean isLive(GossipNode observer, NodeId id) {
		return observer.cluster()
			.view()
			.find(id)
			.filter((status) -> status.state() == MemberState.ALIVE || status.state() == MemberState.SUSPECT)
			.isPresent();
	}

	private static NodeId idOf(GossipNode node) {
		return node.cluster().localMember().id();
	}

	/** Checks only the nodes that did not know it yet, because each check takes time. */
	private double untilShare(double share, Duration limit, Predicate<GossipNode> knows) {
		List<GossipNode> others = new ArrayList<>(this.nodes);
		int allowed = (int) Math.floor((1 - share) * this.nodes.size() + 1e-9);
		return until(() -> {
			others.removeIf(knows);
			return others.size() <= allowed;
		}, limit);
	}

	/**
	 * Returns the milliseconds until a condition is true, or {@link #NEVER} at the limit.
	 */
	static double until(BooleanSupplier condition, Duration limit) {
		Stopwatch watch = new Stopwatch();
		while (!condition.getAsBoolean()) {
			if (watch.millis() > limit.toMillis()) {
				return NEVER;
			}
			LockSupport.parkNanos(POLL_NANOS);
		}
		return watch.millis();
	}

	/** Waits without using the processor. */
	static void pass(Duration time) {
		long endNanos = System.nanoTime() + time.toNanos();
		for (long rest = time.toNanos(); rest > 0; rest = endNanos - System.nanoTime()) {
			LockSupport.parkNanos(rest);
		}
	}

	@Override
	public void close() {
		this.nodes.forEach(GossipNode::halt);
		this.nodes.forEach(GossipNode::close);
		this.group.shutdownGracefully(0, 5, TimeUnit.SECONDS).syncUninterruptibly();
	}

	/** Measures the time since its creation. */
	static final class Stopwatch {

		private final long startNanos = System.nanoTime();

		double millis() {
			return (System.nanoTime() - this.startNanos) / 1e6;
		}

	}

	/**
	 * A node that can stand still like a stopped process: the kernel accepts connections
	 * and datagrams for it, but nobody reads them.
	 */
	final class Stoppable {

		private final GossipNode node;

		private final EventLoopGroup loop;

		private final CountDownLatch end;

		private Stoppable(GossipNode node, EventLoopGroup loop, CountDownLatch end) {
			this.node = node;
			this.loop = loop;
			this.end = end;
		}

		GossipNode node() {
			return this.node;
		}

		void standStill() {
			LoopbackCluster.this.traffic.end(idOf(this.node));
			LoopbackCluster.this.nodes.remove(this.node);
			this.loop.execute(() -> {
				try {
					this.end.await();
				}
				catch (InterruptedException ex) {
					Thread.currentThread().interrupt();
				}
				// Stop the node before it reads what has arrived in the meantime.
				this.node.halt();
				this.node.close();
			});
		}

		void close() {
			this.end.countDown();
			this.loop.shutdownGracefully(0, 5, TimeUnit.SECONDS).syncUninterruptibly();
		}

	}

}
