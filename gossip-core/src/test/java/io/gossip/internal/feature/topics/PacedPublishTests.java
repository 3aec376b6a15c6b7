package io.gossip.internal.feature.topics;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

import io.gossip.Codec;
import io.gossip.Member;
import io.gossip.MessagesMissed;
import io.gossip.Topic;
import io.gossip.internal.counters.Counter;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.LinkSettings;
import io.gossip.simulator.internal.world.Node;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** The blocking {@code publish} batches its messages, and waits for slow subscribers. */
class PacedPublishTests {

	private static final Duration SECOND = Duration.ofSeconds(1);

	private static final String PADDING = " ".repeat(100);

	private final SimulatedCluster world = SimulatedCluster.builder()
		.nodes(3)
		.withinZone(LinkSettings.ofLatency(Duration.ofMillis(1)))
		.recordsEvents(false)
		.build();

	private final List<List<Integer>> heard = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());

	private final List<MessagesMissed> missed = new ArrayList<>();

	/** How long each call of the last burst has taken, if it has waited at all. */
	private final List<Duration> waits = new ArrayList<>();

	@BeforeEach
	void start() {
		IntStream.range(0, 3).forEach(this::topic);
		this.world.startAll();
		this.world.run(Duration.ofSeconds(20));
		for (int node = 0; node < 3; node++) {
			List<Integer> own = this.heard.get(node);
			topic(node).subscribe((message) -> own.add(Integer.valueOf(message.payload().strip())));
			topic(node).onMissed(this.missed::add);
		}
	}

	private Topic<String> topic(int node) {
		return this.world.node(node).cluster().topic("prices", Codec.string());
	}

	private static List<Integer> numbers(int count) {
		return IntStream.range(0, count).boxed().toList();
	}

	private void burst(int from, int to) {
		Topic<String> topic = topic(0);
		this.waits.clear();
		for (int number = from; number < to; number++) {
			Duration before = this.world.now();
			topic.publish(number + PADDING);
			if (this.world.now().compareTo(before) > 0) {
				this.waits.add(this.world.now().minus(before));
			}
		}
	}

	private void hang(int node, boolean isHung) {
		this.world.node(node).gossipNode().services().start().setEventsHeld(isHung);
	}

	/**
	 * Lets a node's listeners take one queue of messages at a time, without blocking a
	 * thread.
	 */
	private void slowDown(int node, Duration perQueue) {
		AtomicBoolean isHeld = new AtomicBoolean();
		topic(node).subscribe((message) -> {
			if (isHeld.compareAndSet(false, true)) {
				hang(node, true);
				this.world.after(perQueue, () -> {
					isHeld.set(false);
					hang(node, false);
				});
			}
		});
	}

	private long count(int node, Counter counter) {
		return this.world.node(node).counters().get(counter);
	}

	private void assertThatOneCallHasWaitedForAtMostASecond() {
		assertThat(this.waits).allMatch((wait) -> wait.compareTo(SECOND) <= 0)
			.filteredOn((wait) -> wait.toMillis() > 100)
			.hasSizeLessThanOrEqualTo(1);
	}

	@Test
	void aBurstTravelsInFewFramesAndTheMetersCountItsMessages() {
		long packets = count(1, Counter.PACKETS_RECEIVED);
		burst(0, 10_000);
		this.world.run(SECOND);
		assertThat(this.heard.subList(1, 3)).containsOnly(numbers(10_000));
		assertThat(count(1, Counter.PACKETS_RECEIVED) - packets).isLessThan(300);
		assertThat(count(0, Counter.MESSAGES_SENT)).isEqualTo(20_000);
		assertThat(count(1, Counter.MESSAGES_RECEIVED)).isEqualTo(10_000);
		assertThat(this.waits).allMatch((wait) -> wait.toMillis() < 10);
	}

	@Test
	void aLoneMessageIsNotHeldBackForABatch() {
		burst(0, 1);
		this.world.run(SECOND);
		burst(1, 2);
		this.world.run(Duration.ofMillis(2));
		assertThat(this.heard.get(1)).containsExactly(0, 1);
	}

	@Test
	void aSlowListenerSlowsThePublisherDownAndLosesNothing() {
		slowDown(1, Duration.ofMillis(200));
		burst(0, 100_000);
		assertThat(this.heard.get(1).size()).isBetween(85_000, 95_000);
		this.world.run(Duration.ofSeconds(10));
		assertThat(this.heard.subList(1, 3)).containsOnly(numbers(100_000));
		assertThat(count(0, Counter.MESSAGES_SENT)).as("hardly anything is sent twice").isBetween(200_000L, 204_000L);
		assertThat(this.missed).isEmpty();
	}

	@Test
	void aSecondPublisherDoesNotMakeTheFirstLeaveASlowListenerBehind() {
		slowDown(1, Duration.ofMillis(400));
		burst(0, 15_000);
		IntStream.range(0, 1500).forEach((i) -> topic(2).publish(-1 + PADDING));
		burst(15_000, 60_000);
		this.world.run(Duration.ofSeconds(30));
		assertThat(this.missed).isEmpty();
		assertThat(this.heard.get(1)).hasSize(61_500).filteredOn((number) -> number >= 0).isEqualTo(numbers(60_000));
	}

	@Test
	void aSlowListenerThatIsBusyWithOnePublisherLosesNothingOfAnother() {
		slowDown(1, Duration.ofMillis(400));
		IntStream.range(0, 15_000).forEach((i) -> topic(2).publish(-1 + PADDING));
		burst(0, 45_000);
		this.world.run(Duration.ofSeconds(30));
		assertThat(this.missed).isEmpty();
		assertThat(this.heard.get(1)).hasSize(60_000).filteredOn((number) -> number >= 0).isEqualTo(numbers(45_000));
	}

	@Test
	void aSteadyPublisherThatKeepsASlowListenerBusyDoesNotStarveALoop() {
		slowDown(1, Duration.ofMillis(700));
		topic(2).publish(-1 + PADDING);
		this.world.run(Duration.ofMillis(10));
		for (int tick = 0; tick < 500; tick++) {
			this.world.after(Duration.ofMillis(10L * tick),
					() -> IntStream.range(0, 10).forEach((_) -> topic(2).publishAsync(-1 + PADDING)));
		}
		burst(0, 45_000);
		this.world.run(Duration.ofSeconds(60));
		assertThat(this.heard.get(1)).hasSize(50_001).filteredOn((number) -> number >= 0).isEqualTo(numbers(45_000));
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 2 })
	void aSlowListenerLosesNothingOfTwoPublishersThatTakeTurns(int first) {
		slowDown(1, Duration.ofMillis(400));
		for (int turn = 0; turn < 12; turn++) {
			Topic<String> topic = topic((turn % 2 == 0) ? first : 2 - first);
			IntStream.range(0, (turn % 2 == 0) ? 1000 : 12_000).forEach((i) -> topic.publish(i + PADDING));
		}
		this.world.run(Duration.ofSeconds(30));
		assertThat(this.missed).isEmpty();
		assertThat(this.heard.get(1)).hasSize(78_000);
	}

	@Test
	void aBurstOnOtherTopicsDoesNotLeaveASlowListenerBehind() {
		slowDown(1, Duration.ofMillis(700));
		burst(0, 20_000);
		for (int i = 0; i < 7; i++) {
			Topic<String> other = this.world.node(0).cluster().topic("other" + i, Codec.string());
			other.publish(" ".repeat(40_000));
			other.publish(" ".repeat(40_000));
			other.publish(" ".repeat(40_000));
		}
		burst(20_000, 70_000);
		this.world.run(Duration.ofSeconds(30));
		assertThat(this.heard.get(1)).isEqualTo(numbers(70_000));
	}

	@Test
	void asynchronousMessagesShareFramesAndEachStageCompletes() {
		long packets = count(1, Counter.PACKETS_RECEIVED);
		List<CompletableFuture<Void>> stages = IntStream.range(0, 5000)
			.mapToObj((number) -> topic(0).publishAsync(number + PADDING).toCompletableFuture())
			.toList();
		this.world.run(SECOND);
		assertThat(stages).allMatch((stage) -> stage.state() == Future.State.SUCCESS);
		assertThat(this.heard.get(1)).isEqualTo(numbers(5000));
		assertThat(count(1, Counter.PACKETS_RECEIVED) - packets).isLessThan(150);
	}

	/** Publishes in groups of 500, each after the stages of the last. */
	private Duration publishAsyncInGroups(int count) {
		Duration before = this.world.now();
		for (int first = 0; first < count; first += 500) {
			CompletableFuture<Void> all = CompletableFuture.allOf(IntStream.range(first, first + 500)
				.mapToObj((number) -> topic(0).publishAsync(number + PADDING).toCompletableFuture())
				.toArray(CompletableFuture<?>[]::new));
			while (!all.isDone()) {
				this.world.run(Duration.ofNanos(100_000));
			}
		}
		return this.world.now().minus(before);
	}

	@Test
	void anAsynchronousLoopThatWaitsForItsStagesDoesNotOutrunAFastListener() {
		slowDown(1, Duration.ofMillis(10));
		publishAsyncInGroups(100_000);
		this.world.run(Duration.ofSeconds(10));
		assertThat(this.missed).isEmpty();
		assertThat(this.heard.get(1)).hasSize(100_000);
	}

	@Test
	void anAsynchronousLoopOfMessagesThatShareNoBatchStaysWithinTheHistory() {
		for (int first = 0; first < 1600; first += 64) {
			CompletableFuture<Void> all = CompletableFuture.allOf(IntStream.range(first, first + 64)
				.mapToObj((number) -> topic(0).publishAsync(number + " ".repeat(50_000)).toCompletableFuture())
				.toArray(CompletableFuture<?>[]::new));
			while (!all.isDone()) {
				this.world.run(Duration.ofNanos(100_000));
			}
			assertThat(first + 64 - this.heard.get(1).size()).isLessThan((4 << 20) / 50_000);
		}
		this.world.run(SECOND);
		assertThat(this.heard.get(1)).isEqualTo(numbers(1600));
	}

	@Test
	void stagesThatWaitForAHungListenerLeaveRoomForFurtherCalls() {
		hang(1, true);
		List<CompletableFuture<Void>> stages = new ArrayList<>();
		for (int number = 0; number < 60_000; number++) {
			stages.add(topic(0).publishAsync(number + PADDING).toCompletableFuture());
			if (number % 200 == 0) {
				this.world.run(Duration.ofMillis(1));
			}
		}
		this.world.run(SECOND);
		assertThat(stages).allMatch((stage) -> stage.state() == Future.State.SUCCESS);
		assertThat(this.heard.get(2)).hasSize(60_000);
	}

	@Test
	void aHungListenerDelaysTheStagesOfAnAsynchronousLoopOnlyOnceAndBriefly() {
		hang(1, true);
		assertThat(publishAsyncInGroups(100_000)).isLessThan(Duration.ofMillis(200));
	}

	@Test
	void aListenerThatChangesItsArrayDoesNotChangeThatOfTheNext() {
		Topic<byte[]> theirs = this.world.node(1).cluster().topic("bytes", Codec.bytes());
		List<Byte> seen = new ArrayList<>();
		theirs.subscribe((message) -> seen.add(message.payload()[0]++));
		theirs.subscribe((message) -> seen.add(message.payload()[0]++));
		this.world.node(0).cluster().topic("bytes", Codec.bytes()).publish(new byte[] { 7 });
		this.world.run(SECOND);
		assertThat(seen).containsExactly((byte) 7, (byte) 7);
	}

	@Test
	void aHungListenerHoldsUpOneCallAndIsPacedAgainOnceItHasCaughtUp() {
		hang(1, true);
		burst(0, 50_000);
		assertThatOneCallHasWaitedForAtMostASecond();
		this.world.run(SECOND);
		assertThat(this.heard.get(2)).isEqualTo(numbers(50_000));
		hang(1, false);
		this.world.run(Duration.ofSeconds(10));
		this.heard.get(1).clear();
		slowDown(1, Duration.ofMillis(200));
		burst(0, 50_000);
		this.world.run(Duration.ofSeconds(10));
		assertThat(this.heard.get(1)).isEqualTo(numbers(50_000));
	}

	@Test
	void aStuckTopicDoesNotHoldUpAnother() {
		CompletableFuture<Void> released = new CompletableFuture<>();
		Topic<String> other = this.world.node(0).cluster().topic("other", Codec.string());
		this.world.node(1).cluster().topic("other", Codec.string()).subscribe((message) -> {
			if (!released.isDone()) {
				// The burst runs while this listener has not returned.
				this.world.run(SECOND);
				burst(0, 20_000);
				released.complete(null);
			}
		});
		IntStream.range(0, 2000).forEach((i) -> other.publishAsync(""));
		this.world.run(Duration.ofSeconds(5));
		assertThat(released).isDone();
		assertThat(this.waits).isNotEmpty().allMatch((wait) -> wait.toMillis() < 10);
		assertThat(this.heard.get(1)).isEqualTo(numbers(20_000));
	}

	@ParameterizedTest
	@ValueSource(strings = { "frozen", "killed", "leaving" })
	void aSubscriberThatGoesAwayHoldsUpAtMostOneCall(String fate) {
		Node subscriber = this.world.node(1);
		this.world.after(Duration.ofMillis(5), Map
			.<String, Runnable>of("frozen", subscriber::pause, "killed", subscriber::crash, "leaving",
					subscriber::leave)
			.get(fate));
		burst(0, 30_000);
		assertThatOneCallHasWaitedForAtMostASecond();
		this.world.run(SECOND);
		assertThat(this.heard.get(1).size()).isLessThan(30_000);
		assertThat(this.heard.get(2)).isEqualTo(numbers(30_000));
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 2, 300, 5000 })
	void inARaceWithALeaveExactlyTheCallsThatReturnArePublished(int before) {
		slowDown(1, Duration.ofMillis(200));
		burst(0, before);
		this.world.node(0).gossipNode().leaveAsync();
		AtomicInteger returned = new AtomicInteger(before);
		assertThatIllegalStateException().isThrownBy(() -> {
			while (returned.get() < 100_000) {
				topic(0).publish(returned.get() + PADDING);
				returned.incrementAndGet();
			}
		});
		this.world.run(Duration.ofSeconds(10));
		assertThat(this.heard.subList(1, 3)).containsOnly(numbers(returned.get()));
		assertThat(this.missed).isEmpty();
	}

	@Test
	void aCallThatWaitsForASubscriberReturnsAtALeaveAndIsPublished() {
		hang(1, true);
		this.world.after(Duration.ofMillis(500), this.world.node(0).gossipNode()::leaveAsync);
		AtomicInteger returned = new AtomicInteger();
		assertThatIllegalStateException().isThrownBy(() -> {
			while (returned.get() < 100_000) {
				topic(0).publish(returned.get() + PADDING);
				returned.incrementAndGet();
			}
		});
		this.world.run(Duration.ofSeconds(5));
		hang(1, false);
		this.world.run(SECOND);
		assertThat(this.heard.subList(1, 3)).containsOnly(numbers(returned.get()));
	}

	@Test
	void aHaltDiscardsTheCredit() {
		burst(0, 2);
		this.world.node(0).gossipNode().halt();
		assertThatIllegalStateException().isThrownBy(() -> burst(2, 3));
	}

	@Test
	void mixedCallsKeepTheirOrder() {
		Topic<String> topic = topic(0);
		Member receiver = this.world.node(1).cluster().localMember();
		Random random = new Random(1);
		for (int number = 0; number < 5000; number++) {
			switch (random.nextInt(20)) {
				case 0, 1, 2 -> topic.publishAsync(number + PADDING);
				case 3 -> topic.send(receiver, number + PADDING);
				default -> topic.publish(number + PADDING);
			}
		}
		this.world.run(SECOND);
		assertThat(this.heard.get(1)).isEqualTo(numbers(5000));
	}

	@Test
	void twoNodesWhoseListenersAnswerOnTheSameTopicLoseNothing() {
		for (int node = 0; node < 2; node++) {
			Topic<String> topic = topic(node);
			topic.subscribe((message) -> {
				int number = Integer.parseInt(message.payload().strip());
				if (number < 10_000) {
					topic.publish((number + 5000) + PADDING);
				}
			});
		}
		burst(0, 5000);
		this.world.run(Duration.ofSeconds(30));
		assertThat(this.heard.get(2)).hasSize(15_000).doesNotHaveDuplicates();
		assertThat(this.heard.get(0)).isEqualTo(numbers(10_000).subList(5000, 10_000));
		assertThat(this.missed).isEmpty();
	}

	@Test
	void aTopicOfTheLibraryIsNeitherBatchedNorPaced() {
		IntFunction<Topic<String>> reserved = (node) -> this.world.node(node)
			.gossipNode()
			.services()
			.reservedTopic("test", Codec.string(), (member) -> true);
		reserved.apply(2).subscribe((message) -> this.heard.get(2).add(0));
		this.world.node(1).pause();
		long packets = count(2, Counter.PACKETS_RECEIVED);
		Duration before = this.world.now();
		IntStream.range(0, 3000).forEach((i) -> reserved.apply(0).publish(PADDING));
		assertThat(this.world.now()).isEqualTo(before);
		this.world.run(SECOND);
		assertThat(count(2, Counter.PACKETS_RECEIVED) - packets).isGreaterThanOrEqualTo(3000);
	}

}
