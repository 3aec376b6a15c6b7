package io.gossip.internal.protocol.engine;

import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;

import io.gossip.Address;
import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.NodeId;
import io.gossip.NodePhase;
import io.gossip.Zone;
import io.gossip.config.GossipConfig;
import io.gossip.config.InvalidSettingException;
import io.gossip.config.Settings;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.protocol.wire.MemberRecord;
import io.gossip.internal.protocol.wire.PacketEncoder;
import io.gossip.internal.protocol.wire.PacketHeader;
import io.gossip.internal.protocol.wire.PacketScratch;
import io.gossip.internal.protocol.wire.SnapshotShare;
import io.gossip.internal.protocol.wire.VersionNotice;
import io.gossip.internal.protocol.wire.VersionRange;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class BadPacketTests {

	private final EngineHarness harness = new EngineHarness(1);

	private final Node node = this.harness.node("node");

	private final TestPeer peer = this.harness.peer("peer");

	private final TestPeer other = this.harness.peer("other");

	@BeforeEach
	void join() {
		this.node.join();
		this.peer.introduce(this.node);
		this.other.introduce(this.node);
		assertThat(this.node.engine.view().size()).isEqualTo(3);
	}

	@Test
	void aShortenedPacketIsDroppedAsTruncated() {
		byte[] packet = this.peer.packet(this.node.id().value(), (content) -> {
			content.liveness(this.other.id.value(), MemberState.SUSPECT, 1, this.other.startId, 0, 5);
			content.ping(1);
		});
		for (int length = 0; length < packet.length; length++) {
			// A packet that ends between two messages is valid.
			int expected = length;
			boolean whole = length == packet.length - 6;
			if (!whole) {
				assertDropped(DropReason.TRUNCATED, Arrays.copyOf(packet, expected));
			}
		}
	}

	@Test
	void aFrameWithTooManyMessagesIsDropped() {
		byte[] ping = ping();
		// Messages of an unknown type are skipped, but they count towards the limit.
		for (int unknown : new int[] { 4095, 4096 }) {
			byte[] frame = Arrays.copyOf(ping, ping.length + 2 * unknown);
			for (int i = 0; i < unknown; i++) {
				frame[ping.length + 2 * i] = 120;
			}
			int before = this.node.drops(DropReason.MALFORMED);
			this.peer.deliver(this.node, frame, true);
			assertThat(this.node.drops(DropReason.MALFORMED) - before).as("%d messages beside the ping", unknown)
				.isEqualTo(unknown - 4095);
		}
	}

	@Test
	void aPacketOfAnotherVersionIsDroppedAndAnsweredWithOneShorterNoticePerSecond() {
		byte[] packet = ping();
		packet[0] = 127;
		this.peer.deliver(this.node, packet, false);
		assertThat(this.node.drops(DropReason.VERSION)).isOne();
		byte[] answer = this.harness.sent.get(this.harness.sent.size() - 1).bytes();
		assertThat(VersionNotice.read(answer, 0)).isEqualTo(VersionRange.CURRENT);
		assertThat(answer).hasSizeLessThan(packet.length);
		for (int version : new int[] { 126, 127, 255 }) {
			packet[0] = (byte) version;
			assertDropped(DropReason.VERSION, packet);
		}
	}

	@Test
	void aPacketOfAnotherVersionAndClusterIsNotAnswered() {
		byte[] packet = ping();
		packet[0] = 127;
		packet[2] ^= 1;
		assertDropped(DropReason.VERSION, packet);
	}

	@Test
	void aPacketOfAnotherClusterIsDropped() {
		PacketEncoder foreign = new PacketEncoder(new PacketScratch(1400), PacketHeader.clusterIdOf("another"));
		foreign.start(1400, this.node.id().value(), this.peer.id.value(), this.peer.startId, 9);
		foreign.ping(1);
		assertDropped(DropReason.WRONG_CLUSTER, Arrays.copyOf(foreign.buffer(), foreign.length()));
	}

	@Test
	void aPacketForAnotherNodeIsDropped() {
		assertDropped(DropReason.WRONG_DESTINATION,
				this.peer.packet(this.node.id().value() + 1, (content) -> content.ping(1)));
	}

	@Test
	void aPacketThatThisNodeSentItselfIsDropped() {
		PacketEncoder own = new PacketEncoder(new PacketScratch(1400), PacketHeader.clusterIdOf(EngineHarness.CLUSTER));
		own.start(1400, 0, this.node.id().value(), this.node.engine.self().startId(), 1);
		own.ping(1);
		assertDropped(DropReason.OWN_PACKET, Arrays.copyOf(own.buffer(), own.length()));
	}

	@Test
	void nothingOfAPacketIsAppliedIfItsLastMessageIsBad() {
		byte[] packet = this.peer.packet(this.node.id().value(), (content) -> {
			content.liveness(this.other.id.value(), MemberState.FAILED, 7, this.other.startId, 0, 5);
			content.nack(1, 0);
		});
		assertDropped(DropReason.MALFORMED, packet);
	}

	@Test
	void randomBytesAreDroppedAndChangeNothing() {
		long seed = 99;
		Random random = new Random(seed);
		for (int round = 0; round < 20_000; round++) {
			byte[] bytes = new byte[random.nextInt(100)];
			random.nextBytes(bytes);
			int before = this.node.allDrops();
			ClusterView view = this.node.engine.view();
			this.peer.deliver(this.node, bytes, random.nextBoolean());
			assertThat(this.node.allDrops()).as("seed %d round %d", seed, round).isEqualTo(before + 1);
			assertThat(this.node.engine.view()).as("seed %d round %d", seed, round).isSameAs(view);
		}
		assertThat(this.node.sent()).isEmpty();
	}

	@Test
	void anUnrequestedReplyIsCountedAndChangesNothing() {
		assertDropped(DropReason.UNMATCHED_REPLY, this.peer.packet(0, (content) -> content.ack(12345)));
		assertDropped(DropReason.UNMATCHED_REPLY,
				this.peer.packet(0, (content) -> content.nack(12345, this.other.id.value())));
		assertDropped(DropReason.UNMATCHED_REPLY,
				this.peer.packet(0, (content) -> content.relayedAck(12345, this.other.id.value())));
		assertDropped(DropReason.UNMATCHED_REPLY, this.peer.packet(0, (content) -> {
			content.snapshot(12345, SnapshotShare.WHOLE);
			content.liveness(this.other.id.value(), MemberState.FAILED, 7, this.other.startId, 0, 5);
		}));
	}

	@Test
	void aJoinByDatagramIsRefusedBecauseItsSourceCanBeForged() {
		assertDropped(DropReason.MALFORMED, this.peer.packet(0, (content) -> {
			content.join(1, false, 1, SnapshotShare.ANY);
			this.peer.record(content);
		}));
	}

	@Test
	void aJoinWithoutTheRecordOfTheJoinerIsMalformed() {
		Consumer<PacketEncoder> join = (content) -> content.join(1, false, 1, SnapshotShare.ANY);
		for (Consumer<PacketEncoder> records : List.<Consumer<PacketEncoder>>of((content) -> {
		}, this.other::record)) {
			int sent = this.node.sent().size();
			int drops = this.node.drops(DropReason.MALFORMED);
			this.peer.tellByConnection(this.node, join.andThen(records));
			this.harness.run(100 * EngineHarness.MILLI);
			assertThat(this.node.drops(DropReason.MALFORMED)).isEqualTo(drops + 1);
			assertThat(this.node.sent().subList(sent, this.node.sent().size()))
				.noneMatch((packet) -> packet.tells("snapshot"));
		}
	}

	@Test
	void aFarVersionIsCountedAndChangesNothing() {
		int absurd = Integer.MAX_VALUE - 1024;
		ClusterView view = this.node.engine.view();
		this.peer.tell(this.node, (content) -> content.liveness(this.other.id.value(), MemberState.FAILED, absurd,
				this.other.startId, 0, 5));
		this.peer.tell(this.node, (content) -> content.liveness(this.node.id().value(), MemberState.FAILED, absurd,
				this.node.engine.self().startId(), 0, 5));
		this.peer.tell(this.node, (content) -> content.record(this.other.member(), MemberState.ALIVE, absurd, 0, 0));
		assertThat(this.node.drops(DropReason.IMPLAUSIBLE)).isEqualTo(3);
		assertThat(this.node.engine.view()).isSameAs(view);
	}

	@ParameterizedTest
	@ValueSource(strings = { "a\nWARN forged", "a\u2028b", "a\u0085b", " a", "a " })
	void aNameThatNoSettingAllowsIsMalformed(String name) {
		assertThatExceptionOfType(InvalidSettingException.class)
			.isThrownBy(() -> GossipConfig.builder().set(Settings.NODE_NAME, name).build());
		Member member = new MemberRecord(new NodeId(99), 1, name, Address.ofIpv4(0x0A000063, 7946), Zone.NONE,
				new TreeMap<>(), 1, 1, 1);
		assertDropped(DropReason.MALFORMED,
				this.peer.packet(0, (content) -> content.record(member, MemberState.ALIVE, 1, 0, 0)));
	}

	@Test
	void aNodeThatHasNotStartedAnswersNobody() {
		Node asleep = this.harness.node("asleep");
		this.peer.deliver(asleep, this.peer.packet(0, (content) -> content.ping(1)), false);
		assertThat(asleep.drops(DropReason.NOT_READY)).isOne();
		assertThat(asleep.allDrops()).isOne();
		assertThat(asleep.sent()).isEmpty();
		assertThat(asleep.engine.phase()).isEqualTo(NodePhase.STOPPED);
		assertThat(asleep.engine.nextDeadline()).isEqualTo(GossipEngine.NO_DEADLINE);
		assertThat(asleep.engine.view().all()).isEmpty();
	}

	private byte[] ping() {
		return this.peer.packet(this.node.id().value(), (content) -> content.ping(1));
	}

	private void assertDropped(DropReason reason, byte[] packet) {
		int before = this.node.drops(reason);
		int all = this.node.allDrops();
		int sent = this.harness.sent.size();
		long deadline = this.node.engine.nextDeadline();
		int events = this.node.events.size();
		ClusterView view = this.node.engine.view();
		this.peer.deliver(this.node, packet, false);
		assertThat(this.node.drops(reason)).as("%s of %d bytes", reason, packet.length).isEqualTo(before + 1);
		assertThat(this.node.allDrops()).isEqualTo(all + 1);
		assertThat(this.node.engine.view()).isSameAs(view);
		assertThat(this.node.engine.nextDeadline()).isEqualTo(deadline);
		assertThat(this.node.events).hasSize(events);
		assertThat(this.harness.sent).hasSize(sent);
	}

}
