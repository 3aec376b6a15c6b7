package io.gossip.internal.feature.topics;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

import io.gossip.Codec;
import io.gossip.GossipException;
import io.gossip.MessagesMissed;
import io.gossip.Topic;
import io.gossip.TopicMessage;
import io.gossip.micrometer.GossipMetrics;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.Cut;
import io.gossip.simulator.internal.network.LinkSettings;
import io.gossip.testing.CapturedLog;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** What the listeners of a publisher get, and what is reported if they get nothing. */
class PublishToAllTests {

	private static final Duration SECOND = Duration.ofSeconds(1);

	private static final String PADDING = " ".repeat(900);

	private final SimulatedCluster world = SimulatedCluster.builder()
		.nodes(2)
		.withinZone(LinkSettings.ofLatency(Duration.ofMillis(1)))
		.recordsEvents(false)
		.build();

	private final List<List<Integer>> heard = List.of(new ArrayList<>(), new ArrayList<>());

	private final List<MessagesMissed> missed = new ArrayList<>();

	private final MeterRegistry meters = new SimpleMeterRegistry();

	@BeforeEach
	void start() {
		new GossipMetrics(this.world.node(0).gossipNode()).bindTo(this.meters);
		this.world.startAll();
		this.world.run(Duration.ofSeconds(20));
		for (int node = 0; node < 2; node++) {
			List<Integer> own = this.heard.get(node);
			topic(node).subscribe((message) -> own.add(Integer.valueOf(message.payload().strip())));
		}
		topic(0).onMissed(this.missed::add);
	}

	private Topic<String> topic(int node) {
		return this.world.node(node).cluster().topic("bids", Codec.string());
	}

	private static List<Integer> numbers(int count) {
		return IntStream.range(0, count).boxed().toList();
	}

	private void hang(boolean isHung) {
		this.world.node(0).gossipNode().services().start().setEventsHeld(isHung);
	}

	/** Publishes at a steady rate, and returns how long the calls have taken in all. */
	private Duration publish(int count, Duration gap) {
		Topic<String> topic = topic(0);
		Duration before = this.world.now();
		for (int number = 0; number < count; number++) {
			topic.publishToAll(number + PADDING);
			if (gap.isPositive()) {
				this.world.run(gap);
			}
		}
		return this.world.now().minus(before).minus(gap.multipliedBy(count));
	}

	private double lost() {
		return this.meters.get("gossip.drops").tag("reason", "message-lost").functionCounter().count();
	}

	@Test
	void thePublisherHearsItsMessagesInTheOrderOfTheOthersAndOnlyThoseToAll() {
		Topic<String> topic = topic(0);
		for (int number = 0; number < 3000; number++) {
			switch (number % 3) {
				case 0 -> topic.publishToAll(number + PADDING);
				case 1 -> topic.publish(number + PADDING);
				default -> topic.publishAsync(number + PADDING);
			}
		}
		this.world.run(SECOND);
		assertThat(this.heard.get(1)).isEqualTo(numbers(3000));
		assertThat(this.heard.get(0)).isEqualTo(numbers(1000).stream().map((number) -> 3 * number).toList());
	}

	@Test
	void aLocalListenerThatChangesItsArrayLeavesTheHistoryIntact() {
		Topic<byte[]> bytes = this.world.node(0).cluster().topic("bytes", Codec.bytes());
		List<TopicMessage<byte[]>> messages = new ArrayList<>();
		bytes.subscribe((message) -> message.payload()[0]++);
		this.world.node(1).cluster().topic("bytes", Codec.bytes()).subscribe(messages::add);
		Cut cut = this.world.isolate(this.world.node(0));
		bytes.publishToAll(new byte[] { 7 });
		this.world.run(Duration.ofSeconds(40));
		cut.heal();
		this.world.run(Duration.ofSeconds(40));
		assertThat(messages).extracting((message) -> message.payload()[0]).containsExactly((byte) 7);
	}

	@Test
	void aLoopWaitsForASlowLocalListenerWhichLosesNothing() {
		AtomicBoolean isHung = new AtomicBoolean();
		topic(0).subscribe((_) -> {
			if (isHung.compareAndSet(false, true)) {
				hang(true);
				this.world.after(Duration.ofMillis(500), () -> {
					isHung.set(false);
					hang(false);
				});
			}
		});
		assertThat(publish(20_000, Duration.ZERO)).isGreaterThan(SECOND);
		this.world.run(SECOND);
		assertThat(this.heard).containsOnly(numbers(20_000));
		assertThat(this.missed).isEmpty();
	}

