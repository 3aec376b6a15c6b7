package io.gossip.internal.feature.topics;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeoutException;
import java.util.stream.IntStream;

import io.gossip.Codec;
import io.gossip.Member;
import io.gossip.MessagesMissed;
import io.gossip.Topic;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.counters.Counter;
import io.gossip.internal.counters.Counters;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.Cut;
import io.gossip.simulator.internal.network.LinkSettings;
import io.gossip.spi.NodeStart;
import io.gossip.testing.PinnedSeeds;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * What the subscribers of a topic receive when the network or a listener is in trouble.
 */
class TopicDeliveryTests {

	private final List<String> heard = new ArrayList<>();

	private final List<MessagesMissed> missed = new ArrayList<>();

	private SimulatedCluster world;

	/** Starts a cluster, in which the test listens on the first node. */
	private void start(int nodes, double loss) {
		start(nodes, loss, GossipConfig.defaults());
	}

	private void start(int nodes, double loss, GossipConfig config) {
		this.world = SimulatedCluster.builder()
			.config(config)
			.nodes(nodes)
			.withinZone(LinkSettings.ofLatency(Duration.ofMillis(1)).withLoss(loss))
			.recordsEvents(false)
			.build();
		for (int i = 0; i < nodes; i++) {
			topic(i);
		}
		this.world.startAll();
		run(20);
		topic(0).subscribe((message) -> this.heard.add(message.payload().strip()));
		topic(0).onMissed(this.missed::add);
	}

	private Topic<String> topic(int node) {
		return this.world.node(node).cluster().topic("prices", Codec.string());
	}

	/** Waits for the node, but not for its subscribers. */
	private void publishUnpaced(int node, String payload) {
		assertThatNoException().isThrownBy(() -> this.world.node(node)
			.gossipNode()
			.services()
			.await(topic(node).publishAsync(payload).toCompletableFuture(), Duration.ofSeconds(1)));
	}

	private Member member(int node) {
		return this.world.node(node).cluster().localMember();
	}

	private void run(double seconds) {
		this.world.run(Duration.ofMillis(Math.round(1000 * seconds)));
	}

	private static List<String> numbers(int count) {
		return IntStream.range(0, count).mapToObj(Integer::toString).toList();
	}

	private void block(double seconds) {
		assertThatExceptionOfType(TimeoutException.class).isThrownBy(() -> this.world.node(0)
			.gossipNode()
			.services()
			.await(new CompletableFuture<>(), Duration.ofMillis(Math.round(1000 * seconds))));
	}

	/** Returns a node that has no connection to the first one any more. */
	private int idlePublisher() {
		start(30, 0);
		run(60);
		return IntStream.range(1, 30)
			.filter((node) -> !this.world.world().connections().isOpen(this.world.node(node), member(0).address()))
			.findFirst()
			.orElseThrow();
	}

	@Test
	void aListenerThatChangesItsArrayDoesNotAffectAnother() {
		start(2, 0);
		this.world.node(0)
			.cluster()
			.topic("prices", Codec.bytes())
			.subscribe((message) -> Arrays.fill(message.payload(), (byte) 'x'));
		topic(0).subscribe((message) -> this.heard.add(message.payload()));
		topic(1).publish("price");
		run(1);
		assertThat(this.heard).containsExactly("price", "price");
	}

	@Test
	void aFirstMessageNeedsNoConnectionAndArrivesOnce() {
		int publisher = idlePublisher();
		topic(publisher).publish("first");
		// The link takes 4 ms at most.
		run(0.005);
		assertThat(this.heard).containsExactly("first");
		assertThat(this.world.world().connections().isOpen(this.world.node(publisher), member(0).address())).isFalse();
		run(5);
		assertThat(this.heard).containsExactly("first");
		assertThat(this.missed).isEmpty();
	}

	@Test
	void aFirstMessageWhoseDatagramIsLostIsFetchedAfterAnEarlySummary() {
		int publisher = idlePublisher();
		Cut cut = this.world.isolate(this.world.node(0));
		topic(publisher).publish("first");
		run(0.01);
		cut.heal();
		assertThat(this.heard).isEmpty();
		run(0.03);
		assertThat(this.heard).containsExactly("first");
		assertThat(this.missed).isEmpty();
	}

	@Test
	void theMessagesThatFollowALostDatagramWaitForIt() {
		int publisher = idlePublisher();
		Cut cut = this.world.isolate(this.world.node(0));
		topic(publisher).publish("0");
		run(0.005);
		cut.heal();
		topic(publisher).publish("1");
		topic(publisher).publish("2");
		run(0.03);
		assertThat(this.heard).isEqualTo(numbers(3));
	}

