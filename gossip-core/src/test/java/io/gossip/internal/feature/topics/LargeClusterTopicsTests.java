package io.gossip.internal.feature.topics;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.gossip.Codec;
import io.gossip.MessagesMissed;
import io.gossip.Topic;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.Cut;
import io.gossip.simulator.internal.network.LinkSettings;
import io.gossip.simulator.internal.world.Node;
import io.gossip.spi.NodeServices;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** What topics report in a cluster that is too large to tell each member of a leave. */
class LargeClusterTopicsTests {

	private final List<String> heard = new ArrayList<>();

	private final List<String> missed = new ArrayList<>();

	private SimulatedCluster world;

	private Node subscriber;

	private Node publisher;

	private void start(int members) {
		this.world = SimulatedCluster.builder().nodes(members).recordsEvents(false).build();
		this.world.nodes().forEach(Node::cluster);
		this.world.startConverged();
		this.subscriber = this.world.node(4);
		this.publisher = this.world.node(5);
		listen(this.subscriber);
		run(1);
	}

	private void listen(Node node) {
		for (String name : List.of("prices", "quiet")) {
			topic(node, name).subscribe((message) -> this.heard.add(message.payload()));
			topic(node, name).onMissed((report) -> {
				if (report.cause() != MessagesMissed.Cause.JOINED) {
					this.missed.add(name + " " + report.cause());
				}
			});
		}
	}

	private static Topic<String> topic(Node node, String name) {
		return node.cluster().topic(name, Codec.string());
	}

	private void run(int seconds) {
		this.world.run(Duration.ofSeconds(seconds));
	}

	private void leave() {
		this.publisher.leave();
		run(10);
	}

	@ParameterizedTest
	@Sweep(sample = "66", rest = { "65", "130" })
	void aGracefulStopIsNoLoss(int members) {
		start(members);
		topic(this.publisher, "prices").publish("last");
		this.world.node(6).leave();
		leave();
		assertThat(this.heard).containsExactly("last");
		assertThat(this.missed).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "1, 1000", "50, 10" })
	void lastMessagesThatAreTooLargeOrTooManyForGossipAreFetchedBeforeTheLeave(int count, int bytes) {
		start(70);
		this.world.nodes().subList(10, 70).forEach(this::listen);
		for (int i = 0; i < count; i++) {
			topic(this.publisher, "prices").publish("x".repeat(bytes));
		}
		leave();
		assertThat(this.missed).isEmpty();
		assertThat(this.heard).hasSize(61 * count);
	}

	@Test
	void aLateConfirmationOfACacheHidesNoLossOnAGossipedTopic() {
		start(70);
		this.world.link(this.subscriber, this.publisher, LinkSettings.ofLatency(Duration.ofMillis(150)));
		for (int i = 0; i < 100; i++) {
			topic(this.publisher, "prices").publish("x".repeat(30_000));
		}
		this.publisher.gossipNode()
			.services()
			.reservedTopic(NodeServices.CACHE_TOPIC_PREFIX + "users", Codec.string(),
					(member) -> member.id().equals(this.subscriber.id()))
			.publish("key");
		// The first summary is sent after half a second.
		this.world.run(Duration.ofMillis(510));
		leave();
		assertThat(this.heard.size()).isLessThan(100);
		assertThat(this.missed).containsExactly("prices GONE");
	}

	@Test
	void aMemberThatJoinedAfterTheLastMessageHasMissedNothing() {
		start(70);
		topic(this.publisher, "prices").publish("early");
		run(90);
		Node newcomer = this.world.addNode();
		listen(newcomer);
		newcomer.start();
		run(1);
		leave();
		assertThat(this.heard).containsExactly("early");
		assertThat(this.missed).isEmpty();
	}

	@Test
	void aMessageThatLeavesWithItsPublisherIsReportedOnItsTopicAlone() {
		start(70);
		topic(this.publisher, "prices").publish("first");
		this.world.partitionPairs((from, to) -> from == this.publisher && to == this.subscriber);
		topic(this.publisher, "prices").publish("too large to be gossiped".repeat(100));
		leave();
		assertThat(this.heard).containsExactly("first");
		assertThat(this.missed).containsExactly("prices GONE");
	}

	@Test
	void aMemberThatMissesTheNoticeReportsAllTopics() {
		start(70);
		Cut cut = this.world.isolate(this.subscriber);
		this.world.after(Duration.ofMillis(1500), cut::heal);
		leave();
		run(10);
		assertThat(this.missed).contains("prices GONE", "quiet GONE");
	}

	@ParameterizedTest
	@CsvSource({ "27, 0", "28, 2" })
	void theReportsStayIfTheNoticeWouldBeTooLarge(int topics, int reports) {
		start(70);
		for (int i = 0; i < topics; i++) {
			topic(this.publisher, "topic-" + i).publish("message");
		}
		run(30);
		leave();
		assertThat(this.missed).hasSize(reports);
	}

	@Test
	void aCrashIsReportedOnAllTopicsEvenAfterTheNoticeOfAnEarlierProcess() {
		start(70);
		leave();
		this.publisher.start();
		run(2);
		this.publisher.restart();
		run(5);
		assertThat(this.missed).containsExactly("prices GONE", "quiet GONE");
	}

	@Test
	void aMessageAfterAnUnrelatedChangeDoesNotSearchTheClusterForItsAudience() {
		start(70);
		List<String> tested = new ArrayList<>();
		Topic<String> topic = this.publisher.gossipNode()
			.services()
			.reservedTopic("pair", Codec.string(),
					(member) -> tested.add(member.name()) && member.id().equals(this.subscriber.id()));
		topic.publish("first");
		tested.clear();
		this.world.node(6).cluster().putMetadata("version", "2");
		run(1);
		topic.publish("second");
		assertThat(tested).containsOnly("node-4", "node-6");
	}

	@Test
	void aPublisherThatWasAloneReachesTheReturningClusterWithoutConnectingToEveryMember() {
		start(200);
		Cut cut = this.world.isolate(this.publisher);
		assertThat(this.world.runUntil((all) -> this.publisher.view().size() == 1, Duration.ofMinutes(1))).isTrue();
		topic(this.publisher, "other").publish("alone");
		cut.heal();
		assertThat(this.world.runUntil(SimulatedCluster::isConverged, Duration.ofMinutes(1))).isTrue();
		run(2);
		assertThat(this.publisher.connections()).hasSizeLessThan(150);
	}

}
