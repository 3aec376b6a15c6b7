package io.gossip.internal.runtime;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.gossip.Codec;
import io.gossip.MessagesMissed;
import io.gossip.NodePhase;
import io.gossip.Topic;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.simulator.internal.network.Cut;
import io.gossip.simulator.internal.world.Node;
import io.gossip.testing.CapturedLog;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.gossip.internal.runtime.SimulatedHosts.named;
import static io.gossip.internal.runtime.SimulatedHosts.through;
import static io.gossip.testing.TestNodes.warningsOf;
import static org.assertj.core.api.Assertions.assertThat;

/** Members that are alive, although TCP between them does not work. */
class HalfConnectionTests {

	private static final String LARGE = "x".repeat(5000);

	private final SimulatedHosts hosts = new SimulatedHosts();

	private final List<Node> machines = Stream.generate(this.hosts::host).limit(4).toList();

	private final List<GossipNode> nodes = new ArrayList<>();

	private final List<String> received = new ArrayList<>();

	private final List<MessagesMissed> missed = new ArrayList<>();

	@AutoClose
	private final CapturedLog log = new CapturedLog();

	private UnaryOperator<GossipConfig.Builder> settings = UnaryOperator.identity();

	private GossipNode start(int index) {
		GossipNode node = this.hosts.started(this.machines.get(index),
				this.settings.apply(named("n" + index))
					.set(Settings.SERVICE, (index < 3) ? "orders" : "billing")
					.set(Settings.TOLERATED_PAUSE, Duration.ofMinutes(1)),
				(index == 0) ? null : through(this.machines.get(0)));
		this.nodes.add(node);
		return node;
	}

	/** Starts all nodes, and subscribes on the last one. */
	private void startAll() {
		IntStream.range(0, 4).forEach(this::start);
		run(30);
		topicOf(3).subscribe((message) -> this.received.add(message.payload()));
		topicOf(3).onMissed(this.missed::add);
		run(1);
		this.missed.clear();
	}

	private Topic<String> topicOf(int index) {
		return this.nodes.get(index).cluster().topic("prices", Codec.string());
	}

	private void run(int seconds) {
		this.hosts.run(Duration.ofSeconds(seconds));
	}

	@Test
	void aNodeWithoutASnapshotWarnsAndOwnsNoKeysUntilItArrives() {
		IntStream.range(0, 3).forEach(this::start);
		run(5);
		IntStream.range(0, 10).forEach((i) -> this.nodes.get(0).cluster().values().put("flag" + i, "x".repeat(200)));
		run(30);
		this.machines.get(3).largestFrameBytes(1400);
		GossipNode node = start(3);
		node.cluster().ownership().watch("job");

		run(21);
		assertThat(node.phase()).as("readiness follows the join timeout").isEqualTo(NodePhase.JOINED);
		assertThat(node.cluster().view().size()).isEqualTo(4);
		for (int second = 0; second < 60; second++) {
			assertThat(warningsOf(node)).anyMatch((warning) -> warning.contains("has not received the members"));
			assertThat(node.cluster().ownership().owns("job")).isFalse();
			run(1);
		}

		this.machines.get(3).largestFrameBytes(Integer.MAX_VALUE);
		run(60);
		assertThat(node.cluster().values().get("flag9")).isPresent();
		assertThat(node.cluster().ownership().owns("job")).isTrue();
		assertThat(this.nodes).allSatisfy((each) -> assertThat(warningsOf(each)).isEmpty());
	}

	@Test
	void aFirstMemberThatMeetsAnOlderClusterWithoutGettingItsSnapshotGivesUpItsKeys() {
		start(0).cluster().values().put("flag", "x".repeat(200));
		run(30);
		this.machines.get(3).largestFrameBytes(250);
		List<String> seeds = new ArrayList<>();
		GossipNode node = this.hosts.started(this.machines.get(3), named("late").set(Settings.SERVICE, "billing"),
				() -> seeds);
		node.cluster().ownership().watch("job");
		run(15);
		assertThat(node.cluster().ownership().owns("job")).isTrue();

		seeds.add(this.machines.get(0).address().toString());
		run(30);

		assertThat(warningsOf(node)).anyMatch((warning) -> warning.contains("has not received the members"));
		assertThat(node.cluster().ownership().owns("job")).isFalse();
	}

	@Test
	void aNewcomerThatCannotBeReachedDoesNotCostALoneInstanceItsKeys() {
		GossipNode first = this.hosts.started(this.machines.get(0), named("first").set(Settings.SERVICE, "orders"),
				through(this.machines.get(1)));
		first.cluster().ownership().watch("job");
		run(40);

		this.machines.get(3).refuseConnections(true);
		start(3);
		run(60);

		assertThat(first.cluster().view().size()).isEqualTo(2);
		assertThat(first.cluster().ownership().owns("job")).isTrue();
	}

