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

import io.gossip.config.GossipConfig;
import io.gossip.MemberState;
import io.gossip.NodeId;
import io.gossip.internal.runtime.NettyGossipCluster;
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

	private final List<NettyGossipCluster> nodes = new ArrayList<>();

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

	List<NettyGossipCluster> nodes() {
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
	NettyGossipCluster add() {
		return add(this.group);
	}

	private NettyGossipCluster add(EventLoopGroup loops) {
		String name = this.prefix + this.started++;
		NettyGossipCluster node = NettyGossipCluster.builder()
			.config(this.change
				.apply(GossipConfig.builder()
					.node((settings) -> settings.withCluster(CLUSTER).withName(name))
					.transport((transport) -> transport.withBindAddress("127.0.0.1").withPort(0)))
				.build())
			.seeds(this.seeds)
			.observer(this.traffic)
			.eventLoopGroup(loops)
			.build();
		node.start();
		if (this.seeds.length == 0) {
			this.seeds = new String[] { node.address().toString() };
		}
		this.nodes.add(node);
		return node;
	}

	/** Closes the sockets of a node without telling the others that it leaves. */
	void crash(NettyGossipCluster node) {
		this.traffic.end(idOf(node));
		this.nodes.remove(node);
		node.close();
	}

	/** Starts a node with its own event loop, so that it can stand still. */
	Stoppable addStoppable() {
		EventLoopGroup own = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
		return new Stoppable(add(own), own, new CountDownLatch(1));
	}

	/** Returns whether all nodes have the same view with this number of members. */
	boolean agree(int members) {
		long hash = this.nodes.get(0).view().hash();
		return this.nodes.stream().allMatch((node) -> node.view().size() == members && node.view().hash() == hash);
	}

	/** Returns the milliseconds until all nodes see a node as a member. */
	double untilKnown(NettyGossipCluster node, Duration limit) {
		NodeId id = idOf(node);
		return untilShare(1, limit, (each) -> isIn(each, id));
	}

	/** Returns the milliseconds until no node sees a node as a member any more. */
	double untilGone(NettyGossipCluster node, Duration limit) {
		NodeId id = idOf(node);
		return untilShare(1, limit, (each) -> !isIn(each, id));
	}

	/**
	 * Updates the metadata of a node, and returns the milliseconds until a share of all
	 * nodes knows it.
	 */
	double update(NettyGossipCluster node, String value, double share, Duration limit) {
		NodeId id = idOf(node);
		Stopwatch watch = new Stopwatch();
		node.putMetadata("version", value);
		double rest = untilShare(share, limit,
				(each) -> each.view()
					.find(id)
					.filter((status) -> value.equals(status.member().metadata().get("version")))
					.isPresent());
		return (rest == NEVER) ? NEVER : watch.millis();
	}

	private static boolean isIn(NettyGossipCluster observer, NodeId id) {
		return observer.view()
			.find(id)
			.filter((status) -> status.state() == MemberState.ALIVE || status.state() == MemberState.SUSPECT)
			.isPresent();
	}

	private static NodeId idOf(NettyGossipCluster node) {
		return node.localMember().id();
	}

	/** Checks only the nodes that did not know it yet, because each check takes time. */
	private double untilShare(double share, Duration limit, Predicate<NettyGossipCluster> knows) {
		List<NettyGossipCluster> others = new ArrayList<>(this.nodes);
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
		this.nodes.forEach(NettyGossipCluster::close);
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

		private final NettyGossipCluster node;

		private final EventLoopGroup loop;

		private final CountDownLatch end;

		private Stoppable(NettyGossipCluster node, EventLoopGroup loop, CountDownLatch end) {
			this.node = node;
			this.loop = loop;
			this.end = end;
		}

		NettyGossipCluster node() {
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
				// Close the node before it reads what has arrived in the meantime.
				this.node.close();
			});
		}

		void close() {
			this.end.countDown();
			this.loop.shutdownGracefully(0, 5, TimeUnit.SECONDS).syncUninterruptibly();
		}

	}

}
