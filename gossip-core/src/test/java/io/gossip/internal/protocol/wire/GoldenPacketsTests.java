package io.gossip.internal.protocol.wire;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.NodeId;
import io.gossip.Zone;
import io.gossip.testing.Golden;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The bytes of every message and flag of protocol version 1. {@link PacketCodecTests}
 * shows that the decoder reads what the encoder writes, so these bytes also bind the
 * decoder.
 */
class GoldenPacketsTests {

	private static final String FILE = "packets-v1";

	private static final long SUBJECT = 0x4142434445464748L;

	private static final long ACCUSER = 0x5152535455565758L;

	private static final int INSTANCE = 0x61626364;

	private static final int SEQUENCE = 0x71727374;

	private static final byte[] BODY = MessageBody.encode("prices", new byte[] { 1, 2, 3 });

	private final PacketEncoder packet = new PacketEncoder(new PacketScratch(1400), PacketHeader.clusterIdOf("orders"));

	private final Golden golden = new Golden();

	private final Set<MessageType> covered = EnumSet.noneOf(MessageType.class);

	private void start() {
		this.packet.start(1400, 0x1112131415161718L, 0x2122232425262728L, 0x31323334, 300);
		this.packet.version(1);
	}

	private void header(String name, Consumer<PacketEncoder> flags) {
		start();
		flags.accept(this.packet);
		this.golden.add("header." + name, PacketSamples.bytes(this.packet));
	}

	private void message(MessageType type, String variant, Consumer<PacketEncoder> content) {
		start();
		int offset = this.packet.length();
		content.accept(this.packet);
		this.covered.add(type);
		this.golden.add(type + variant, Arrays.copyOfRange(this.packet.buffer(), offset, this.packet.length()));
	}

	@Test
	void everyMessageAndFlagKeepsItsBytes() {
		addHeaders();
		addProbes();
		addClaims();
		addRepairs();
		this.packet.versionNotice(0x1112131415161718L, 0x2122232425262728L, 0x31323334, new VersionRange(2, 3));
		this.golden.add("version-notice", PacketSamples.bytes(this.packet));
		start();
		this.golden.add("TUNNELED",
				Arrays.copyOfRange(this.packet.buffer(), this.packet.length(), this.packet.tunneledLength()));
		this.covered.add(MessageType.TUNNELED);
		this.golden.assertMatches(FILE);
		assertThat(this.covered).containsExactly(MessageType.values());
	}

	private void addHeaders() {
		header("plain", (header) -> {
		});
		header("view-hash", (header) -> header.viewHash(SUBJECT));
		header("receiver", (header) -> header.receiver(INSTANCE));
		header("correction", PacketEncoder::markCorrection);
		header("second-hand", PacketEncoder::markSecondHand);
		header("push", PacketEncoder::markPush);
		header("shift", (header) -> header.shift(11));
		header("other-cluster", PacketEncoder::hideCluster);
		header("prober", (header) -> {
			header.receiver(INSTANCE);
			header.viewHash(SUBJECT);
			header.markProber(5);
		});
	}

	private void addProbes() {
		Address ipv4 = Address.ofIpv4(0x0A000007, 7946);
		message(MessageType.PING, "", (out) -> out.ping(SEQUENCE));
		message(MessageType.ACK, "", (out) -> out.ack(SEQUENCE));
		message(MessageType.PING_REQUEST, "", (out) -> out.pingRequest(SEQUENCE, SUBJECT, 500));
		message(MessageType.NACK, "", (out) -> out.nack(SEQUENCE, SUBJECT));
		message(MessageType.RELAYED_ACK, "", (out) -> out.relayedAck(SEQUENCE, SUBJECT));
		message(MessageType.WITNESS_REQUEST, "", (out) -> out.witnessRequest(SUBJECT));
		message(MessageType.WITNESS, "", (out) -> out.witness(SUBJECT, 500));
		message(MessageType.ECHO, ".question", (out) -> out.echo(SEQUENCE));
		message(MessageType.ECHO, ".answer", (out) -> out.echoReply(SEQUENCE));
		message(MessageType.CALL_BACK, "", (out) -> out.callBack(SEQUENCE, ipv4));
		message(MessageType.SEEN_AT, "", (out) -> out.seenAt(SEQUENCE, ipv4));
		message(MessageType.KEEPALIVE, "", PacketEncoder::keepalive);
		message(MessageType.KEEPALIVE, ".padded", (out) -> out.keepalive(3));
		message(MessageType.CANNOT_CONNECT, "", PacketEncoder::cannotConnect);
		message(MessageType.BROADCAST, "", (out) -> out.broadcast(SUBJECT, INSTANCE, 7, 500, BODY));
		message(MessageType.DIRECT, "", (out) -> out.direct(BODY));
	}

