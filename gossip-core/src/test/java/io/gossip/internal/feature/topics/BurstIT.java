package io.gossip.internal.feature.topics;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.gossip.Codec;
import io.gossip.GossipException;
import io.gossip.MessagesMissed;
import io.gossip.NodePhase;
import io.gossip.Topic;
import io.gossip.node.GossipNode;
import io.gossip.spi.SharedEventLoop;
import io.gossip.testing.Eventually;
import io.gossip.testing.TestNodes;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;
import static org.assertj.core.api.Assertions.catchThrowable;

/** Bursts that exceed what a real connection lets wait. */
class BurstIT {

	private final EventLoopGroup subscriberLoop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());

	private final TestNodes nodes = new TestNodes();

	private final CompletableFuture<Void> thawed = new CompletableFuture<>();

	private GossipNode subscriber;

	private GossipNode publisher;

	@BeforeEach
	void start() {
		this.subscriber = this.nodes.node(TestNodes.patient("shop", "subscriber"),
				(builder) -> builder.eventLoop(new SharedEventLoop(this.subscriberLoop)));
		this.subscriber.start();
		this.publisher = this.nodes.started(TestNodes.patient("shop", "publisher"), this.subscriber);
		assertThat(this.publisher.awaitJoined(Eventually.LIMIT)).isTrue();
		Eventually.eventually("one view", () -> TestNodes.isOneView(this.subscriber, this.publisher));
	}

	@AfterEach
	void stop() {
		this.thawed.complete(null);
		this.nodes.close();
		this.subscriberLoop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
	}

	private long refusals() {
		return this.publisher.diagnostics().status().drops().getOrDefault("send-queue-full", 0L);
	}

	@Test
	void aPublisherThatStopsRightAfterABurstLosesNothing() {
		AtomicInteger heard = new AtomicInteger();
		List<MessagesMissed> missed = new CopyOnWriteArrayList<>();
		Topic<byte[]> theirs = this.subscriber.cluster().topic("prices", Codec.bytes());
		theirs.subscribe((message) -> heard.incrementAndGet());
		theirs.onMissed(missed::add);
		Topic<byte[]> topic = this.publisher.cluster().topic("prices", Codec.bytes());
		IntStream.range(0, 2000).forEach((i) -> topic.publish(new byte[1500]));
		this.publisher.close();
		Eventually.eventually("all messages", () -> heard.get() == 2000 || !missed.isEmpty());
		assertThat(heard).as("missed: %s", missed).hasValue(2000);
	}

	@Test
	void aLeavingPublisherRepeatsALastSummaryThatAFullConnectionHasRefused() throws Exception {
		Topic<byte[]> topic = this.publisher.cluster().topic("prices", Codec.bytes());
		topic.send(this.subscriber.cluster().localMember(), new byte[0]);
		// A member that has never answered a ping would soon count as unreachable.
		Eventually.eventually("an answered ping",
				() -> !this.publisher.diagnostics().observations().toCompletableFuture().join().roundTrips().isEmpty());
		this.subscriberLoop.execute(this.thawed::join);
		// The buffers of the kernel take several megabytes.
		while (refusals() < 200) {
			Eventually.result(topic.publishAsync(new byte[60_000]).toCompletableFuture());
		}
		this.publisher.cluster().values().put("after", "the last frame");
		long before = refusals();
		this.publisher.leaveAsync();
		Eventually.eventually("the end of the wait",
				() -> refusals() > before + 3 || this.publisher.phase() != NodePhase.JOINED);
		assertThat(refusals()).isGreaterThan(before + 3);
	}

	@Test
	void anInterruptEndsABurstDespiteItsCredit() {
		Topic<byte[]> topic = this.subscriber.cluster().topic("prices", Codec.bytes());
		topic.publish(new byte[0]);
		this.subscriberLoop.execute(this.thawed::join);
		topic.publish(new byte[0]);
		Thread.currentThread().interrupt();
		assertThatExceptionOfType(GossipException.class).isThrownBy(() -> topic.publish(new byte[0]));
		assertThat(Thread.interrupted()).isTrue();
	}

	@Test
	void anInterruptedLoopThatGoesOnLeavesNoMessagesWaiting() throws Exception {
		Topic<byte[]> topic = this.subscriber.cluster().topic("prices", Codec.bytes());
		AtomicInteger heard = new AtomicInteger();
		CompletableFuture<Integer> last = new CompletableFuture<>();
		this.publisher.cluster().topic("prices", Codec.bytes()).subscribe((message) -> {
			if (message.payload().length > 0) {
				heard.incrementAndGet();
			}
			else {
				last.complete(heard.get());
			}
		});
		this.subscriberLoop.execute(this.thawed::join);
		Thread.currentThread().interrupt();
		long refused = IntStream.range(0, 1000)
			.mapToObj((_) -> catchThrowable(() -> topic.publish(new byte[60_000])))
			.filter((failure) -> failure.getMessage().contains("was not published"))
			.count();
		assertThat(Thread.interrupted()).isTrue();
		this.thawed.complete(null);
		topic.publish(new byte[0]);
		assertThat(refused).isGreaterThan(500);
		assertThat(Eventually.result(last) + refused).isEqualTo(1000);
	}

	@Test
	void anEndedEventLoopMakesCallsThrowDespiteTheirCredit() {
		Topic<byte[]> topic = this.subscriber.cluster().topic("prices", Codec.bytes());
		topic.publish(new byte[0]);
		this.subscriberLoop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
		assertThatIllegalStateException().isThrownBy(() -> topic.publish(new byte[0]));
	}

}
