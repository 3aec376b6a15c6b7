package io.gossip.internal.transport;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketAddress;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.zip.CRC32C;

import io.gossip.Address;
import io.gossip.ClusterEvent;
import io.gossip.Codec;
import io.gossip.GossipException;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.NodeEvent;
import io.gossip.NodeId;
import io.gossip.NodePhase;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.diagnostics.SecurityStatus;
import io.gossip.internal.crypto.ClusterKey;
import io.gossip.internal.crypto.DatagramEncryptor;
import io.gossip.internal.protocol.wire.MemberRecord;
import io.gossip.internal.protocol.wire.MessageBody;
import io.gossip.internal.protocol.wire.PacketEncoder;
import io.gossip.internal.protocol.wire.PacketScratch;
import io.gossip.internal.protocol.wire.SnapshotShare;
import io.gossip.node.GossipNode;
import io.gossip.testing.Eventually;
import io.gossip.testing.TestNodes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static io.gossip.testing.Eventually.eventually;
import static io.gossip.testing.TestKeys.KEY;
import static io.gossip.testing.TestKeys.OTHER_KEY;
import static io.gossip.testing.TestNodes.addressOf;
import static io.gossip.testing.TestNodes.dropsOf;
import static io.gossip.testing.TestNodes.isOneView;
import static io.gossip.testing.TestNodes.warningsOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Attacks on three nodes with a key, on real sockets. */
class EncryptedClusterIT {

	private static final String CLUSTER = "orders";

	private static final List<String> NAMES = List.of("first", "second", "third");

	private static final int HIGH = 1 << 27;

	private final TestNodes nodes = new TestNodes();

	private final LossyRelay relay = new LossyRelay(this.nodes);

	private final List<Queue<ClusterEvent>> events = new ArrayList<>();

	private final Queue<String> messages = new ConcurrentLinkedQueue<>();

	private GossipNode first;

	private GossipNode second;

	private GossipNode third;

	private static GossipConfig.Builder encrypted(GossipConfig.Builder config) {
		return config.set(Settings.KEY, KEY);
	}

	@BeforeEach
	void startNodes() {
		this.first = this.relay.start(CLUSTER, "first", EncryptedClusterIT::encrypted);
		this.second = this.relay.start(CLUSTER, "second", EncryptedClusterIT::encrypted, this.first);
		this.third = this.relay.start(CLUSTER, "third", (config) -> TestNodes.mortal(encrypted(config)), this.first);
		eventually("one view", () -> isOneView(this.first, this.second, this.third));
		for (GossipNode node : List.of(this.first, this.second, this.third)) {
			this.events.add(TestNodes.eventsOf(node, ClusterEvent.class));
			node.cluster().topic("forged", Codec.bytes()).subscribe((message) -> this.messages.add(message.topic()));
		}
	}

	@AfterEach
	void close() throws IOException {
		this.nodes.close();
		this.relay.close();
	}

	/**
	 * Allows the events of the start, which may arrive after the view has changed, and
	 * the events that a slow machine causes.
	 */
	private void assertThatNothingHappened() {
		assertThat(isOneView(this.first, this.second, this.third)).isTrue();
		assertThat(this.events).allSatisfy((queue) -> assertThat(queue)
			.allMatch((event) -> event instanceof MemberEvent.Suspected || event instanceof MemberEvent.Recovered
					|| event instanceof NodeEvent.Isolated || event instanceof NodeEvent.Reconnected
					|| event.equals(new NodeEvent.PhaseChanged(NodePhase.JOINING, NodePhase.JOINED))
					|| (event instanceof MemberEvent.Joined joined && NAMES.contains(joined.member().name()))));
		assertThat(this.messages).isEmpty();
	}

	/** Returns the forged packets that disturb an open cluster. */
	private List<byte[]> forgeries() {
		Member victim = this.second.cluster().localMember();
		List<byte[]> forgeries = new ArrayList<>();
		forgeries.add(forge(victim,
				(packet) -> packet.liveness(victim.id().value(), MemberState.LEFT, HIGH, victim.startId(), 0, 0)));
		forgeries.add(forge(victim, (packet) -> packet.liveness(victim.id().value(), MemberState.FAILED, 1,
				victim.startId(), 0, this.third.cluster().localMember().id().value())));
		forgeries.add(forge(victim,
				(packet) -> packet.record(new MemberRecord(victim.id(), victim.startId(), victim.name(),
						Address.ofIpv4(0x0A000001, 7), victim.zone(), victim.metadata(), HIGH, 1, 1), MemberState.ALIVE,
						HIGH, 0, 0)));
		forgeries.add(forge(victim, (packet) -> packet.broadcast(victim.id().value(), victim.startId(), 1, 0,
				MessageBody.encode("forged", new byte[10]))));
		forgeries.add(forge(victim, (packet) -> {
			for (int id = 1; id <= 10; id++) {
				packet.record(stranger("made-up-" + id), MemberState.ALIVE, 1, 0, 0);
			}
		}));
		forgeries.add(forge(victim, (packet) -> packet.ping(1)));
		forgeries.add(forge(victim, (packet) -> packet.recordRequest(this.first.cluster().localMember().id().value())));
		return forgeries;
	}

