package io.gossip.internal.feature.topics;

import java.time.Duration;
import java.util.stream.IntStream;

import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static java.time.Duration.ZERO;
import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

/** A burst reaches listeners that work, whichever threads publish it. */
class BurstTests {

	@ParameterizedTest
	@Sweep(sample = "2, 3000", rest = "24, 600")
	void loopsThatBeginOneAfterTheOtherOnTheirOwnTopicsLoseNothing(int topics, int count) {
		Traffic traffic = new Traffic(2, 1);
		for (int topic = 0; topic < topics; topic++) {
			traffic.listen(1, topic, ofMillis(10));
			traffic.loop(ofSeconds(4).multipliedBy(topic).dividedBy(topics), traffic.flow(0, topic, 20_000), count);
		}
		traffic.finish();
		traffic.assertThatNothingIsLost();
	}

	@Test
	@Tag("slow")
	void loopsOfSmallMessagesOnTwelveTopicsLoseNothingToSlowListeners() {
		Traffic traffic = new Traffic(2, 1);
		for (int topic = 0; topic < 12; topic++) {
			traffic.listen(1, topic, ofMillis(2));
			traffic.loop(ZERO, traffic.flow(0, topic, 200), 12_000);
		}
		traffic.finish();
		traffic.assertThatNothingIsLost();
	}

	@Test
	void aLoopLosesNothingWhileStuckTopicsSpendTheBudget() {
		Traffic traffic = new Traffic(2, 1);
		traffic.listen(1, 0, ofMillis(2));
		traffic.loop(ZERO, traffic.flow(0, 0, 1000), 12_000);
		for (int topic = 1; topic <= 12; topic++) {
			traffic.stick(1, topic);
			traffic.requests(ofSeconds(2), traffic.flow(0, topic, 50_000), 200, ofMillis(20));
		}
		traffic.finish();
		traffic.assertThatNothingIsLost(1, 0);
	}

	@ParameterizedTest
	@CsvSource({ "2, 8000", "5, 5000", "12, 3000" })
	@Tag("slow")
	void instancesThatEachLoopOnPublishToAllLoseNothing(int instances, int count) {
		Traffic traffic = new Traffic(instances, 1);
		for (int node = 0; node < instances; node++) {
			traffic.listen(node, 0, ofMillis(2));
			traffic.loop(ZERO, traffic.flowToAll(node, 0, 1000), count);
		}
		traffic.finish();
		traffic.assertThatNothingIsLost();
	}

	@ParameterizedTest
	@Sweep(sample = "10000, 3, 1000, 2", rest = { "5000, 1, 10000, 10", "100, 300, 1000, 2" })
	void threadsThatBeginTogetherLoseNothingOnAnyInstance(int threads, int countEach, int bytes, int listenerMillis) {
		Traffic traffic = new Traffic(2, 1);
		traffic.listen(0, 0, ofMillis(listenerMillis));
		traffic.listen(1, 0, ofMillis(listenerMillis));
		IntStream.range(0, threads)
			.forEach((i) -> traffic.loop(Duration.ofNanos(20_000L * i), traffic.flowToAll(0, 0, bytes), countEach));
		traffic.finish();
		traffic.assertThatNothingIsLost();
	}

	@Test
	void aStuckListenerHoldsUpABurstOfShortThreadsForOneSecondInAll() {
		Traffic traffic = new Traffic(3, 1);
		traffic.stick(1, 0);
		traffic.listen(2, 0, ZERO);
		Traffic.Flow flow = traffic.flow(0, 0, 10_000);
		traffic.requests(ZERO, flow, 5000, ZERO);
		traffic.finish();
		assertThat(flow.longestCall).isBetween(ofMillis(900), ofMillis(1500));
		assertThat(traffic.heard(2, 0)).isEqualTo(5000);
	}

