package io.gossip.internal.runtime;

import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.MembershipEvent;
import io.gossip.NodeId;
import io.gossip.config.GossipConfig;
import io.gossip.diagnostics.SecurityStatus;
import io.gossip.internal.crypto.ClusterKey;
import io.gossip.internal.crypto.DatagramSealer;
import io.gossip.internal.protocol.wire.MessageBody;
import io.gossip.internal.protocol.wire.PacketEncoder;
import io.gossip.internal.protocol.wire.PacketScratch;
import io.gossip.internal.protocol.wire.SnapshotShare;
import io.gossip.internal.protocol.wire.WireLimits;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static io.gossip.internal.runtime.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

/** Attacks on three nodes with a key, on real sockets. */
class EncryptedClusterIT {

	private static final String CLUSTER = "orders";

	private static final String KEY = "AwoRGB8mLTQ7QklQV15lbHN6gYiPlp2kq7K5wMfO1dw=";

	private static final String OTHER_KEY = "BAsSGSAnLjU8Q0pRWF9mbXR7gomQl56lrLO6wcjP1t0=";

	private static final List<String> NAMES = List.of("first", "second", "third");

	private static final int HIGH = 1 << 27;

	private final TestNodes nodes = new TestNodes();

	private final LossyRelay relay = new LossyRelay(this.nodes);

	private final List<Queue<MembershipEvent>> events = new ArrayList<>();

	private final Queue<String> messages = new ConcurrentLinkedQueue<>();

	private NettyGossipCluster first;

	private NettyGossipCluster second;

	private NettyGossipCluster third;

	private static GossipConfig.Builder sealed(GossipConfig.Builder config) {
		return config.security((security) -> security.withKey(KEY))
			.failureDetection((detection) -> detection.withToleratedPause(java.time.Duration.ofSeconds(5)));
	}

	@BeforeEach
	void startNodes() {
		this.first = this.relay.start(CLUSTER, "first", EncryptedClusterIT::sealed);
		this.second = this.relay.start(CLUSTER, "second", EncryptedClusterIT::sealed, this.first);
		this.third = this.relay.start(CLUSTER, "third", EncryptedClusterIT::sealed, this.first);
		eventually("one view", () -> TestNodes.isOneView(this.first, this.second, this.third));
		for (NettyGossipCluster node : List.of(this.first, this.second, this.third)) {
			this.events.add(TestNodes.eventsOf(node));
			node.subscribeToMessages((message) -> this.messages.add(message.topic()));
		}
	}

	@AfterEach
	void close() throws IOException {
		this.nodes.close();
		this.relay.close();
	}

	private static long drops(NettyGossipCluster node, String reason) {
		return node.status().drops().getOrDefault(reason, 0L);
	}

	private void assertThatNothingHappened() {
		assertThat(TestNodes.isOneView(this.first, this.second, this.third)).isTrue();
		assertThat(this.events).allSatisfy((queue) -> assertThat(queue).allMatch(
				(event) -> event instanceof MembershipEvent.Suspected || event instanceof MembershipEvent.Recovered
						|| (event instanceof MembershipEvent.Joined && NAMES.contains(event.member().name()))));
		assertThat(this.messages).isEmpty();
	}

	/** Returns the forged packets that disturb an open cluster. */
	private List<byte[]> forgeries() {
		Member victim = this.second.localMember();
		List<byte[]> forgeries = new ArrayList<>();
		forgeries.add(forge(victim,
				(packet) -> packet.liveness(victim.id().value(), MemberState.LEFT, HIGH, victim.instance(), 0, 0)));
		forgeries.add(forge(victim, (packet) -> packet.liveness(victim.id().value(), MemberState.FAILED, 1,
				victim.instance(), 0, this.third.localMember().id().value())));
		forgeries.add(forge(victim,
				(packet) -> packet.record(
						new Member(victim.id(), victim.instance(), victim.name(), Address.ofIpv4(0x0A000001, 7),
								victim.zone(), victim.metadata(), HIGH, 1, 1),
						MemberState.ALIVE, HIGH, victim.instance(), 0, 0)));
		forgeries.add(forge(victim, (packet) -> packet.broadcast(victim.id().value(), victim.instance(), 1, 0,
				MessageBody.encode("forged", new byte[1], WireLimits.BROADCAST_BYTES_MAX, ""))));
		forgeries.add(forge(victim, (packet) -> {
			for (int id = 1; id <= 10; id++) {
				packet.record(stranger("made-up-" + id), MemberState.ALIVE, 1, 5, 0, 0);
			}
		}));
		forgeries.add(forge(victim, (packet) -> packet.ping(1)));
		forgeries.add(forge(victim, (packet) -> packet.recordRequest(this.first.localMember().id().value())));
		return forgeries;
	}

