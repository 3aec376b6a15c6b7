package io.gossip.internal.feature.topics;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

import io.gossip.Codec;
import io.gossip.Member;
import io.gossip.Topic;
import io.gossip.simulator.internal.SimulatedCluster;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class MessageBudgetTests {

	private static final Duration SECOND = Duration.ofSeconds(1);

	private final SimulatedCluster world = SimulatedCluster.builder().nodes(2).recordsEvents(false).build();

	private final AtomicLong heardBytes = new AtomicLong();

	private List<Topic<byte[]>> topics(int node, int count) {
		return IntStream.range(0, count)
			.mapToObj((i) -> this.world.node(node).cluster().topic("t" + i, Codec.bytes()))
			.toList();
	}

	private Topic<byte[]> evictions(int node) {
		return this.world.node(node).gossipNode().services().reservedTopic("cache.a", Codec.bytes(), (_) -> true);
	}

	private void hold(boolean isHeld) {
		this.world.node(1).gossipNode().services().start().setEventsHeld(isHeld);
	}

	private void fillWhileStuck(int topicCount) {
		hold(true);
		for (Topic<byte[]> topic : topics(0, topicCount)) {
			for (int i = 0; i < 1600; i++) {
				topic.publishAsync(new byte[8192]);
				this.world.run(Duration.ofMillis(1));
			}
		}
	}

	/** The publisher stops first, so that nothing can be fetched from it. */
	private long releaseWhatIsKept() {
		this.world.node(0).gossipNode().leave();
		this.world.node(0).gossipNode().halt();
		hold(false);
		this.world.run(Duration.ofSeconds(20));
		return this.heardBytes.getAndSet(0);
	}

	@Test
	void twelveStuckTopicsShareOneBudgetAndLeaveRoomForTheCaches() {
		topics(0, 12);
		topics(1, 12)
			.forEach((topic) -> topic.subscribe((message) -> this.heardBytes.addAndGet(message.payload().length)));
		AtomicInteger evicted = new AtomicInteger();
		evictions(1).subscribe((_) -> evicted.incrementAndGet());
		this.world.startAll();
		this.world.run(Duration.ofSeconds(20));

		fillWhileStuck(12);
		// Most must be fetched, so they stay within a thirteenth of the histories.
		IntStream.range(0, 280).forEach((_) -> evictions(0).publish(new byte[8192]));
		this.world.run(SECOND);
		assertThat(evicted).hasValue(280);
		assertThat(releaseWhatIsKept()).isBetween(30L << 20, 42L << 20);

		this.world.node(0).gossipNode().start();
		this.world.run(Duration.ofSeconds(20));
		fillWhileStuck(1);
		assertThat(releaseWhatIsKept()).as("the budget is free again").isGreaterThan(11L << 20);
	}

	@Test
	void aPublisherHearsAllItsOwnMessagesAlthoughTheBudgetIsSpent() {
		topics(0, 12);
		topics(1, 12);
		this.world.startAll();
		this.world.run(Duration.ofSeconds(20));
		fillWhileStuck(12);
		Topic<byte[]> healthy = this.world.node(1).cluster().topic("healthy", Codec.bytes());
		healthy.subscribe((message) -> this.heardBytes.addAndGet(message.payload().length));
		// A whole window can be queued before the listener wakes up.
		IntStream.range(0, 500).forEach((_) -> healthy.publishToAll(new byte[1000]));
		hold(false);
		this.world.run(SECOND);
		assertThat(this.heardBytes).hasValue(500_000);
	}

	@Test
	void aSlowListenerSlowsItsSendersDownAlthoughTheBudgetIsSpent() {
		topics(0, 13);
		topics(1, 13).forEach((topic) -> topic.subscribe((_) -> this.heardBytes.incrementAndGet()));
		this.world.startAll();
		this.world.run(Duration.ofSeconds(20));
		fillWhileStuck(12);
		Member receiver = this.world.node(1).cluster().localMember();
		List<CompletableFuture<Void>> sent = IntStream.range(0, 10)
			.mapToObj((i) -> topics(0, 13).getLast()
				.sendAsync(receiver, new byte[(i == 2) ? 64_000 : 30_000])
				.toCompletableFuture())
			.toList();
		this.world.run(SECOND);
		assertThat(sent.getLast()).isNotDone();
		hold(false);
		this.world.run(SECOND);
		assertThat(sent).allMatch((stage) -> stage.state() == Future.State.SUCCESS);
	}

}
