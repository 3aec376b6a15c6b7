package io.gossip.internal.protocol.engine;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.ServiceMetadata;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.protocol.wire.MemberRecord;
import io.gossip.internal.protocol.wire.PacketEncoder;
import io.gossip.internal.protocol.wire.PacketHeader;
import io.gossip.internal.protocol.wire.PacketScratch;
import io.gossip.internal.protocol.wire.WireLimits;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * An attacker sends datagrams in the name of a member. A cluster without a key cannot
 * detect the forgery, but the member refutes each false claim within seconds.
 */
class ForgedSenderTests {

	private static final int MAX_USUAL_VERSION = 1 << 28;

	private static final long HEALED_WITHIN = 5 * EngineHarness.SECOND;

	private final EngineHarness harness = new EngineHarness(11);

	private final PacketEncoder encoder = new PacketEncoder(new PacketScratch(65536),
			PacketHeader.clusterIdOf(EngineHarness.CLUSTER));

	private List<Node> cluster;

	private List<Node> others;

	private Node victim;

	private Member self;

	@BeforeEach
	void cluster() {
		this.cluster = this.harness.cluster(5, (config) -> config);
		this.victim = this.cluster.get(2);
		this.self = this.victim.engine.self();
		this.others = this.cluster.stream().filter((node) -> node != this.victim).toList();
		this.harness.run(5 * EngineHarness.SECOND);
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 1000, MAX_USUAL_VERSION, MAX_USUAL_VERSION + 1, MAX_USUAL_VERSION + 64,
			WireLimits.MAX_VERSION - 2, WireLimits.MAX_VERSION })
	void aForgedDepartureIsRefutedWithinSecondsAtAnyVersion(int version) {
		this.others.forEach((node) -> leave(node, version));
		assertHealed();
	}

	@Test
	void aForgedDepartureIsRefutedEvenIfItsVersionRoseInSmallSteps() {
		for (Node other : this.others) {
			for (int step = 0; step < 50; step++) {
				leave(other, MAX_USUAL_VERSION + 64 * step);
			}
			for (int step = 0; step < 50; step++) {
				leave(other, MAX_USUAL_VERSION + step);
			}
		}
		assertHealed();
	}

	@ParameterizedTest
	@ValueSource(
			ints = { 2, MAX_USUAL_VERSION, MAX_USUAL_VERSION + 1, WireLimits.MAX_VERSION - 2, WireLimits.MAX_VERSION })
	void aForgedAddressIsCorrectedWithinSecondsAtAnyVersion(int version) {
		Address attacker = this.harness.nextAddress();
		Member forged = new MemberRecord(this.self.id(), this.self.startId(), this.self.name(), attacker,
				this.self.zone(), new TreeMap<>(Map.of(ServiceMetadata.HTTP_HOST, "attacker")), version, 1, 1);
		this.others.forEach((node) -> forge(node, (packet) -> packet.record(forged, MemberState.ALIVE, 1, 0, 0)));
		assertHealed();
	}

	@Test
	void aMemberForcedToAnUnusuallyHighVersionCanRestart() {
		this.others.forEach((node) -> leave(node, MAX_USUAL_VERSION));
		assertHealed();
		this.harness.crash(this.victim);
		this.harness.run(EngineHarness.SECOND);
		Node restarted = this.harness.node(this.self.name(), this.victim.address, 4711, (config) -> config);
		restarted.join(this.others.get(0));
		List<Node> all = new ArrayList<>(this.others);
		all.add(restarted);
		assertThat(this.harness.runUntil(() -> EngineHarness.agree(all, 5), HEALED_WITHIN)).isTrue();
		assertThat(this.others).allMatch((node) -> node.memberOf(restarted.id()).startId() == 4711);
	}

	@Test
	void aCrashOfAMemberForcedToAnUnusuallyHighVersionIsDetected() {
		this.others.forEach((node) -> leave(node, MAX_USUAL_VERSION));
		assertHealed();
		this.harness.crash(this.victim);
		assertThat(this.harness.runUntil(
				() -> this.others.stream().allMatch((node) -> node.stateOf(this.self.id()) == MemberState.FAILED),
				30 * EngineHarness.SECOND))
			.isTrue();
	}

	@Test
	void aForgedFailureInAClusterOfThreeIsRefutedBeforeItIsBelieved() {
		EngineHarness three = new EngineHarness(12);
		List<Node> members = three.cluster(3, (config) -> config);
		three.run(10 * EngineHarness.SECOND);
		Node receiver = members.get(0);
		Member accuser = members.get(1).engine.self();
		Member accused = members.get(2).engine.self();
		for (int i = 0; i < 20; i++) {
			this.encoder.start(1400, receiver.id().value(), accuser.id().value(), accuser.startId(), 1);
			this.encoder.liveness(accused.id().value(), MemberState.FAILED, 1 + i, accused.startId(), 0,
					accuser.id().value());
			receiver.receive(new EngineHarness.Packet(accuser.address(), receiver.address, false, TrafficClass.PROBE,
					Arrays.copyOf(this.encoder.buffer(), this.encoder.length()), three.now));
			three.run(EngineHarness.SECOND / 4);
		}
		three.run(HEALED_WITHIN);
		assertThat(members).allSatisfy((node) -> {
			assertThat(node.events).noneMatch((event) -> event instanceof MemberEvent.Failed);
			assertThat(node.stateOf(accused.id())).isEqualTo(MemberState.ALIVE);
		});
	}

	@Test
	void inAClusterOfThreeTheOtherMemberIsAskedBeforeAMemberIsDeclaredFailed() {
		EngineHarness three = new EngineHarness(13);
		List<Node> members = three.cluster(3, (config) -> config);
		Node crashed = members.get(2);
		three.crash(crashed);
		assertThat(
				three.runUntil(
						() -> members.subList(0, 2)
							.stream()
							.allMatch((node) -> node.stateOf(crashed.id()) == MemberState.FAILED),
						15 * EngineHarness.SECOND))
			.isTrue();
		assertThat(three.sent).anyMatch((packet) -> packet.tells("witnessRequest " + crashed.id().value()));
	}

	private void leave(Node receiver, int incarnation) {
		forge(receiver, (packet) -> packet.liveness(this.self.id().value(), MemberState.LEFT, incarnation,
				this.self.startId(), 0, 0));
	}

	/** Sends a datagram whose sender and source are those of the victim. */
	private void forge(Node receiver, Consumer<PacketEncoder> content) {
		this.encoder.start(1400, receiver.id().value(), this.self.id().value(), this.self.startId(), 1);
		content.accept(this.encoder);
		receiver.receive(new EngineHarness.Packet(this.victim.address, receiver.address, false, TrafficClass.PROBE,
				Arrays.copyOf(this.encoder.buffer(), this.encoder.length()), this.harness.now));
	}

	private void assertHealed() {
		this.harness.runUntil(() -> false, HEALED_WITHIN);
		assertThat(this.cluster).allSatisfy((node) -> {
			assertThat(node.stateOf(this.self.id())).isEqualTo(MemberState.ALIVE);
			assertThat(node.memberOf(this.self.id()).address()).isEqualTo(this.victim.address);
			assertThat(node.memberOf(this.self.id()).metadata()).isEqualTo(this.self.metadata());
			assertThat(node.engine.viewHash()).isEqualTo(this.victim.engine.viewHash());
		});
	}

}