	@Test
	void aStuckLocalListenerDelaysNoRequestAndIsToldOnceOfWhatItHasLost() {
		hang(true);
		assertThat(publish(24_000, Duration.ofMillis(1))).isZero();
		int kept = (int) this.meters.get("gossip.topic.queued").tag("topic", "bids").gauge().value() - 1;
		hang(false);
		this.world.run(SECOND);
		assertThat(kept).isBetween(20_000, 21_000);
		assertThat(this.heard).containsExactly(numbers(kept), numbers(24_000));
		assertThat(lost()).isEqualTo(24_000 - kept);
		assertThat(this.missed).containsExactly(
				new MessagesMissed("bids", MessagesMissed.Cause.LOST, this.world.node(0).cluster().localMember()));

		hang(true);
		publish(24_000, Duration.ofMillis(1));
		hang(false);
		this.world.run(SECOND);
		assertThat(this.heard.get(0)).as("the room is free again").hasSize(2 * kept);
		assertThat(this.missed).hasSize(2);
	}

	@Test
	void aStuckLocalListenerHoldsUpALoopOnlyOnce() {
		hang(true);
		assertThat(publish(20_000, Duration.ZERO)).isBetween(Duration.ofMillis(900), Duration.ofMillis(1500));
	}

	@Test
	void ownMessagesTakeNoRoomFromThoseOfOtherMembers() {
		hang(true);
		publish(6000, Duration.ofMillis(1));
		Duration before = this.world.now();
		IntStream.range(0, 900).forEach((_) -> topic(1).send(this.world.node(0).cluster().localMember(), "-1"));
		assertThat(this.world.now().minus(before)).isLessThan(Duration.ofSeconds(3));
		hang(false);
		this.world.run(SECOND);
		assertThat(this.heard.get(0)).filteredOn((number) -> number < 0).hasSize(900);
	}

	@Test
	void aCallThatThrowsDeliversNothing() {
		assertThatIllegalArgumentException().isThrownBy(() -> topic(0).publishToAll("1" + " ".repeat(70_000)));
		Thread.currentThread().interrupt();
		assertThatExceptionOfType(GossipException.class).isThrownBy(() -> topic(0).publishToAll("2"));
		Thread.interrupted();
		this.world.node(0).gossipNode().leave();
		assertThatIllegalStateException().isThrownBy(() -> topic(0).publishToAll("3"));
		this.world.run(SECOND);
		assertThat(this.heard).containsOnly(List.of());
	}

	@Test
	void aSoleInstanceHearsItselfAsTheSender() {
		this.world.node(1).leave();
		this.world.run(SECOND);
		List<TopicMessage<String>> messages = new ArrayList<>();
		topic(0).subscribe(messages::add);
		topic(0).publishToAll("1");
		this.world.run(SECOND);
		assertThat(messages)
			.containsExactly(new TopicMessage<>("bids", this.world.node(0).cluster().localMember(), "1", false));
	}

	@Test
	void messagesThatCannotBeDecodedCountAsLostOnceEachAndShareOneLogLine() {
		Topic<Integer> strict = this.world.node(0).cluster().topic("strict", Codec.of((_) -> new byte[0], (_) -> {
			throw new IllegalArgumentException("unknown subtype\n Retracted");
		}));
		strict.subscribe((message) -> this.heard.get(0).add(message.payload()));
		strict.subscribe((message) -> this.heard.get(0).add(message.payload()));
		strict.onMissed(this.missed::add);
		try (CapturedLog log = new CapturedLog()) {
			IntStream.range(0, 3)
				.forEach((_) -> this.world.node(1).cluster().topic("strict", Codec.string()).publish("same"));
			this.world.run(SECOND);
			assertThat(log.text().lines()).singleElement()
				.asString()
				.contains("'strict' from node-1 cannot be decoded", "unknown subtype Retracted");
		}
		assertThat(lost()).isEqualTo(3);
		assertThat(this.missed).hasSize(3);
		assertThat(this.heard.get(0)).isEmpty();
		assertThat(this.world.node(0).gossipNode().diagnostics().status().warnings()).singleElement()
			.asString()
			.doesNotContain("Retracted");
	}

	@Test
	void onlyTheTopicsOfTheApplicationHaveAGaugeAlsoInALaterRegistry() {
		this.world.node(0).gossipNode().services().reservedTopic("cache.a", Codec.bytes(), (_) -> true);
		MeterRegistry later = new SimpleMeterRegistry();
		new GossipMetrics(this.world.node(0).gossipNode()).bindTo(later);
		assertThat(List.of(this.meters, later))
			.allSatisfy((registry) -> assertThat(registry.get("gossip.topic.queued").gauges())
				.extracting((gauge) -> gauge.getId().getTag("topic"))
				.containsExactly("bids"));
	}

}
