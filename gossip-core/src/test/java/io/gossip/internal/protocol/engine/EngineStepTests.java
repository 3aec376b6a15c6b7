package io.gossip.internal.protocol.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;

import io.gossip.Address;
import io.gossip.ClusterEvent;
import io.gossip.ClusterView;
import io.gossip.MemberState;
import io.gossip.NodeId;
import io.gossip.NodePhase;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.protocol.Effects;
import io.gossip.internal.protocol.UnreachableReason;
import io.gossip.internal.protocol.membership.MemberInterner;
import io.gossip.internal.protocol.wire.PacketEncoder;
import io.gossip.internal.protocol.wire.PacketHeader;
import io.gossip.internal.protocol.wire.PacketScratch;
import io.gossip.testing.Contents;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class EngineStepTests {

	private static final Address HERE = Address.ofIpv4(0x7F000001, 1);

	private static final Address THERE = Address.ofIpv4(0x7F000001, 2);

	@Test
	void callingTheEngineFromWithinItsOwnStepThrows() {
		List<Runnable> calls = new ArrayList<>();
		AtomicReference<GossipEngine> engine = new AtomicReference<>();
		calls.add(() -> Objects.requireNonNull(engine.get()).onTimer(1));
		calls.add(() -> Objects.requireNonNull(engine.get()).join(1, List.of()));
		calls.add(() -> Objects.requireNonNull(engine.get()).leave(1));
		calls.add(() -> Objects.requireNonNull(engine.get()).onWritable(1, true));
		calls.add(() -> Objects.requireNonNull(engine.get()).updateMetadata(1, new TreeMap<>()));
		calls.add(() -> Objects.requireNonNull(engine.get()).onDatagram(1, THERE, new byte[0], 0, 0));
		calls.add(() -> Objects.requireNonNull(engine.get()).onFrame(1, THERE, new byte[0], 0, 0));
		calls.add(() -> Objects.requireNonNull(engine.get()).onUnreachable(1, THERE, UnreachableReason.REFUSED));
		for (Runnable call : calls) {
			Calling effects = new Calling();
			engine.set(new GossipEngine(
					new EngineSetup(GossipConfig.defaults(), new NodeId(1), 1, "n", HERE, new SplittableRandom(1),
							new MemberInterner(16), effects, new Counters(), new PacketScratch(65536))));
			Objects.requireNonNull(engine.get()).join(0, List.of());
			effects.call = call;
			byte[] ping = ping();
			assertThatThrownBy(() -> Objects.requireNonNull(engine.get()).onDatagram(0, THERE, ping, 0, ping.length))
				.isInstanceOf(IllegalStateException.class)
				.hasMessageContaining("within one of its own steps");
			effects.call = () -> effects.sent++;
			Objects.requireNonNull(engine.get()).onDatagram(0, THERE, ping, 0, ping.length);
			assertThat(effects.sent).as("the engine still works after the exception").isPositive();
		}
	}

	@Test
	void theViewCanBeReadWithinAStep() {
		AtomicReference<GossipEngine> engine = new AtomicReference<>();
		Calling effects = new Calling();
		engine.set(new GossipEngine(new EngineSetup(GossipConfig.defaults(), new NodeId(1), 1, "n", HERE,
				new SplittableRandom(1), new MemberInterner(16), effects, new Counters(), new PacketScratch(65536))));
		Objects.requireNonNull(engine.get()).join(0, List.of());
		effects.call = () -> effects.sent += Objects.requireNonNull(engine.get()).view().size();
		byte[] ping = ping();
		Objects.requireNonNull(engine.get()).onDatagram(0, THERE, ping, 0, ping.length);
		assertThat(effects.sent).isPositive();
	}

	@Test
	void aTimerThatIsNotDueDoesNothing() {
		EngineHarness harness = new EngineHarness(3);
		List<Node> nodes = harness.cluster(3, (config) -> config);
		for (int round = 0; round < 2000; round++) {
			harness.run(7 * EngineHarness.MILLI);
			for (Node node : nodes) {
				if (node.engine.nextDeadline() > harness.now) {
					ClusterView view = node.engine.view();
					long deadline = node.engine.nextDeadline();
					int sent = harness.sent.size();
					node.engine.onTimer(harness.now);
					assertThat(node.engine.view()).isSameAs(view);
					assertThat(node.engine.nextDeadline()).isEqualTo(deadline);
					assertThat(harness.sent).hasSize(sent);
				}
			}
		}
	}

	@Test
	void theViewIsTheSameInstanceUntilSomethingChanged() {
		EngineHarness harness = new EngineHarness(4);
		List<Node> nodes = harness.cluster(4, (config) -> config);
		harness.run(2 * EngineHarness.SECOND);
		ClusterView before = nodes.get(0).engine.view();
		harness.run(60 * EngineHarness.SECOND);
		assertThat(nodes.get(0).engine.view()).as("after a minute of probes").isSameAs(before);
		nodes.get(1).engine.updateMetadata(harness.now, new TreeMap<>(Map.of("k", "v")));
		assertThat(harness.runUntil(() -> nodes.get(0).engine.view() != before, EngineHarness.SECOND)).isTrue();
		ClusterView after = nodes.get(0).engine.view();
		assertThat(after.version()).isGreaterThan(before.version());
		assertThat(after.hash()).isNotEqualTo(before.hash());
		assertThat(before.find(nodes.get(1).id()).orElseThrow().member().metadata()).as("the view before").isEmpty();
		assertThat(after.find(nodes.get(1).id()).orElseThrow().member().metadata()).containsEntry("k", "v");
		assertThat(after.find(nodes.get(2).id())).usingComparator(Contents.IDENTICAL)
			.isEqualTo(before.find(nodes.get(2).id()));
	}

	@Test
	void allMethodsOfAViewAgree() {
		EngineHarness harness = new EngineHarness(5);
		Node node = harness.node("node");
		node.join();
		List<TestPeer> peers = new ArrayList<>();
		for (int i = 0; i < 300; i++) {
			TestPeer peer = harness.peer("p" + i);
			peers.add(peer);
			peer.introduce(node);
		}
		for (int i = 0; i < 300; i += 3) {
			peers.get(1).claim(node, peers.get(i), MemberState.of(1 + i % 2), 1, 7);
		}
		ClusterView view = node.engine.view();
		assertThat(view.all()).hasSize(301)
			.isSortedAccordingTo((one, two) -> one.member().id().compareTo(two.member().id()));
		assertThat(view.members()).hasSize(view.size());
		for (MemberState state : MemberState.values()) {
			assertThat(view.count(state)).isEqualTo(node.engine.count(state))
				.isEqualTo((int) view.all().stream().filter((status) -> status.state() == state).count());
		}
		for (TestPeer peer : peers) {
			assertThat(view.find(peer.id).orElseThrow().member()).usingComparator(Contents.IDENTICAL)
				.isEqualTo(peer.member());
		}
		assertThat(view.find(new NodeId(12345))).isEmpty();
		assertThatThrownBy(() -> view.members().clear()).isInstanceOf(UnsupportedOperationException.class);
	}

	@Test
	void aNodeWithoutSeedsHasJoinedAtOnce() {
		EngineHarness harness = new EngineHarness(6);
		Node node = harness.node("alone");
		assertThat(node.engine.phase()).isEqualTo(NodePhase.STOPPED);
		node.join();
		assertThat(node.engine.phase()).isEqualTo(NodePhase.JOINED);
		assertThat(node.engine.view().size()).isOne();
		assertThat(node.engine.isolated()).isFalse();
		assertThat(harness.sent).isEmpty();
	}

	@Test
	void aNodeWithoutPeersSleepsBetweenItsTimers() {
		EngineHarness harness = new EngineHarness(7);
		Node node = harness.node("alone", (config) -> config.set(AdvancedSettings.EAGER_DELAY, Duration.ZERO));
		node.join();
		node.engine.updateMetadata(harness.now, new TreeMap<>(Map.of("k", "v")));
		assertThat(steps(harness, EngineHarness.SECOND)).as("steps in a second").isLessThan(20);
		assertThat(node.engine.rumorsQueued()).isZero();
	}

	@Test
	void aRumorThatNoPeerNeedsIsDropped() {
		EngineHarness harness = new EngineHarness(8);
		List<Node> nodes = harness.cluster(2, (config) -> config);
		harness.run(5 * EngineHarness.SECOND);
		for (Node node : nodes) {
			assertThat(node.engine.rumorsQueued()).as("rumors of a node about its only peer").isZero();
		}
		// For the first minute, the nodes also look up their seeds often.
		harness.run(60 * EngineHarness.SECOND);
		assertThat(steps(harness, 10 * EngineHarness.SECOND)).as("steps in ten seconds").isLessThan(100);
	}

	@Test
	void whileTheTransportIsFullRumorsWaitWithoutBusyTimers() {
		EngineHarness harness = new EngineHarness(9);
		List<Node> nodes = harness.cluster(3, (config) -> config.set(AdvancedSettings.EAGER_DELAY, Duration.ZERO));
		harness.run(5 * EngineHarness.SECOND);
		Node node = nodes.get(0);
		node.engine.onWritable(harness.now, false);
		// During the first gossip interval only anti-entropy waits.
		harness.run(EngineHarness.SECOND / 5);
		node.engine.updateMetadata(harness.now, new TreeMap<>(Map.of("k", "v")));
		long before = rumorPackets(node);
		assertThat(steps(harness, EngineHarness.SECOND)).as("steps in a second").isLessThan(60);
		assertThat(rumorPackets(node)).isEqualTo(before);
		node.engine.onWritable(harness.now, true);
		assertThat(harness.runUntil(() -> EngineHarness.agree(nodes, 3), EngineHarness.SECOND)).isTrue();
	}

	private static long rumorPackets(Node node) {
		return node.sent().stream().filter((packet) -> packet.trafficClass() == TrafficClass.RUMOR).count();
	}

	/** Returns the number of steps within a time, at most a thousand. */
	private static int steps(EngineHarness harness, long nanos) {
		int[] steps = new int[1];
		harness.runUntil(() -> steps[0]++ >= 1000, nanos);
		return steps[0];
	}

	private static byte[] ping() {
		PacketEncoder encoder = new PacketEncoder(new PacketScratch(100),
				PacketHeader.clusterIdOf(GossipConfig.defaults().get(Settings.CLUSTER)));
		encoder.start(100, 0, 2, 2, 1);
		encoder.ping(1);
		return Arrays.copyOf(encoder.buffer(), encoder.length());
	}

	private static final class Calling implements Effects {

		private Runnable call = () -> {
		};

		private int sent;

		@Override
		public void sendDatagram(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length) {
			this.call.run();
		}

		@Override
		public void sendFrame(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length) {
			this.call.run();
		}

		@Override
		public void emit(ClusterEvent event) {
			this.call.run();
		}

	}

}
