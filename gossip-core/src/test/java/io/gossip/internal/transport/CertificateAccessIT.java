package io.gossip.internal.transport;

import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLSocket;

import io.gossip.Address;
import io.gossip.Codec;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.NodeId;
import io.gossip.ServiceMetadata;
import io.gossip.Zone;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.crypto.ClusterKey;
import io.gossip.internal.crypto.DatagramEncryptor;
import io.gossip.internal.protocol.MemberRecord;
import io.gossip.internal.protocol.wire.PacketEncoder;
import io.gossip.internal.protocol.wire.PacketHeader;
import io.gossip.internal.protocol.wire.PacketScratch;
import io.gossip.internal.security.NodeCertificate;
import io.gossip.node.GossipNode;
import io.gossip.revocation.InMemoryStore;
import io.gossip.revocation.RevocationStore;
import io.gossip.revocation.Revocations;
import io.gossip.testing.Eventually;
import io.gossip.testing.TestAuthority;
import io.gossip.testing.TestNodes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.gossip.testing.Eventually.eventually;
import static io.gossip.testing.TestNodes.addressOf;
import static io.gossip.testing.TestNodes.dropsOf;
import static io.gossip.testing.TestNodes.holds;
import static io.gossip.testing.TestNodes.isOneView;
import static org.assertj.core.api.Assertions.assertThat;

/** What the holder of a certificate cannot do, and when its access ends. */
class CertificateAccessIT {

	private static final String CLUSTER = "orders";

	private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

	private static final Map<String, String> QUOTES = Map.of(ServiceMetadata.SERVICE, "quotes",
			ServiceMetadata.HTTP_PORT, "8080");

	private static final int FIRST_QUESTION = 0;

	private static final int REPLY = 3;

	private static final int RING_OFFSET = 26;

	private static final byte[] OLD_KEY = new byte[ClusterKey.SECRET_BYTES];

	private final TestNodes nodes = new TestNodes();

	private final TestAuthority authority = new TestAuthority("own");

	@AfterEach
	void closeNodes() {
		this.nodes.close();
	}

	private GossipNode start(String name, GossipNode... seeds) throws Exception {
		SSLContext context = this.authority.issue(name);
		return this.nodes.started(TestNodes.patient(CLUSTER, name)
			.sslContext(() -> context)
			.set(Settings.SERVICE, "quotes")
			.set(Settings.HTTP_PORT, 8080)
			// Keys spread fast, but do not grow old while a test waits.
			.set(AdvancedSettings.KEY_LIFETIME, Duration.ofSeconds(30)), seeds);
	}

	private static Socket connect(GossipNode node, SSLContext context) throws IOException {
		Socket socket = context.getSocketFactory().createSocket(LOOPBACK, node.diagnostics().boundPort());
		socket.setSoTimeout((int) Eventually.LIMIT.toMillis());
		return socket;
	}

	private static void send(Socket socket, byte[] frame) throws IOException {
		socket.getOutputStream().write(ByteBuffer.allocate(4 + frame.length).putInt(frame.length).put(frame).array());
		socket.getOutputStream().flush();
	}

	/**
	 * Returns the next frame that is no acknowledgement, or null if the node closes the
	 * connection.
	 */
	private static byte @Nullable [] receive(Socket socket) throws IOException {
		try {
			DataInputStream in = new DataInputStream(socket.getInputStream());
			int length = in.readInt();
			return (length > 0) ? in.readNBytes(length) : receive(socket);
		}
		catch (EOFException | SocketException | SSLException ex) {
			return null;
		}
	}

	/** Returns a frame of the key exchange with the given ring of keys. */
	private static byte[] aboutKeys(int kind, String sender, byte[] ring) {
		return ByteBuffer.allocate(RING_OFFSET + ring.length)
			.put((byte) 0x82)
			.put((byte) kind)
			.putInt(PacketHeader.clusterIdOf(CLUSTER))
			.putLong(0)
			.putLong(NodeId.ofName(CLUSTER, sender).value())
			.putInt(0)
			.put(ring)
			.array();
	}

