package io.gossip.internal.feature.topics;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.gossip.Codec;
import io.gossip.Topic;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.LinkSettings;
import io.gossip.simulator.internal.world.Node;
import io.gossip.testing.CapturedLog;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** A thread that publishes at the rate of requests never waits for a sick member. */
class SteadyPublishTests {

	private static final Duration SECOND = Duration.ofSeconds(1);

	private final SimulatedCluster world = SimulatedCluster.builder()
		.nodes(3)
		.withinZone(LinkSettings.ofLatency(Duration.ofMillis(1)))
		.recordsEvents(false)
		.build();

	private final Node sick = this.world.node(1);

	private final AtomicInteger heardByTheHealthy = new AtomicInteger();

	@BeforeEach
	void start() {
		this.world.nodes().forEach((node) -> topics(node, 1));
		this.world.startAll();
		this.world.run(Duration.ofSeconds(20));
		topics(this.world.node(2), 12)
			.forEach((topic) -> topic.subscribe((_) -> this.heardByTheHealthy.incrementAndGet()));
	}

	private static List<Topic<byte[]>> topics(Node node, int count) {
		return IntStream.range(0, count).mapToObj((i) -> node.cluster().topic("t" + i, Codec.bytes())).toList();
	}

	private Duration timeOf(Runnable calls) {
		Duration before = this.world.now();
		calls.run();
		return this.world.now().minus(before);
	}

	private void assertThatNoCallWaits(int perSecond, int bytes, int topicCount) {
		List<Topic<byte[]>> topics = topics(this.world.node(0), topicCount);
		int heardBefore = this.heardByTheHealthy.get();
		Duration blocked = Duration.ZERO;
		for (int i = 0; i < 30 * perSecond; i++) {
			Topic<byte[]> topic = topics.get(i % topicCount);
			blocked = blocked.plus(timeOf(() -> topic.publish(new byte[bytes])));
			this.world.run(SECOND.dividedBy(perSecond));
		}
		this.world.run(SECOND);
		assertThat(blocked).isZero();
		assertThat(this.heardByTheHealthy).hasValue(heardBefore + 30 * perSecond);
	}

	private void hold(boolean isHeld) {
		this.sick.gossipNode().services().start().setEventsHeld(isHeld);
	}

	/** Lets the sick member take its whole queue every 900 ms. */
	private void slowDown() {
		AtomicBoolean isHeld = new AtomicBoolean();
		topics(this.sick, 1).getFirst().subscribe((_) -> {
			if (isHeld.compareAndSet(false, true)) {
				hold(true);
				this.world.after(Duration.ofMillis(900), () -> {
					isHeld.set(false);
					hold(false);
				});
			}
		});
	}

	@Test
	void aMemberThatStallsFourTimesHoldsUpNoCall() {
		IntStream.range(0, 4)
			.forEach((i) -> this.world.after(SECOND.multipliedBy(2 + 7L * i),
					() -> this.sick.pause(Duration.ofMillis(1500))));
		assertThatNoCallWaits(1000, 300, 1);
	}

	@Test
	void aMemberThatLosesItsHostHoldsUpNoCall() {
		this.world.after(SECOND, this.sick::vanish);
		assertThatNoCallWaits(100, 1024, 1);
	}

	@Test
	void aMemberThatAnnouncesAPauseHoldsUpNoCallOnTwelveTopics() {
		this.sick.announcePause(Duration.ofSeconds(25));
		this.world.after(SECOND, () -> this.sick.pause(Duration.ofSeconds(23)));
		assertThatNoCallWaits(1000, 300, 12);
	}

	@Test
	void aMemberThatTakesTwentySecondsToStartHoldsUpNoCall() {
		hold(true);
		this.world.after(Duration.ofSeconds(20), () -> hold(false));
		assertThatNoCallWaits(1000, 300, 1);
	}

	@Test
	void aListenerThatIsSlowerThanTheRequestsHoldsUpNoCall() {
		slowDown();
		assertThatNoCallWaits(1500, 300, 1);
	}

	@Test
	void aThreadThatHasEndedItsLoopWaitsNoLonger() {
		slowDown();
		Topic<byte[]> topic = topics(this.world.node(0), 1).getFirst();
		assertThat(timeOf(() -> IntStream.range(0, 10_000).forEach((_) -> topic.publish(new byte[300])))).isPositive();
		this.world.run(Duration.ofMillis(100));
		assertThatNoCallWaits(1500, 300, 1);
	}

	@Test
	void aLoopThatHasWaitedLongNamesTheMemberOnce() {
		slowDown();
		Topic<byte[]> topic = topics(this.world.node(0), 1).getFirst();
		try (CapturedLog log = new CapturedLog()) {
			assertThat(timeOf(() -> IntStream.range(0, 50_000).forEach((_) -> topic.publish(new byte[300]))))
				.isGreaterThan(Duration.ofSeconds(5));
			assertThat(log.linesWith("has waited")).singleElement()
				.asString()
				.contains("'t0'", "for " + this.sick.name() + ",");
		}
	}

	@Test
	void aLoopAmongHealthyMembersLogsNothing() {
		Topic<byte[]> topic = topics(this.world.node(0), 1).getFirst();
		try (CapturedLog log = new CapturedLog()) {
			assertThat(timeOf(() -> IntStream.range(0, 8000).forEach((_) -> topic.publish(new byte[50_000]))))
				.isGreaterThan(SECOND);
			assertThat(log.text()).isEmpty();
		}
	}

}
