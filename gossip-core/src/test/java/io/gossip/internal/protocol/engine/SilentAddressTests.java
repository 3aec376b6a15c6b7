package io.gossip.internal.protocol.engine;

import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.NodeId;
import io.gossip.Zone;
import io.gossip.config.Settings;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.protocol.UnreachableReason;
import io.gossip.internal.protocol.wire.MemberRecord;
import io.gossip.internal.protocol.wire.MessageBody;
import io.gossip.internal.protocol.wire.MessageType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.gossip.internal.protocol.engine.EngineHarness.SECOND;
import static org.assertj.core.api.Assertions.assertThat;

/** The traffic to members that have never answered. */
class SilentAddressTests {

	private final EngineHarness harness = new EngineHarness(1);

	@ParameterizedTest
	@ValueSource(strings = { "", "invented-zone" })
	void inventedMembersBringLittleTrafficToAThirdParty(String zone) {
		List<Node> cluster = this.harness.cluster(6, (config) -> config.set(Settings.ZONE, "real"));
		Address thirdParty = this.harness.nextAddress();
		this.harness.peer("attacker").tell(cluster.get(0), (packet) -> {
			for (int i = 1; i <= 20; i++) {
				packet.record(invented(i, thirdParty, zone), MemberState.ALIVE, 1, 0, 0);
			}
		});
		this.harness.run(500 * SECOND);
		assertThat(cluster).as("nobody has failed before its tolerated pause")
			.allMatch((node) -> node.engine.view().size() == 26);
		this.harness.run(3100 * SECOND);
		assertThat(bytesTo(thirdParty)).isLessThan(50_000);
		assertThat(this.harness.sent).filteredOn((packet) -> packet.isFrame() && packet.to().equals(thirdParty))
			.hasSizeLessThan(120);
	}

	@Test
	void aThousandInventedMembersShareTheLimitOfTheirAddress() {
		Node node = this.harness.cluster(3, (config) -> config).get(0);
		Address thirdParty = this.harness.nextAddress();
		this.harness.peer("attacker")
			.tellByConnection(node, (packet) -> IntStream.rangeClosed(1, 1000)
				.forEach((id) -> packet.record(invented(id, thirdParty, ""), MemberState.ALIVE, 1, 0, 0)));
		this.harness.run(600 * SECOND);
		assertThat(node.engine.view().all()).hasSizeGreaterThan(1000);
		assertThat(bytesTo(thirdParty)).isLessThan(200_000);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void furtherRumorsBuyTwoAttemptsEachInsteadOfANewStart(boolean inventsMembers) {
		Node node = this.harness.cluster(1, (config) -> config).get(0);
		Address thirdParty = this.harness.nextAddress();
		TestPeer attacker = this.harness.peer("attacker");
		attacker.tell(node, (packet) -> IntStream.rangeClosed(1, 20)
			.forEach((id) -> packet.record(invented(id, thirdParty, ""), MemberState.ALIVE, 1, 0, 0)));
		this.harness.run(100 * SECOND);
		long before = pingsTo(thirdParty);

		for (int i = 1; i <= 40; i++) {
			Member rumored = invented(inventsMembers ? 20 + i : 1, thirdParty, "");
			int incarnation = 1 + i;
			attacker.tell(node, (packet) -> packet.record(rumored, MemberState.ALIVE, incarnation, 0, 0));
			this.harness.run(10 * SECOND);
		}

		assertThat(pingsTo(thirdParty) - before).isBetween(40L, 2 * 41L);
	}

	private long pingsTo(Address address) {
		return this.harness.sent.stream()
			.filter((packet) -> packet.to().equals(address) && packet.tells("ping "))
			.count();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void anAckFromAnotherAddressDoesNotEndTheLimit(boolean isTunneled) {
		Node node = this.harness.cluster(1, (config) -> config).get(0);
		TestPeer invented = this.harness.peer("invented");
		invented.answersPings = false;
		invented.introduce(node);
		this.harness.runUntil(() -> invented.inbox.stream().anyMatch((packet) -> packet.tells("ping")), 10 * SECOND);
		int sequence = Integer.parseInt(invented.hear("ping").get(0).substring("ping ".length()));
		TestPeer forger = new TestPeer(this.harness, invented.name, this.harness.nextAddress(), invented.startId);
		byte[] ack = forger.packet(node.id().value(), (packet) -> packet.ack(sequence));
		byte[] tunneled = Arrays.copyOf(ack, ack.length + 2);
		tunneled[ack.length] = (byte) MessageType.TUNNELED.code();
		forger.deliver(node, isTunneled ? tunneled : ack, isTunneled);
		assertThat(node.drops(DropReason.UNMATCHED_REPLY)).isZero();
		this.harness.run(600 * SECOND);
		assertThat(node.drops(DropReason.SILENT_ADDRESS)).isPositive();
	}

	private static Member invented(int id, Address address, String zone) {
		return new MemberRecord(new NodeId(id), 1, "x", address, new Zone(zone), new TreeMap<>(), 1, 1, 1, 600_000,
				List.of(), MemberRecord.NO_KEY);
	}

	private int bytesTo(Address address) {
		return this.harness.sent.stream()
			.filter((packet) -> packet.to().equals(address))
			.mapToInt((packet) -> packet.bytes().length)
			.sum();
	}

	@Test
	void aMemberThatHasAnsweredOnceIsPingedForAsLongAsItIsSilent() {
		Node node = this.harness.cluster(1, (config) -> config).get(0);
		TestPeer peer = this.harness.peer("peer");
		peer.introduce(node);
		this.harness.run(5 * SECOND);
		peer.answersPings = false;
		this.harness.run(600 * SECOND);
		assertThat(node.drops(DropReason.SILENT_ADDRESS)).isZero();
	}

	@Test
	void anyPacketOfTheMemberEndsTheSilence() {
		Node node = this.harness.cluster(1, (config) -> config).get(0);
		TestPeer peer = this.harness.peer("peer");
		peer.answersPings = false;
		peer.introduce(node);
		this.harness.run(600 * SECOND);
		assertThat(node.drops(DropReason.SILENT_ADDRESS)).isPositive();
		peer.hear();
		peer.tell(node, (packet) -> packet.ping(7));
		assertThat(peer.hear()).contains("ack 7");
	}

	@Test
	void aShortSeriesOfFailedConnectionsHoldsUpDirectMessagesForASecond() {
		Node node = this.harness.cluster(1, (config) -> config).get(0);
		TestPeer peer = this.harness.peer("peer");
		peer.introduce(node);
		byte[] body = MessageBody.encode("topic", new byte[1]);
		for (int i = 0; i < 100; i++) {
			assertThat(node.engine.send(this.harness.now, peer.id, body)).as("a burst passes").isNull();
		}
		for (int i = 0; i < 20; i++) {
			node.engine.onUnreachable(this.harness.now, peer.address, UnreachableReason.REFUSED);
		}
		assertThat(node.engine.send(this.harness.now, peer.id, body)).isEqualTo(DropReason.SILENT_ADDRESS);
		assertThat(node.engine.send(this.harness.now + SECOND, peer.id, body)).isNull();
	}

}