	private void addClaims() {
		for (MemberState state : MemberState.values()) {
			message(MessageType.LIVENESS, "." + state,
					(out) -> out.liveness(SUBJECT, state, 7, INSTANCE, 500, ACCUSER));
		}
		Member plain = new MemberRecord(new NodeId(SUBJECT), INSTANCE, "orders-1", Address.ofIpv4(0x0A000007, 7946),
				Zone.NONE, new TreeMap<>(), 9, 1, 1);
		Member full = new MemberRecord(new NodeId(SUBJECT), INSTANCE, "b\u00fccher-1",
				new Address(0x20010DB800000000L, 7, 7946), new Zone("eu-1"),
				new TreeMap<>(Map.of("http.port", "8080", "service", "orders")), 9, 1, 2, 5000, List.of(5, 6), 0x9145);
		message(MessageType.RECORD, ".plain", (out) -> out.record(plain, MemberState.ALIVE, 7, 500, 0));
		message(MessageType.RECORD, ".full", (out) -> out.record(full, MemberState.SUSPECT, 7, 500, ACCUSER, 600));
		message(MessageType.RECORD_REQUEST, "", (out) -> out.recordRequest(SUBJECT));
		message(MessageType.CORRECTION, "", (out) -> out.correction(MemberState.FAILED, 7, INSTANCE, 9));
		message(MessageType.NOTICE, "", (out) -> out.notice(SUBJECT, INSTANCE, 9));
		message(MessageType.ZONE_UNREACHABLE, "", (out) -> out.zoneUnreachable(SUBJECT));
		message(MessageType.ACCUSATION, ".silent",
				(out) -> out.accusation(SUBJECT, 7, INSTANCE, 5, ACCUSER, 900, false));
		message(MessageType.ACCUSATION, ".crashed", (out) -> out.accusation(SUBJECT, 7, INSTANCE, 5, ACCUSER, 9, true));
		message(MessageType.PAUSE, "", (out) -> out.pause(SUBJECT, 7, INSTANCE, 2, 500));
	}

	private void addRepairs() {
		message(MessageType.JOIN, ".seed", (out) -> out.join(SEQUENCE, false, 1, SnapshotShare.ANY));
		message(MessageType.JOIN, ".whole", (out) -> out.join(SEQUENCE, true, 300, SnapshotShare.WHOLE));
		message(MessageType.BUSY, "", (out) -> out.busy(SEQUENCE));
		message(MessageType.SNAPSHOT, ".share", (out) -> out.snapshot(SEQUENCE, new SnapshotShare(2, 4)));
		message(MessageType.SNAPSHOT, ".last", (out) -> {
			out.snapshot(SEQUENCE, SnapshotShare.WHOLE);
			out.markLast();
		});
		message(MessageType.SALT, "", (out) -> out.salt(SEQUENCE));
		message(MessageType.DIGEST, "", (out) -> {
			out.digest(1, 3);
			IntStream.range(0, 16).forEach(out::hash);
		});
		message(MessageType.LEAVES, "", (out) -> {
			out.leaves(3, 0x0102, true, 1);
			out.hash(SEQUENCE);
		});
		message(MessageType.VERSIONS, "", (out) -> out.versions(SUBJECT, MemberState.SUSPECT, 7, INSTANCE, 9));
		message(MessageType.HASH_REQUEST, "", (out) -> out.hashRequest(SEQUENCE));
	}

	@Test
	void everyFlagKeepsItsMeaning() {
		assertThat(read("plain")).matches((header) -> !header.hasViewHash() && !header.isCorrection()
				&& !header.isSecondHand() && !header.isPush() && header.receiverStartId() == 0);
		assertThat(read("view-hash").viewHash()).isEqualTo(SUBJECT);
		assertThat(read("receiver").receiverStartId()).isEqualTo(INSTANCE);
		assertThat(read("correction").isCorrection()).isTrue();
		assertThat(read("second-hand").isSecondHand()).isTrue();
		assertThat(read("push").isPush()).isTrue();
		assertThat(read("shift").shift()).isEqualTo(11);
		assertThat(read("prober"))
			.matches((header) -> header.isFromObserver() && header.ring() == 5 && !header.isPush());
		assertThat(VersionNotice.read(Golden.bytes(FILE, "version-notice"), 0)).isEqualTo(new VersionRange(2, 3));
	}

	private static PacketHeader read(String name) {
		byte[] bytes = Golden.bytes(FILE, "header." + name);
		PacketDecoder decoder = new PacketDecoder();
		assertThat(decoder.open(bytes, 0, bytes.length)).isNull();
		return decoder.header();
	}

}