	private Member stranger(String name) {
		Member member = this.first.cluster().localMember();
		return new MemberRecord(NodeId.ofName(CLUSTER, name), 5, name, Address.ofIpv4(0x7F000001, 5), member.zone(),
				member.metadata(), 1, 1, 1);
	}

	private static byte[] forge(Member sender, Consumer<PacketEncoder> content) {
		CRC32C crc = new CRC32C();
		crc.update(CLUSTER.getBytes(StandardCharsets.UTF_8));
		PacketEncoder packet = new PacketEncoder(new PacketScratch(1400), (int) crc.getValue());
		packet.start(1400, 0, sender.id().value(), sender.startId(), HIGH);
		content.accept(packet);
		return Arrays.copyOf(packet.buffer(), packet.length());
	}

	private static byte[] encrypt(byte[] packet, byte[] secret, int changedByte) {
		DatagramEncryptor encryptor = new DatagramEncryptor(List.of(ClusterKey.of(secret, CLUSTER)),
				new SplittableRandom(1));
		byte[] target = new byte[1500];
		encryptor.next();
		int length = encryptor.encrypt(0, packet, 0, packet.length, target);
		target[changedByte] += 1;
		return Arrays.copyOf(target, length);
	}

	private static byte[] secret(String key) {
		return Base64.getDecoder().decode(key);
	}

