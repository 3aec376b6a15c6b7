package io.gossip.internal.runtime;

import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

import io.gossip.config.GossipConfig;
import io.gossip.config.LimitSettings;
import io.gossip.MembershipEvent;
import io.gossip.internal.support.DaemonThreads;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.SingleThreadIoEventLoop;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.SocketChannel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static io.gossip.internal.runtime.Eventually.eventually;
import static io.gossip.internal.runtime.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;

/** A running node keeps the limits of its settings. */
class NodeLimitsIT {

	private static final String CLUSTER = "limits";

	private static final int EVENTS_MAX = 17;

	private static final int MESSAGES_MAX = 23;

	private final TestNodes nodes = new TestNodes();

	private final SlowListener slow = new SlowListener();

	@AfterEach
	void closeNodes() {
		this.slow.release();
		this.nodes.close();
	}

	/**
	 * Returns settings with a tolerated pause that is longer than a test, so that nobody
	 * is suspected.
	 */
	private static GossipConfig.Builder patient(String name) {
		return TestNodes.fast(CLUSTER, name)
			.failureDetection((detection) -> detection.withProbeInterval(Duration.ofMillis(100))
				.withProbeTimeout(Duration.ofMillis(50))
				.withToleratedPause(Duration.ofMinutes(10)));
	}

	private NettyGossipCluster node(GossipConfig.Builder config, NettyGossipCluster... seeds) {
		return this.nodes.node(CLUSTER, "any", (builder) -> builder.config(config.build()), seeds);
	}

	private NettyGossipCluster limited() {
		UnaryOperator<LimitSettings> small = (limits) -> limits.withMaxQueuedEvents(EVENTS_MAX)
			.withMaxQueuedMessages(MESSAGES_MAX);
		return node(patient("limited").limits(small));
	}

	@Test
	void messagesAboveTheQueueLimitAreDroppedAndCounted() throws Exception {
		NettyGossipCluster limited = limited();
		Queue<String> topics = new ConcurrentLinkedQueue<>();
		limited.subscribeToMessages((message) -> {
			topics.add(message.topic());
			this.slow.block();
		});
		limited.start();
		NettyGossipCluster sender = node(patient("sender"), limited);
		sender.start();
		eventually("one view", () -> TestNodes.isOneView(limited, sender));
		result(sender.send(limited.localMember(), "first", new byte[1]));
		this.slow.awaitBlocked();
		for (int i = 1; i <= MESSAGES_MAX + 3; i++) {
			result(sender.send(limited.localMember(), "n" + i, new byte[1]));
		}
		eventually("the last three messages are dropped", () -> lost(limited) == 3);
		this.slow.release();
		eventually("the other messages are delivered", () -> topics.size() == 1 + MESSAGES_MAX);
		assertThat(topics).endsWith("n" + MESSAGES_MAX);
	}

	private static long lost(NettyGossipCluster node) {
		return node.status().drops().getOrDefault("message-queue-full", 0L);
	}

	@Test
	void eventsAboveTheQueueLimitAreMergedAndCounted() throws Exception {
		NettyGossipCluster limited = limited();
		Queue<MembershipEvent> events = new ConcurrentLinkedQueue<>();
		limited.subscribe((event) -> {
			events.add(event);
			this.slow.block();
		});
		limited.start();
		NettyGossipCluster changing = node(patient("changing"), limited);
		changing.start();
		this.slow.awaitBlocked();
		int change = 0;
		for (int waiting = 1; waiting <= EVENTS_MAX; waiting++) {
			int expected = waiting;
			changing.putMetadata("change", "" + ++change);
			eventually("the event is queued", () -> limited.eventStatistics().queued() == expected);
		}
		assertThat(limited.eventStatistics().coalesced()).as("events that are merged below the limit").isZero();
		changing.putMetadata("change", "" + ++change);
		eventually("the updates of one member are merged", () -> limited.eventStatistics().coalesced() == EVENTS_MAX - 1
				&& limited.eventStatistics().queued() == 2);
		this.slow.release();
		eventually("the latest state is delivered", () -> events.size() == 3);
		MembershipEvent last = events.stream().reduce((one, next) -> next).orElseThrow();
		assertThat(last.member().metadata()).containsEntry("change", "" + change);
	}

	@Test
	void streamsHaveTheConfiguredConnectTimeout() throws Exception {
		RecordingLoop loop = new RecordingLoop();
		NettyGossipCluster seed = this.nodes.node(CLUSTER, "seed");
		seed.start();
		GossipConfig config = TestNodes.fast(CLUSTER, "joiner")
			.transport((transport) -> transport.withConnectTimeout(Duration.ofMillis(4711)))
			.build();
		NettyGossipCluster joiner = this.nodes.node(CLUSTER, "joiner",
				(builder) -> builder.config(config).eventLoopGroup(loop), seed);
		joiner.start();
		result(joiner.joined());
		assertThat(loop.connectors()).isNotEmpty()
			.allMatch((channel) -> channel.config().getConnectTimeoutMillis() == 4711);
		joiner.close();
		loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
	}

	/** An event loop that records its channels. */
	private static final class RecordingLoop extends SingleThreadIoEventLoop {

		private final Queue<Channel> channels = new ConcurrentLinkedQueue<>();

		RecordingLoop() {
			super(null, new DaemonThreads("limits-test"), NioIoHandler.newFactory());
		}

		@Override
		public ChannelFuture register(Channel channel) {
			this.channels.add(channel);
			return super.register(channel);
		}

		/** Returns the streams that were opened by this node. */
		Queue<Channel> connectors() {
			Queue<Channel> connectors = new ConcurrentLinkedQueue<>(this.channels);
			connectors.removeIf((channel) -> !(channel instanceof SocketChannel) || channel.parent() != null);
			return connectors;
		}

	}

}