	@ParameterizedTest
	@Sweep(sample = "10000", rest = "400")
	void requestsThatPileUpDuringAStallOfOneSecondWaitForNoStuckListener(int bytes) {
		Traffic traffic = new Traffic(2, 1);
		traffic.stick(1, 0);
		Traffic.Flow flow = traffic.flow(0, 0, bytes);
		int perSecond = (3 << 20) / bytes;
		Duration gap = ofSeconds(1).dividedBy(perSecond);
		traffic.requests(ZERO, flow, perSecond, gap);
		traffic.requests(ofSeconds(2), flow, perSecond, ZERO);
		traffic.requests(ofSeconds(2), flow, perSecond, gap);
		traffic.finish();
		assertThat(flow.longestCall).isZero();
	}

	@Test
	void requestsThatOutrunAListenerWaitNoLongerSoonAfterABurstOnTheirTopic() {
		Traffic traffic = new Traffic(2, 1);
		traffic.listen(1, 0, ofMillis(10));
		Duration gap = ofSeconds(1).dividedBy(300);
		Traffic.Flow during = traffic.flow(0, 0, 10_000);
		Traffic.Flow later = traffic.flow(0, 0, 10_000);
		traffic.requests(ZERO, during, 2000, ZERO);
		traffic.requests(ZERO, during, 600, gap);
		traffic.requests(ofSeconds(2), later, 3000, gap);
		traffic.finish();
		assertThat(during.longestCall).isPositive();
		assertThat(later.longestCall).isZero();
	}

	@Test
	void aListenerThatCrawlsHoldsUpACrowdOfRequestsOnlyBriefly() {
		Traffic traffic = new Traffic(2, 1);
		traffic.listen(1, 0, ofMillis(400));
		Traffic.Flow flow = traffic.flow(0, 0, 10_000);
		traffic.requests(ZERO, flow, 600, ZERO);
		traffic.finish();
		assertThat(flow.longestCall).isBetween(ofMillis(900), ofSeconds(2));
	}

	@Test
	void sendGoesOnBehindTheBacklogOfALoop() {
		Traffic traffic = new Traffic(2, 1);
		traffic.listen(1, 0, ofMillis(2));
		traffic.loop(ZERO, traffic.flow(0, 0, 200), 9000);
		traffic.send(ofMillis(100), 0, 1, 0, 8, 1500);
		traffic.finish();
		assertThat(traffic.heard(1, 0)).isEqualTo(10_500);
	}

	@Test
	void sendBlocksInsteadOfFailingBesideTheLoopOfAnotherMember() {
		Traffic traffic = new Traffic(3, 1);
		traffic.listen(1, 0, ofMillis(2));
		traffic.loop(ZERO, traffic.flow(2, 0, 100), 40_000);
		traffic.send(ofMillis(100), 0, 1, 0, 30_000, 3000);
		traffic.finish();
		assertThat(traffic.heard(1, 0)).isEqualTo(43_000);
	}

	@Test
	void parallelLoopsWaitForAListenerThatASingleLoopWaitsFor() {
		Traffic traffic = new Traffic(2, 1);
		traffic.listen(1, 0, ofMillis(20));
		for (int i = 0; i < 8; i++) {
			traffic.loop(ZERO, traffic.flow(0, 0, 1000), 3000);
		}
		traffic.finish();
		traffic.assertThatNothingIsLost();
	}

	@Test
	void aCallThatWaitsForItsTurnFailsAtALeaveAndIsNotPublished() {
		Traffic traffic = new Traffic(2, 1);
		traffic.listen(1, 0, ofMillis(10));
		Traffic.Flow flow = traffic.flow(0, 0, 10_000).untilTheLeave();
		traffic.requests(ZERO, flow, 2000, ZERO);
		traffic.world.after(ofSeconds(2), traffic.world.node(0).gossipNode()::leaveAsync);
		traffic.finish();
		assertThat(flow.returned).isBetween(400, 1000).isEqualTo(traffic.heard(1, 0));
	}

	@Test
	void aListenerGetsWhatHasArrivedFromAPublisherBeforeItHearsOfItsCrash() {
		Traffic traffic = new Traffic(2, 1);
		traffic.listen(1, 0, ofMillis(50));
		traffic.requests(ZERO, traffic.flow(0, 0, 10_000), 900, ofMillis(4));
		traffic.world.after(ofSeconds(4), traffic.world.node(0)::crash);
		traffic.finish();
		assertThat(traffic.heardBeforeTheLastReport(1, 0)).isEqualTo(900);
	}

}