	/** TCP itself would repeat the message after an outage of less than 13 seconds. */
	@ParameterizedTest
	@Sweep(sample = "3, 14", rest = "80, 1.2")
	void aFirstAndOnlyMessageThatIsLostIsFetched(int nodes, double outageSeconds) {
		start(nodes, 0, GossipConfig.builder().set(Settings.TOLERATED_PAUSE, Duration.ofSeconds(30)).build());
		Cut cut = this.world.isolate(this.world.node(0));
		topic(1).publish("first");
		run(outageSeconds);
		assertThat(this.heard).isEmpty();
		cut.heal();
		run(5);
		assertThat(this.heard).containsExactly("first");
		assertThat(this.missed).isEmpty();
	}

	@ParameterizedTest
	@Sweep(sample = "10, 400", rest = "10, 16384")
	void tenMembersThatPublishFifteenMessagesPerSecondLoseNone(int nodes, int bytes) {
		start(nodes, 0.01);
		for (int i = 0; i < 60; i++) {
			for (int node = 0; node < 10; node++) {
				topic(node).publish(node + ":" + i + " ".repeat(bytes));
			}
			run(1 / 15.0);
		}
		run(10);
		assertThat(this.missed).isEmpty();
		for (int node = 1; node < 10; node++) {
			String prefix = node + ":";
			assertThat(this.heard).filteredOn((each) -> each.startsWith(prefix))
				.isEqualTo(numbers(60).stream().map(prefix::concat).toList());
		}
	}

	@Tag("scale")
	@ParameterizedTest
	@CsvSource({ "80, 400", "80, 16384" })
	void tenPublishersAmongEightyMembersLoseNone(int nodes, int bytes) {
		tenMembersThatPublishFifteenMessagesPerSecondLoseNone(nodes, bytes);
	}

	@Test
	void aPublisherThatRestartsRightAfterLeavingIsNotReportedAsGone() {
		start(3, 0);
		topic(1).publish("before");
		this.world.node(1).gossipNode().leaveAsync();
		run(0.1);
		this.world.node(1).crash();
		this.world.node(1).start();
		run(0.1);
		topic(1).publish("after");
		run(5);
		assertThat(this.heard).containsExactly("before", "after");
		assertThat(this.missed).isEmpty();
	}

	@Test
	void aMemberThatJoinsWhileAnotherIsAboutToLeaveMissesNothing() {
		start(3, 0);
		// The leave waits for the confirmation of the paused member.
		this.world.node(2).pause(Duration.ofMillis(800));
		this.world.node(1).gossipNode().leaveAsync();
		run(0.1);
		this.world.addNode();
		topic(3).onMissed(this.missed::add);
		this.world.node(3).start();
		run(5);
		assertThat(this.missed).extracting(MessagesMissed::cause).containsExactly(MessagesMissed.Cause.JOINED);
	}

	@Test
	void aMemberThatJoinsInTheMomentInWhichAnotherLeavesMissesNothing() {
		for (int millis = 0; millis < 20; millis++) {
			start(6, 0);
			this.world.addNode();
			topic(6).onMissed(this.missed::add);
			this.world.node(6).start();
			run(millis / 1000.0);
			this.world.node(5).leave();
			run(5);
		}
		assertThat(this.missed).extracting(MessagesMissed::cause).containsOnly(MessagesMissed.Cause.JOINED);
	}

	@Test
	void whatAnIsolatedMemberPublishedBeforeItsRestartIsReportedAsMissed() {
		start(3, 0);
		Cut cut = this.world.isolate(this.world.node(1));
		run(30);
		this.missed.clear();
		topic(1).publish("unheard");
		this.world.node(1).crash();
		run(5);
		cut.heal();
		this.world.node(1).start();
		run(10);
		assertThat(this.missed).extracting(MessagesMissed::cause).containsExactly(MessagesMissed.Cause.PARTITION);
	}

	/** After two seconds, the successor itself still learns of the old member. */
	@ParameterizedTest
	@ValueSource(ints = { 2, 40 })
	void aSilentMemberIsNoLongerReportedOnceItsSuccessorHasItsAddress(int silentSeconds) {
		start(3, 0, GossipConfig.builder().set(Settings.TOLERATED_PAUSE, Duration.ofSeconds(10)).build());
		this.world.node(1).vanish();
		run(silentSeconds);
		this.missed.clear();
		this.world.addNode();
		topic(3).onMissed(this.missed::add);
		this.world.node(3).restartAt(this.world.node(1));
		run(30);
		assertThat(this.missed).extracting(MessagesMissed::cause).contains(MessagesMissed.Cause.PARTITION);
		this.missed.clear();
		run(600);
		assertThat(this.missed).isEmpty();
	}

