package io.gossip.internal.protocol.engine;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.Settings;
import io.gossip.internal.counters.ProbeOutcome;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class LateProbeTests {

	@Test
	void aSlightlyLateProberStillSendsValidPingRequests() {
		EngineHarness harness = new EngineHarness(71);
		Node node = harness.node("node", (config) -> config.set(Settings.PROBE_INTERVAL, Duration.ofMillis(100))
			.set(AdvancedSettings.PROBE_TIMEOUT, Duration.ofMillis(50)));
		node.join();
		for (int i = 0; i < 5; i++) {
			TestPeer peer = harness.peer("p" + i);
			peer.answersPings = false;
			peer.introduce(node);
		}
		// Every timer runs 90 ms late, which does not count as a stall.
		long end = harness.now + 3 * EngineHarness.SECOND;
		while (harness.now < end) {
			harness.now = node.engine.nextDeadline() + 90 * EngineHarness.MILLI;
			node.engine.onTimer(harness.now);
		}
		assertThat(node.stalls).isZero();
		assertThat(node.sent()).filteredOn((packet) -> packet.tells("pingRequest")).isNotEmpty();
	}

	/** Each late timer costs two points, and each answered probe gives one back. */
	@Test
	void aNodeRecoversItsHealthAlthoughEveryFifthTimerIsLate() {
		EngineHarness harness = new EngineHarness(74);
		Node node = harness.node("node");
		node.join();
		for (int i = 0; i < 20; i++) {
			harness.peer("p" + i).introduce(node);
		}
		int scores = 0;
		for (int round = 0; round < 200; round++) {
			harness.run(4 * EngineHarness.SECOND);
			harness.now = node.engine.nextDeadline() + 150 * EngineHarness.MILLI;
			node.engine.onTimer(harness.now);
			scores += node.engine.localHealth();
		}
		assertThat(scores / 200.0).as("the mean score just after a late timer").isBetween(1.0, 4.0);
	}

	@Test
	void aStallVoidsTheOpenProbe() {
		EngineHarness harness = new EngineHarness(72);
		Node node = harness.node("node");
		TestPeer target = harness.peer("target");
		target.answersPings = false;
		node.join();
		target.introduce(node);
		assertThat(harness.runUntil(() -> target.inbox.stream().anyMatch((packet) -> packet.tells("ping ")),
				2 * EngineHarness.SECOND))
			.isTrue();
		harness.now += 30 * EngineHarness.SECOND;
		node.engine.onTimer(harness.now);
		assertThat(node.stalls).isOne();
		assertThat(node.stateOf(target.id)).isEqualTo(MemberState.ALIVE);
		assertThat(node.engine.localHealth()).as("two for the late probe").isEqualTo(2);
		assertThat(harness.runUntil(() -> node.stateOf(target.id) == MemberState.SUSPECT, 10 * EngineHarness.SECOND))
			.as("the next probe makes the target suspect")
			.isTrue();
	}

	@Test
	void aStallExtendsARunningSuspicionByItsOwnLength() {
		long stall = 600 * EngineHarness.SECOND;
		assertThat(timeOfDeath(stall)).isEqualTo(timeOfDeath(0) + stall);
	}

	/** Returns when a suspect fails if the node stalls during the suspicion. */
	private static long timeOfDeath(long stall) {
		EngineHarness harness = new EngineHarness(73);
		Node node = harness.node("node", SuspicionTests::withRareProbes);
		TestPeer target = harness.peer("target");
		TestPeer accuser = harness.peer("accuser");
		target.answersPings = false;
		node.join();
		target.introduce(node);
		accuser.introduce(node);
		harness.run(3 * EngineHarness.SECOND);
		accuser.accuse(node, target);
		harness.now = node.engine.nextDeadline() + stall;
		node.engine.onTimer(harness.now);
		assertThat(node.stalls).isEqualTo((stall > 0) ? 1 : 0);
		assertThat(node.stateOf(target.id)).isEqualTo(MemberState.SUSPECT);
		assertThat(harness.runUntil(() -> node.stateOf(target.id) == MemberState.FAILED, 10 * EngineHarness.SECOND))
			.isTrue();
		return harness.now;
	}

	@Test
	void aProbeDuringWhichTheNodeHeardNobodyAccusesNobody() {
		EngineHarness harness = new EngineHarness(75);
		Node node = harness.node("node");
		node.join();
		List<TestPeer> peers = new ArrayList<>();
		for (int i = 0; i < 5; i++) {
			peers.add(harness.peer("peer" + i));
			peers.get(i).introduce(node);
		}
		harness.run(20 * EngineHarness.SECOND);
		harness.delivers = (packet) -> false;
		assertThat(harness.runUntil(() -> node.counters.probes(ProbeOutcome.TIMEOUT) > 0, 5 * EngineHarness.SECOND))
			.isTrue();
		assertThat(peers).allMatch((peer) -> node.stateOf(peer.id) == MemberState.ALIVE);
	}

	@Test
	void aStallCountsOnceHoweverManyPacketsHaveWaited() {
		EngineHarness harness = new EngineHarness(74);
		Node node = harness.node("node");
		TestPeer peer = harness.peer("peer");
		node.join();
		peer.introduce(node);
		harness.run(EngineHarness.SECOND);
		harness.now = node.engine.nextDeadline() + 5 * EngineHarness.SECOND;
		for (int i = 0; i < 20; i++) {
			peer.tell(node, (packet) -> packet.ping(7));
			harness.now += EngineHarness.MILLI;
		}
		node.engine.onTimer(harness.now);
		assertThat(node.stalls).isOne();
		assertThat(node.engine.localHealth()).as("two for the late probe").isEqualTo(2);
		assertThat(node.events).noneMatch((event) -> event instanceof MemberEvent.Suspected);
	}

}