	/** Returns the newest key of a node, or null if the node closes the connection. */
	private static byte @Nullable [] newestKey(Socket socket, String name) {
		try {
			send(socket, aboutKeys(FIRST_QUESTION, name, new byte[1]));
			byte[] answer = receive(socket);
			// The ring begins with the number of keys and the age of the first.
			int from = RING_OFFSET + 1 + Integer.BYTES;
			return (answer != null) ? Arrays.copyOfRange(answer, from, from + ClusterKey.SECRET_BYTES) : null;
		}
		catch (SocketException | SSLException ex) {
			return null;
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	private static boolean getsKeys(Socket socket, String name) {
		return newestKey(socket, name) != null;
	}

	private static byte[] records(String sender, Member... members) {
		PacketEncoder packet = new PacketEncoder(new PacketScratch(1400), PacketHeader.clusterIdOf(CLUSTER));
		packet.start(1400, 0, NodeId.ofName(CLUSTER, sender).value(), 5, 1);
		Arrays.stream(members).forEach((member) -> packet.record(member, MemberState.ALIVE, 1, 0, 0));
		return Arrays.copyOf(packet.buffer(), packet.length());
	}

	private static Member member(String identity, String name, int port, int contentVersion) {
		return new MemberRecord(NodeId.ofName(CLUSTER, identity), 5, name, Address.ofIpv4(0x7F000001, port), Zone.NONE,
				new TreeMap<>(QUOTES), contentVersion, 1, 1, 600_000, List.of(), MemberRecord.NO_KEY);
	}

	private static List<String> callable(GossipNode node) {
		return node.cluster().view().instancesOf("quotes").stream().map(Member::name).toList();
	}

	private static ServerSocket listen(SSLContext context) throws IOException {
		ServerSocket server = context.getServerSocketFactory().createServerSocket(0, 50, LOOPBACK);
		server.setSoTimeout((int) Eventually.LIMIT.toMillis());
		return server;
	}

	@Test
	void onlyMembersThatHaveShownTheirCertificatesGetCallsAndNoneCanRenameItself() throws Exception {
		GossipNode first = start("first");
		GossipNode second = start("second", first);
		GossipNode third = start("third", first);
		SSLContext evil = this.authority.issue("evil");
		try (ServerSocket server = listen(evil); Socket socket = connect(first, evil)) {
			int port = server.getLocalPort();
			send(socket, records("evil", member("evil", "evil", port, 1), member("evil", "innocent", port, 2),
					member("misnamed", "other", port, 1), member("invented", "invented", port, 1)));
			eventually("the invented member is known", () -> first.cluster().view().size() == 5);
			assertThat(first.cluster().view().members()).extracting(Member::name)
				.containsExactlyInAnyOrder("first", "second", "third", "evil", "invented");
			assertThat(callable(first)).doesNotContain("invented");
			for (GossipNode node : List.of(second, third)) {
				eventually("the real ones get calls", () -> callable(node).equals(List.of("first", "second", "third")));
			}
		}
	}

	@ParameterizedTest
	@CsvSource({ "*.example.com,false", "web.example.com,true" })
	void aNodeTellsNothingToACertificateThatItWouldNotAccept(String name, boolean isForServer) throws Exception {
		SSLContext own = this.authority.issue("first");
		try (ServerSocket server = listen(
				isForServer ? this.authority.issueForServer(name) : this.authority.issue(name))) {
			this.nodes
				.node(TestNodes.patient(CLUSTER, "first").sslContext(() -> own),
						(builder) -> builder.seeds("127.0.0.1:" + server.getLocalPort()))
				.start();
			try (Socket socket = server.accept()) {
				assertThat(receive(socket)).isNull();
			}
		}
	}

	@Test
	void aDirectMessageDoesNotGoToAnotherHolderOfTheAddress() throws Exception {
		GossipNode first = start("first");
		try (ServerSocket server = listen(this.authority.issue("squatter"));
				Socket socket = connect(first, this.authority.issue("gone"))) {
			assertThat(getsKeys(socket, "gone")).isTrue();
			Member gone = member("gone", "gone", server.getLocalPort(), 1);
			send(socket, records("gone", gone));
			eventually("it is a member", () -> first.cluster().view().size() == 2);
			CompletableFuture<Void> sent = first.cluster()
				.topic("secrets", Codec.string())
				.sendAsync(gone, "secret")
				.toCompletableFuture();
			try (SSLSocket accepted = (SSLSocket) server.accept()) {
				accepted.startHandshake();
				eventually("the message has failed", sent::isCompletedExceptionally);
				first.halt();
				for (byte[] frame = receive(accepted); frame != null; frame = receive(accepted)) {
					assertThat(new String(frame, StandardCharsets.ISO_8859_1)).doesNotContain("secret");
				}
			}
		}
	}

	/** Each of the three causes has its own node, so that they wait at the same time. */
	@Test
	void anOpenConnectionEndsAndANewKeyIsDrawnAfterARevocationALossOfTrustOrAnExpiry() throws Exception {
		TestAuthority next = new TestAuthority("next");
		AtomicReference<SSLContext> bundle = new AtomicReference<>(this.authority.issue("distrusting"));
		GossipNode revoking = startWithoutRotation("revoking", this.authority.issue("revoking"));
		GossipNode distrusting = this.nodes.started(TestNodes.patient(CLUSTER, "distrusting").sslContext(bundle::get));
		GossipNode outliving = startWithoutRotation("outliving", this.authority.issue("outliving"));
		try (Socket revoked = shareOldKey(revoking, Duration.ofHours(1));
				Socket distrusted = shareOldKey(distrusting, Duration.ofHours(1));
				Socket expired = shareOldKey(outliving, Duration.ofSeconds(5))) {
			revoking.services().refuseCertificates(Set.of("peer"));
			bundle.set(next.issue("distrusting"));
			eventually("a revoked peer gets no keys", () -> !getsKeys(revoked, "peer"));
			eventually("a distrusted peer gets no keys", () -> !getsKeys(distrusted, "peer"));
			eventually("an expired peer gets no keys", () -> !getsKeys(expired, "peer"));
		}
		awaitNewKey(revoking, this.authority);
		awaitNewKey(distrusting, next);
		awaitNewKey(outliving, this.authority);
	}

	/** Starts a node whose keys have the default lifetime of a day. */
	private GossipNode startWithoutRotation(String name, SSLContext context) {
		return this.nodes.started(TestNodes.patient(CLUSTER, name).sslContext(() -> context));
	}

	/**
	 * Connects as "peer", and gives the node a key that is a minute old. A key of its own
	 * could be replaced only after it has spread for ten seconds.
	 */
	private Socket shareOldKey(GossipNode node, Duration validity) throws Exception {
		Socket socket = connect(node, this.authority.issue("peer", validity));
		ByteBuffer ring = ByteBuffer.allocate(1 + Integer.BYTES + OLD_KEY.length)
			.put((byte) 1)
			.putInt(60_000)
			.put(OLD_KEY);
		send(socket, aboutKeys(REPLY, "peer", ring.array()));
		assertThat(newestKey(socket, "peer")).isEqualTo(OLD_KEY);
		return socket;
	}

	private static void awaitNewKey(GossipNode node, TestAuthority trusted) throws Exception {
		try (Socket socket = connect(node, trusted.issue("witness"))) {
			eventually(node + " draws a new key", () -> !Arrays.equals(newestKey(socket, "witness"), OLD_KEY));
			assertThat(getsKeys(socket, "witness")).isTrue();
		}
	}

	@Test
	void aRevokedMemberIsShutOutUntilItIsReinstated() throws Exception {
		List<GossipNode> all = new ArrayList<>();
		for (String name : List.of("first", "second", "revoked")) {
			SSLContext context = this.authority.issue(name);
			all.add(this.nodes.started(TestNodes.patient(CLUSTER, name)
				.sslContext(() -> context)
				// A member that is shut out fails only after this time.
				.set(Settings.TOLERATED_PAUSE, Duration.ofSeconds(1))
				.set(Settings.REVOCATION_INTERVAL, Duration.ofSeconds(1))
				.set(AdvancedSettings.KEY_LIFETIME, Duration.ofSeconds(2)), all.toArray(GossipNode[]::new)));
		}
		GossipNode first = all.get(0);
		GossipNode revoked = all.get(2);
		eventually("one view", () -> isOneView(all.toArray(GossipNode[]::new)));
		revoked.cluster().values().put("mode", "before");
		eventually("the value", () -> first.cluster().values().get("mode").isPresent());
		RevocationStore store = new InMemoryStore(true);
		List<Revocations> lists = all.stream().map((node) -> new Revocations(node, store)).toList();
		lists.forEach(Revocations::start);
		lists.get(0).revoke("revoked", "key leaked");
		eventually("the second node knows", () -> lists.get(1).isRevoked("revoked"));
		eventually("it is out",
				() -> holds(first, "revoked", MemberState.FAILED) && holds(all.get(1), "revoked", MemberState.FAILED));
		revoked.cluster().values().put("mode", "after");
		long drops = dropsOf(first, "not-trusted");
		eventually("it has tried", () -> dropsOf(first, "not-trusted") > drops + 2);
		assertThat(first.cluster().values().get("mode")).contains("before");
		lists.get(0).reinstate("revoked");
		eventually("it is back", () -> isOneView(all.toArray(GossipNode[]::new)));
	}

	@Test
	void anOutsiderThatProvokesAConnectionDoesNotEndAJoin() throws Exception {
		SSLContext context = this.authority.issue("joiner");
		BoundPort port = BoundPort.bind(LOOPBACK, GossipConfig.builder().set(Settings.PORT, 0).build());
		try (ServerSocket seed = new ServerSocket(0, 50, LOOPBACK);
				ServerSocket outsider = port.connections().socket();
				DatagramSocket datagrams = port.datagrams().socket()) {
			outsider.setSoTimeout((int) Eventually.LIMIT.toMillis());
			GossipNode joiner = this.nodes.node(
					TestNodes.patient(CLUSTER, "joiner").sslContext(() -> context).set(Settings.JOIN_REQUIRED, true),
					(builder) -> builder.seeds("127.0.0.1:" + seed.getLocalPort()));
			joiner.start();
			DatagramEncryptor encryptor = new DatagramEncryptor(List.of(ClusterKey.of(new byte[32], CLUSTER)),
					new SplittableRandom(1));
			encryptor.next();
			byte[] junk = new byte[200];
			int length = encryptor.encrypt(0, new byte[40], 0, 40, junk);
			datagrams.send(new DatagramPacket(junk, length, LOOPBACK, addressOf(joiner).port()));
			try (Socket accepted = outsider.accept()) {
				accepted.getOutputStream().write("no TLS here".getBytes(StandardCharsets.US_ASCII));
				eventually("it is refused", () -> dropsOf(joiner, "not-trusted") > 0);
			}
			int attempts = joiner.diagnostics().status().joinAttempts();
			eventually("further attempts", () -> joiner.diagnostics().status().joinAttempts() > attempts + 1);
			assertThat(joiner.awaitJoined(Duration.ZERO)).isFalse();
		}
	}

	@Test
	@EnabledOnOs(value = { OS.LINUX, OS.WINDOWS }, disabledReason = "127.0.0.2 is not a loopback address there")
	void manyConnectionsFromOneHostDoNotDisplaceAnother() throws Exception {
		GossipNode first = start("first");
		int port = first.diagnostics().boundPort();
		InetAddress other = InetAddress.getByName("127.0.0.2");
		List<Socket> flood = new ArrayList<>();
		try (Socket newcomer = connect(first, this.authority.issue("newcomer"))) {
			for (int i = 0; i < 2 * TcpEndpoint.STRANGERS_MAX; i++) {
				flood.add(new Socket(LOOPBACK, port, other, 0));
			}
			eventually("the flood is cut", () -> dropsOf(first, "connections-limit") >= TcpEndpoint.STRANGERS_MAX);
			assertThat(getsKeys(newcomer, "newcomer")).isTrue();
		}
		finally {
			for (Socket socket : flood) {
				socket.close();
			}
		}
	}

	@Test
	void aShortLivedCertificateIsNoReasonToWarn() throws Exception {
		SSLContext context = this.authority.issue("first", Duration.ofHours(1));
		NodeCertificate certificate = NodeCertificate.of(context, TestNodes.patient(CLUSTER, "first").build(),
				Instant.now());
		assertThat(certificate.endsSoon(certificate.end().minus(Duration.ofMinutes(15)))).isFalse();
		assertThat(certificate.endsSoon(certificate.end().minus(Duration.ofMinutes(10)))).isTrue();
	}

}