	@Test
	void whatAnIsolatedMemberPublishedIsReportedAsMissedAlthoughNobodyReturns() {
		start(3, 0);
		this.world.isolate(this.world.node(1));
		run(100);
		this.missed.clear();
		topic(1).publish("unheard");
		this.world.node(1).crash();
		run(100);
		assertThat(this.missed).extracting(MessagesMissed::cause).containsExactly(MessagesMissed.Cause.PARTITION);
	}

	@Test
	void theMessagesOfALongPartitionArriveInOrderWhenItHeals() {
		start(3, 0);
		Cut cut = this.world.isolate(this.world.node(0));
		for (String number : numbers(100)) {
			topic(1).publish(number);
			run(1);
		}
		cut.heal();
		run(30);
		assertThat(this.heard).isEqualTo(numbers(100));
		assertThat(this.missed).extracting(MessagesMissed::cause)
			.containsOnly(MessagesMissed.Cause.GONE, MessagesMissed.Cause.PARTITION);
	}

	@Test
	void messagesThatHaveLeftTheHistoryAreReportedOnceAndTheRestArrives() {
		start(3, 0);
		Cut cut = this.world.isolate(this.world.node(0));
		run(60);
		this.missed.clear();
		numbers(1000).forEach((number) -> topic(1).publish(number + " ".repeat(16 * 1024)));
		cut.heal();
		run(30);
		assertThat(this.missed).filteredOn((each) -> each.cause() != MessagesMissed.Cause.PARTITION)
			.containsExactly(new MessagesMissed("prices", MessagesMissed.Cause.LOST, member(1)));
		assertThat(this.heard).hasSizeBetween(756, 768)
			.isEqualTo(numbers(1000).subList(1000 - this.heard.size(), 1000));
		assertThat(lost()).isEqualTo(1000 - this.heard.size());
	}

	@ParameterizedTest
	@Sweep(sample = "30000, true", rest = "40000, false")
	void whatASlowListenerLosesIsCountedAndCausesAWarning(int count, boolean publisherLeaves) {
		start(3, 0);
		topic(0).subscribe((message) -> {
			if (this.heard.size() == 1) {
				block(40);
			}
		});
		numbers(count).forEach((number) -> publishUnpaced(1, number + " ".repeat(1000)));
		if (publisherLeaves) {
			this.world.node(1).leave();
		}
		run(60);
		assertThat(lost()).isPositive().isEqualTo(count - this.heard.size());
		assertThat(this.world.node(0).gossipNode().diagnostics().status().warnings()).singleElement()
			.asString()
			.startsWith("Messages of topic 'prices' from node-1 are lost");
	}

	@Test
	void aLossThatMerelyCannotBeRuledOutIsNotCounted() {
		start(3, 0);
		topic(1).publish("tea");
		run(1);
		this.world.node(1).crash();
		run(10);
		this.world.node(1).restart();
		run(60);
		assertThat(this.missed).extracting(MessagesMissed::cause).contains(MessagesMissed.Cause.GONE);
		assertThat(lost()).isZero();
	}

	@Test
	void theFirstMessagesOfAnUnreachablePublisherCountAsLostWhereSomebodyListens() {
		start(6, 0);
		this.world.partitionPairs(
				(from, to) -> (from.index() == 1 && to.index() < 3) || (to.index() == 1 && from.index() < 3));
		numbers(50).forEach(topic(1)::publish);
		run(60);
		assertThat(lost()).isEqualTo(50);
		assertThat(this.world.node(2).gossipNode().diagnostics().status().drops()).doesNotContainKey("message-lost");
	}

	private long lost() {
		return this.world.node(0).gossipNode().diagnostics().status().drops().getOrDefault("message-lost", 0L);
	}

	@Test
	void aJoinerGetsNothingThatWasPublishedBeforeItJoined() {
		start(3, 0);
		this.world.node(0).crash();
		topic(1).publish("before");
		run(10);
		this.world.node(0).start();
		run(5);
		topic(1).publish("after");
		run(1);
		assertThat(this.heard).containsExactly("after");
		assertThat(this.missed).extracting(MessagesMissed::cause).containsExactly(MessagesMissed.Cause.JOINED);
	}

	@Test
	void aLeaveIsNoLossButACrashMayBe() {
		start(3, 0);
		topic(1).publish("last");
		this.world.node(1).leave();
		this.world.node(2).crash();
		run(60);
		assertThat(this.heard).containsExactly("last");
		assertThat(this.missed).containsExactly(new MessagesMissed("prices", MessagesMissed.Cause.GONE, member(2)));
	}