	private Member stranger(String name) {
		Member member = this.first.localMember();
		return new Member(NodeId.ofName(CLUSTER, name), 5, name, Address.ofIpv4(0x7F000001, 5), member.zone(),
				member.metadata(), 1, 1, 1);
	}

	private static byte[] forge(Member sender, Consumer<PacketEncoder> content) {
		CRC32C crc = new CRC32C();
		crc.update(CLUSTER.getBytes(StandardCharsets.UTF_8));
		PacketEncoder packet = new PacketEncoder(new PacketScratch(1400), (int) crc.getValue());
		packet.start(1400, 0, sender.id().value(), sender.instance(), HIGH);
		content.accept(packet);
		return Arrays.copyOf(packet.buffer(), packet.length());
	}

	private static byte[] seal(byte[] packet, byte[] secret, int changedByte) {
		DatagramSealer sealer = new DatagramSealer(List.of(ClusterKey.of(secret, CLUSTER)), new SplittableRandom(1));
		byte[] target = new byte[1500];
		sealer.next();
		int length = sealer.seal(0, packet, 0, packet.length, target);
		target[changedByte] += 1;
		return Arrays.copyOf(target, length);
	}

	private static byte[] secret(String key) {
		return java.util.Base64.getDecoder().decode(key);
	}