	@Test
	void twoMembersThatCannotReachEachOtherSaySoOnce() {
		startAll();
		Cut cut = this.hosts.separate(this.machines.get(1), this.machines.get(3));

		topicOf(1).publish("lost");
		run(30);

		assertThat(warningsOf(this.nodes.get(1))).singleElement()
			.asString()
			.contains("TCP from this node to n3 fails", "firewall", "routes", "MTU", "evictions");
		assertThat(warningsOf(this.nodes.get(3))).singleElement().asString().contains("to n1 fails");
		assertThat(this.missed).isNotEmpty();
		run(120);
		assertThat(this.log.text().lines()).hasSize(2);

		cut.heal();
		run(15);
		assertThat(this.nodes).allSatisfy((node) -> assertThat(warningsOf(node)).isEmpty());
	}

	/** In the longer cut, the first notices to the member are lost. */
	@ParameterizedTest
	@ValueSource(ints = { 15, 30 })
	void aMemberWhosePortIsClosedWhileItRunsLearnsOfItFromTheOthers(int cutSeconds) {
		startAll();
		closeLastPort(cutSeconds);

		assertThat(warningsOf(this.nodes.get(3))).singleElement()
			.asString()
			.contains("n1 at " + this.machines.get(1).address() + " reaches this node", "over UDP, but not over TCP");

		this.machines.get(3).refuseConnections(false);
		run(15);
		assertThat(this.nodes).allSatisfy((node) -> assertThat(warningsOf(node)).isEmpty());
	}

	@Test
	void aMemberLearnsOfItsClosedPortWithCertificatesWhichUseNoUdp() {
		this.settings = (config) -> config.sslContext(() -> null);
		startAll();
		closeLastPort(15);

		assertThat(warningsOf(this.nodes.get(3))).anyMatch((warning) -> warning.contains("advertised address"));
	}

	@Test
	void theWarningAboutAClosedPortHasNoGapsWithALongProbeInterval() {
		this.settings = (config) -> config.set(Settings.PROBE_INTERVAL, Duration.ofSeconds(10));
		this.machines.get(3).refuseConnections(true);
		startAll();
		run(60);

		for (int second = 0; second < 200; second++) {
			assertThat(warningsOf(this.nodes.get(3))).anyMatch((warning) -> warning.contains("advertised address"));
			run(1);
		}
	}

	/** Closes the port of n3, and breaks the open connection from n1 with a cut. */
	private void closeLastPort(int cutSeconds) {
		this.machines.get(3).refuseConnections(true);
		Cut cut = this.hosts.separate(this.machines.get(1), this.machines.get(3));
		topicOf(1).publish(LARGE);
		run(cutSeconds);
		cut.heal();
		run(30);
	}

	@Test
	void anInstanceThatWaitsForAnUnreachableOneSaysWhichJobsDoNotRun() {
		List<Instant> runs = new ArrayList<>();
		this.machines.get(1).refuseConnections(true);
		for (int index = 0; index < 3; index++) {
			start(index).cluster().jobs().scheduleAtFixedRate("report", Duration.ofSeconds(10), runs::add);
			run(20);
		}
		assertThat(warningsOf(this.nodes.get(0)))
			.anyMatch((warning) -> warning.contains("cannot be handed over, because n1 is a member"));

		// A deployment ends the only instance that had started before the blocked one.
		this.nodes.remove(0).leaveAsync();
		run(20);
		runs.clear();
		run(40);

		assertThat(runs).isEmpty();
		assertThat(warningsOf(this.nodes.get(1))).anySatisfy((warning) -> assertThat(warning)
			.contains("cannot run job 'report'", "knows of no other instance that can", "n1 is a member"));

		this.machines.get(1).refuseConnections(false);
		run(30);
		assertThat(runs).isNotEmpty();
		assertThat(this.nodes).allSatisfy((node) -> assertThat(warningsOf(node)).isEmpty());
	}

	@Test
	void aLargeMessageThatGetsStuckIsReportedAndLaterOnesArrive() {
		startAll();
		this.machines.get(3).largestFrameBytes(1400);

		topicOf(1).publish(LARGE);
		run(15);
		assertThat(this.missed).extracting(MessagesMissed::cause).contains(MessagesMissed.Cause.LOST);

		run(15);
		assertThat(warningsOf(this.nodes.get(1))).singleElement().asString().contains("to n3 fails or stalls");
		topicOf(1).publish("small");
		run(1);
		assertThat(this.received).containsExactly("small");
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 3 })
	void aPauseOfEitherSideIsNoFaultOfTcp(int paused) {
		startAll();
		Cut cut = this.hosts.separate(this.machines.get(1), this.machines.get(3));
		this.machines.get(paused).pause(Duration.ofSeconds(40));
		topicOf(4 - paused).publish("late");
		run(40);
		cut.heal();
		run(30);

		assertThat(this.log.text()).doesNotContain("TCP from");
	}

	@Test
	void aShortOutageIsNoWarning() {
		startAll();
		Cut cut = this.hosts.separate(this.machines.get(1), this.machines.get(3));
		topicOf(1).publish("late");
		run(6);
		cut.heal();
		run(60);

		assertThat(this.log.text()).isEmpty();
	}

}