	@Test
	void aSlowListenerGetsAllPublishedMessages() {
		start(2, 0);
		topic(0).subscribe((message) -> block(0.005));
		numbers(5000).forEach(topic(1)::publishAsync);
		run(60);
		assertThat(this.heard).isEqualTo(numbers(5000));
		assertThat(this.missed).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "3000, 0", "320, 60000" })
	void aSlowListenerGetsWhatHasArrivedWhenThePublisherLeaves(int count, int bytes) {
		start(3, 0);
		this.world.node(0).cluster().topic("other", Codec.string()).onMissed(this.missed::add);
		topic(0).subscribe((message) -> block((this.heard.size() == 1) ? 20 : 0.005));
		numbers(count).forEach((number) -> topic(1).publish(number + " ".repeat(bytes)));
		this.world.node(1).leave();
		run(60);
		assertThat(this.heard).hasSize(count).isEqualTo(numbers(count));
		assertThat(this.missed).isEmpty();
		assertThat(lost()).isZero();
	}

	@Test
	void theReserveForLeavingPublishersIsBounded() {
		start(4, 0);
		NodeStart subscriber = this.world.node(0).gossipNode().services().start();
		subscriber.setEventsHeld(true);
		for (int node = 1; node <= 3; node++) {
			for (String number : numbers(320)) {
				publishUnpaced(node, number + " ".repeat(60_000));
			}
			run(1);
			this.world.node(node).leave();
		}
		run(40);
		subscriber.setEventsHeld(false);
		run(20);
		assertThat(this.heard).as("the 40 MB of the budget").hasSizeBetween(500, 700);
		assertThat(this.missed).isNotEmpty();
	}

	@Test
	void aBurstThatExceedsTheQueueOfTheListenersNeedsNeitherATimerNorARepetition() {
		start(2, 0);
		topic(0).subscribe((message) -> block(message.payload().startsWith("0") ? 0.1 : 0));
		numbers(6000).forEach((number) -> topic(1).publishAsync(number + " ".repeat(50)));
		run(0.3);
		assertThat(this.heard).isEqualTo(numbers(6000));
		assertThat(Counters.of(this.world.node(1).gossipNode().diagnostics()).get(Counter.MESSAGES_SENT))
			.isEqualTo(6000);
	}

	@Test
	@PinnedSeeds("A known limit: the slowest packets take 6 s, so with some seeds the subscriber gives up")
	void aPublisherThatBarelyAnswersInTimeIsNotAskedForEverythingSeveralTimes() {
		aPublisherThatAnswersSlowlyIsNotAskedForEverythingSeveralTimes(1500);
	}

	@ParameterizedTest
	@ValueSource(ints = { 300, 700, 1000 })
	void aPublisherThatAnswersSlowlyIsNotAskedForEverythingSeveralTimes(int latencyMillis) {
		start(2, 0, GossipConfig.builder().set(Settings.TOLERATED_PAUSE, Duration.ofMinutes(1)).build());
		Cut cut = this.world.isolate(this.world.node(0));
		numbers(1000).forEach((number) -> topic(1).publishAsync(number + " ".repeat(3000)));
		run(20);
		Counters counters = Counters.of(this.world.node(1).gossipNode().diagnostics());
		long sentBefore = counters.get(Counter.MESSAGES_SENT);
		this.world.linkFrom(this.world.node(1), LinkSettings.ofLatency(Duration.ofMillis(latencyMillis)));
		cut.heal();
		run(200);
		assertThat(this.heard).isEqualTo(numbers(1000));
		assertThat(counters.get(Counter.MESSAGES_SENT) - sentBefore).isBetween(1000L, 1400L);
	}

	@Test
	void everyDirectMessageThatIsReportedAsSentReachesASlowListener() {
		start(2, 0);
		topic(0).subscribe((message) -> block(0.02));
		List<CompletableFuture<Void>> results = numbers(3000).stream()
			.map((number) -> topic(1).sendAsync(member(0), number).toCompletableFuture())
			.toList();
		run(120);
		List<String> sent = numbers(3000).stream()
			.filter((number) -> !results.get(Integer.parseInt(number)).isCompletedExceptionally())
			.toList();
		assertThat(results).allMatch(CompletableFuture::isDone);
		assertThat(sent).hasSizeBetween(1000, 2999);
		assertThat(this.heard).startsWith(sent.toArray(String[]::new));
		assertThatException().isThrownBy(results.get(2999)::join).withMessageContaining("within 10 s");
		assertThat(this.world.node(1).gossipNode().diagnostics().status().suspicions()).isZero();
	}

}