	/** Sends datagrams to a node, without the relay. */
	private static void send(DatagramChannel socket, NettyGossipCluster to, List<byte[]> datagrams) throws IOException {
		SocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), to.boundPort());
		for (byte[] datagram : datagrams) {
			socket.send(ByteBuffer.wrap(datagram), address);
		}
	}

	@Test
	void forgedDatagramsHaveNoEffectAndNoAnswer() throws IOException {
		List<byte[]> forgeries = forgeries();
		List<byte[]> underOtherKey = forgeries.stream().map((each) -> seal(each, secret(OTHER_KEY), 1499)).toList();
		List<byte[]> changed = forgeries.stream().map((each) -> seal(each, secret(KEY), 40)).toList();
		try (DatagramChannel socket = DatagramChannel.open()) {
			socket.configureBlocking(false);
			for (int round = 1; round <= 50; round++) {
				int count = round * forgeries.size();
				for (NettyGossipCluster node : List.of(this.first, this.third)) {
					send(socket, node, forgeries);
					send(socket, node, underOtherKey);
					send(socket, node, changed);
				}
				eventually("all are refused",
						() -> drops(this.third, "not-encrypted") == count && drops(this.third, "unknown-key") == count
								&& drops(this.third, "forged") == count && drops(this.first, "forged") == count);
			}
			assertThat(socket.receive(ByteBuffer.allocate(2000))).as("answers").isNull();
		}
		assertThatNothingHappened();
	}

	/** Returns how many repeated datagrams a node has refused. */
	private static long refused(NettyGossipCluster node) {
		return drops(node, "replayed") + drops(node, "wrong-destination") + drops(node, "own-packet")
				+ drops(node, "earlier-start");
	}

	private List<byte[]> captured() {
		return NAMES.stream().flatMap((name) -> this.relay.datagramsTo(name).stream()).limit(500).toList();
	}

	private static void repeat(DatagramChannel socket, List<byte[]> captured, NettyGossipCluster... nodes)
			throws IOException {
		for (NettyGossipCluster node : nodes) {
			long before = refused(node);
			send(socket, node, captured);
			eventually("all are refused", () -> refused(node) - before >= captured.size());
		}
	}

	@Test
	void repeatedDatagramsHaveNoEffectOnAnybodyNorAfterARestart() throws IOException {
		eventually("there is something to repeat", () -> captured().size() > 150);
		List<byte[]> captured = captured();
		try (DatagramChannel socket = DatagramChannel.open()) {
			socket.configureBlocking(false);
			repeat(socket, captured, this.first, this.second, this.third);
			assertThat(socket.receive(ByteBuffer.allocate(2000))).as("answers").isNull();
			assertThatNothingHappened();
			this.third.close();
			this.second.close();
			NettyGossipCluster newSecond = this.relay.start(CLUSTER, "second", EncryptedClusterIT::sealed, this.first);
			NettyGossipCluster newThird = this.relay.start(CLUSTER, "third", EncryptedClusterIT::sealed, this.first);
			eventually("one view", () -> TestNodes.isOneView(this.first, newSecond, newThird));
			this.first.close();
			NettyGossipCluster newFirst = this.relay.start(CLUSTER, "first", EncryptedClusterIT::sealed, newSecond);
			eventually("one view", () -> TestNodes.isOneView(newFirst, newSecond, newThird));
			long hash = newFirst.view().hash();
			repeat(socket, captured, newFirst, newSecond, newThird);
			assertThat(List.of(newFirst, newSecond, newThird)).allMatch((node) -> node.view().hash() == hash);
		}
	}

	@Test
	void aStreamWithoutTheKeyIsClosedWithoutAnAnswerAndTakesNobodysName() throws IOException {
		Member stranger = stranger("fourth");
		byte[] join = forge(stranger, (packet) -> {
			packet.join(1, false, 1, SnapshotShare.ANY);
			packet.record(stranger, MemberState.ALIVE, 1, 5, 0, 0);
		});
		assertThat(answer(ByteBuffer.allocate(4 + join.length).putInt(join.length).put(join).array())).isEmpty();
		eventually("it is counted", () -> drops(this.first, "not-encrypted") == 1);
		byte[] handshake = this.relay.firstBytesTo(this.first);
		assertThat(handshake).hasSizeGreaterThan(100);
		assertThat(answer(handshake)).as("the answer to a repeated handshake is another handshake").hasSize(37);
		eventually("its frames are refused", () -> drops(this.first, "forged") == 1);
		assertThatNothingHappened();
		NettyGossipCluster fourth = this.relay.start(CLUSTER, "fourth", EncryptedClusterIT::sealed, this.first);
		eventually("the real node joins", () -> TestNodes.isOneView(this.first, this.second, this.third, fourth));
	}

	/** Sends bytes to the first node, and returns all that it answers until it closes. */
	private byte[] answer(byte[] bytes) throws IOException {
		try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), this.first.boundPort())) {
			socket.setSoTimeout((int) Eventually.LIMIT.toMillis());
			OutputStream out = socket.getOutputStream();
			out.write(bytes);
			out.flush();
			return socket.getInputStream().readAllBytes();
		}
	}

	@Test
	void nodesWithAnotherKeyOrNoneNeverMergeAndEachSideNamesTheProblem() {
		UnaryOperator<GossipConfig.Builder> other = (config) -> config
			.security((security) -> security.withKey(OTHER_KEY));
		NettyGossipCluster foreign = this.relay.start(CLUSTER, "foreign", other, this.first);
		NettyGossipCluster open = this.relay.start(CLUSTER, "open", this.first);
		String own = this.first.security().key();
		String others = foreign.security().key();
		assertThat(own).hasSize(4).isNotEqualTo(others);
		eventually("it knows why it is alone",
				() -> foreign.status()
					.warnings()
					.stream()
					.anyMatch((warning) -> warning.contains("key " + own) && warning.contains("it has " + others)
							&& warning.contains("gossip.security.key")
							&& warning.contains(this.first.address().toString())));
		eventually("the others count it", () -> drops(this.first, "unknown-key") > 0);
		eventually("the others count the open one", () -> drops(this.first, "not-encrypted") > 0);
		assertThat(foreign.view().all()).hasSize(1);
		assertThat(open.view().all()).hasSize(1);
		assertThatNothingHappened();
	}

	@Test
	void aCrashIsFoundAndTheStatusShowsKeyIdsOnly() {
		this.third.close();
		eventually("the crash is found", () -> TestNodes.holds(this.first, CLUSTER, "third", MemberState.FAILED));
		SecurityStatus status = this.first.security();
		assertThat(status.encrypted()).isTrue();
		assertThat(status.lacking()).isEmpty();
		assertThat(status.sessions()).isPositive();
		assertThat(status.toString() + this.first + this.first.status()).doesNotContain(KEY.substring(0, 10));
	}

}