	/** Sends datagrams to a node, without the relay. */
	private static void send(DatagramChannel socket, GossipNode to, List<byte[]> datagrams) throws IOException {
		SocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(), to.diagnostics().boundPort());
		for (byte[] datagram : datagrams) {
			socket.send(ByteBuffer.wrap(datagram), address);
		}
	}

	@Test
	void forgedDatagramsHaveNoEffectAndNoAnswer() throws IOException {
		List<byte[]> forgeries = forgeries();
		List<byte[]> underOtherKey = forgeries.stream().map((each) -> encrypt(each, secret(OTHER_KEY), 1499)).toList();
		List<byte[]> changed = forgeries.stream().map((each) -> encrypt(each, secret(KEY), 40)).toList();
		try (DatagramChannel socket = DatagramChannel.open()) {
			socket.configureBlocking(false);
			for (int round = 1; round <= 50; round++) {
				int count = round * forgeries.size();
				for (GossipNode node : List.of(this.first, this.third)) {
					send(socket, node, forgeries);
					send(socket, node, underOtherKey);
					send(socket, node, changed);
				}
				eventually("all are refused",
						() -> dropsOf(this.third, "not-encrypted") == count
								&& dropsOf(this.third, "unknown-key") == count && dropsOf(this.third, "forged") == count
								&& dropsOf(this.first, "forged") == count);
			}
			assertThat(socket.receive(ByteBuffer.allocate(2000))).as("answers").isNull();
		}
		assertThatNothingHappened();
	}

	/** Returns how many repeated datagrams a node has refused. */
	private static long refused(GossipNode node) {
		return dropsOf(node, "replayed") + dropsOf(node, "wrong-destination") + dropsOf(node, "own-packet")
				+ dropsOf(node, "earlier-start");
	}

	private List<byte[]> captured() {
		return NAMES.stream().flatMap((name) -> this.relay.datagramsTo(name).stream()).limit(500).toList();
	}

	private static void repeat(DatagramChannel socket, List<byte[]> captured, GossipNode... nodes) throws IOException {
		for (GossipNode node : nodes) {
			// Send in batches, so that the receive buffer of the node cannot overflow.
			for (int from = 0; from < captured.size(); from += 50) {
				List<byte[]> batch = captured.subList(from, Math.min(from + 50, captured.size()));
				long before = refused(node);
				send(socket, node, batch);
				eventually("all are refused", () -> refused(node) - before >= batch.size());
			}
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
			this.relay.crash(this.third);
			this.relay.crash(this.second);
			GossipNode newSecond = this.relay.start(CLUSTER, "second", EncryptedClusterIT::encrypted, this.first);
			GossipNode newThird = this.relay.start(CLUSTER, "third", (config) -> TestNodes.mortal(encrypted(config)),
					this.first);
			eventually("one view", () -> isOneView(this.first, newSecond, newThird));
			this.relay.crash(this.first);
			GossipNode newFirst = this.relay.start(CLUSTER, "first", EncryptedClusterIT::encrypted, newSecond);
			eventually("one view", () -> isOneView(newFirst, newSecond, newThird));
			long hash = newFirst.cluster().view().hash();
			repeat(socket, captured, newFirst, newSecond, newThird);
			assertThat(List.of(newFirst, newSecond, newThird)).allMatch((node) -> node.cluster().view().hash() == hash);
		}
	}

	@Test
	void aConnectionWithoutTheKeyIsDeclinedAndTakesNobodysName() throws IOException {
		Member stranger = stranger("fourth");
		byte[] join = forge(stranger, (packet) -> {
			packet.join(1, false, 1, SnapshotShare.ANY);
			packet.record(stranger, MemberState.ALIVE, 1, 0, 0);
		});
		assertThat(answer(ByteBuffer.allocate(41 + join.length)
			.put(Intruder.plaintextHello(CLUSTER, 0))
			.putInt(join.length)
			.put(join)
			.array())).as("only a hello").hasSize(37);
		eventually("it is counted", () -> dropsOf(this.first, "not-encrypted") == 1);
		byte[] handshake = this.relay.firstBytesTo(this.first);
		assertThat(handshake).hasSizeGreaterThan(100);
		assertThat(answer(handshake)).as("the answer to a repeated handshake is another handshake").hasSize(37);
		eventually("its frames are refused", () -> dropsOf(this.first, "forged") == 1);
		assertThatNothingHappened();
		GossipNode fourth = this.relay.start(CLUSTER, "fourth", EncryptedClusterIT::encrypted, this.first);
		eventually("the real node joins", () -> isOneView(this.first, this.second, this.third, fourth));
	}

	/** Sends bytes to the first node, and returns all that it answers until it closes. */
	private byte[] answer(byte[] bytes) throws IOException {
		try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), this.first.diagnostics().boundPort())) {
			socket.setSoTimeout((int) Eventually.LIMIT.toMillis());
			OutputStream out = socket.getOutputStream();
			out.write(bytes);
			out.flush();
			ByteArrayOutputStream answer = new ByteArrayOutputStream();
			try {
				socket.getInputStream().transferTo(answer);
			}
			catch (SocketException ex) {
				// Closing a connection with unread bytes resets it.
			}
			return answer.toByteArray();
		}
	}

	@Test
	void nodesWithAnotherKeyOrNoneNeverMergeAndEachSideNamesTheProblem() {
		UnaryOperator<GossipConfig.Builder> other = (config) -> config.set(Settings.KEY, OTHER_KEY);
		GossipNode foreign = this.relay.start(CLUSTER, "foreign", other, this.first);
		GossipNode open = this.relay.start(CLUSTER, "open", (config) -> config.set(Settings.ALLOW_UNENCRYPTED, true),
				this.first);
		String own = this.first.diagnostics().security().key();
		String others = foreign.diagnostics().security().key();
		assertThat(own).hasSize(4).isNotEqualTo(others);
		eventually("it knows why it is alone", () -> warningsOf(foreign).stream()
			.anyMatch((warning) -> warning.contains("key " + own) && warning.contains("this node has key " + others)
					&& warning.contains("gossip.security.key") && warning.contains(addressOf(this.first).toString())));
		assertThatExceptionOfType(GossipException.NotTrusted.class)
			.isThrownBy(() -> foreign.awaitJoined(Eventually.LIMIT));
		eventually("the others count it", () -> dropsOf(this.first, "unknown-key") > 0);
		eventually("the others count the open one", () -> dropsOf(this.first, "not-encrypted") > 0);
		assertThat(foreign.cluster().view().all()).hasSize(1);
		assertThat(open.cluster().view().all()).hasSize(1);
		assertThatNothingHappened();
	}

	@Test
	void aCrashIsFoundAndTheStatusShowsKeyIdsOnly() throws IOException {
		TestNodes.connect(this.first, this.third);
		eventually("datagrams arrive", () -> this.first.diagnostics().security().sessions() > 0);
		this.relay.crash(this.third);
		eventually("the crash is found", () -> TestNodes.holds(this.first, "third", MemberState.FAILED));
		SecurityStatus status = this.first.diagnostics().security();
		assertThat(status.encrypted()).isTrue();
		assertThat(status.pendingMembers()).isEmpty();
		assertThat(status.sessions()).isPositive();
		assertThat(status.toString() + this.first + this.first.config() + this.first.diagnostics().status())
			.doesNotContain(KEY.substring(0, 10));
	}

}
