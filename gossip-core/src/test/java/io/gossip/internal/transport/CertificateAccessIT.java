package io.gossip.internal.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

import io.gossip.Address;
import io.gossip.Codec;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.NodeId;
import io.gossip.ServiceMetadata;
import io.gossip.Zone;
import io.gossip.config.Settings;
import io.gossip.config.WhenUnconfirmed;
import io.gossip.internal.protocol.wire.MemberRecord;
import io.gossip.internal.security.NodeCertificate;
import io.gossip.node.GossipNode;
import io.gossip.revocation.InMemoryStore;
import io.gossip.revocation.RevocationStore;
import io.gossip.revocation.Revocations;
import io.gossip.testing.Eventually;
import io.gossip.testing.TestAuthority;
import io.gossip.testing.TestNodes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static io.gossip.testing.Eventually.eventually;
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
			.set(Settings.HTTP_PORT, 8080), seeds);
	}

	private static byte[] ping(String sender) {
		return Intruder.packet(CLUSTER, sender, (packet) -> packet.ping(1));
	}

	private static byte[] records(String sender, Member... members) {
		return Intruder.packet(CLUSTER, sender, (packet) -> Arrays.stream(members)
			.forEach((member) -> packet.record(member, MemberState.ALIVE, 1, 0, 0)));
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
		try (ServerSocket server = listen(evil); Intruder socket = Intruder.withCertificate(first, evil)) {
			int port = server.getLocalPort();
			socket.send(records("evil", member("evil", "evil", port, 1), member("evil", "innocent", port, 2),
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
				assertThat(Intruder.on(socket).receive()).isNull();
			}
		}
	}

	@Test
	void aDirectMessageDoesNotGoToAnotherHolderOfTheAddress() throws Exception {
		GossipNode first = start("first");
		try (ServerSocket server = listen(this.authority.issue("squatter"));
				Intruder socket = Intruder.withCertificate(first, this.authority.issue("gone"))) {
			assertThat(socket.isAnswered(ping("gone"))).isTrue();
			Member gone = member("gone", "gone", server.getLocalPort(), 1);
			socket.send(records("gone", gone));
			eventually("it is a member", () -> first.cluster().view().size() == 2);
			CompletableFuture<Void> sent = first.cluster()
				.topic("secrets", Codec.string())
				.sendAsync(gone, "secret")
				.toCompletableFuture();
			try (SSLSocket accepted = (SSLSocket) server.accept()) {
				accepted.startHandshake();
				eventually("the message has failed", sent::isCompletedExceptionally);
				first.halt();
				for (byte[] frame = Intruder.on(accepted).receive(); frame != null; frame = Intruder.on(accepted)
					.receive()) {
					assertThat(new String(frame, StandardCharsets.ISO_8859_1)).doesNotContain("secret");
				}
			}
		}
	}

	/** The peers are silent, so nothing but the node itself can end their connections. */
	@Tag("slow")
	@Test
	void anOpenConnectionEndsAfterARevocationOrAnExpiry() throws Exception {
		GossipNode node = start("first");
		try (Intruder revoked = Intruder.withCertificate(node, this.authority.issue("revoked"));
				Intruder expired = Intruder.withCertificate(node,
						this.authority.issue("expired", Duration.ofSeconds(5)))) {
			assertThat(expired.isAnswered(ping("expired"))).isTrue();
			assertThat(revoked.isAnswered(ping("revoked"))).isTrue();
			node.services().refuseCertificates(Set.of("revoked"));
			eventually("the revoked peer is disconnected", () -> revoked.receive() == null);
			eventually("the expired peer is disconnected", () -> expired.receive() == null);
		}
	}

	@Test
	void aCertificateOfAReplacedAuthorityLosesItsConnectionAndGetsNoOther() throws Exception {
		AtomicReference<SSLContext> bundle = new AtomicReference<>(this.authority.issue("first"));
		GossipNode node = this.nodes.started(TestNodes.patient(CLUSTER, "first").sslContext(bundle::get));
		TestAuthority next = new TestAuthority("next");
		SSLContext old = this.authority.issue("old");
		try (Intruder peer = Intruder.withCertificate(node, old)) {
			assertThat(peer.isAnswered(ping("old"))).isTrue();
			bundle.set(next.issue("first"));
			eventually("the node ends its side", () -> peer.receive() == null);
		}
		try (Intruder again = Intruder.withCertificate(node, old);
				Intruder trusted = Intruder.withCertificate(node, next.issue("new"))) {
			assertThat(again.isAnswered(ping("old"))).isFalse();
			assertThat(trusted.isAnswered(ping("new"))).isTrue();
		}
	}

	/**
	 * The node prepares a handshake when it accepts the connection. The connection of the
	 * witness is the younger one, so its end shows that the time for both is over.
	 */
	@Tag("slow")
	@Test
	void aCertificateOfAReplacedAuthorityCannotKeepItsHandshakeForLater() throws Exception {
		AtomicReference<SSLContext> bundle = new AtomicReference<>(this.authority.issue("first"));
		GossipNode node = this.nodes.started(TestNodes.patient(CLUSTER, "first").sslContext(bundle::get));
		SSLContext old = this.authority.issue("old");
		int port = node.diagnostics().boundPort();
		try (Socket late = new Socket(LOOPBACK, port); Socket witness = new Socket(LOOPBACK, port)) {
			assertThat(Intruder.over(witness, old).isAnswered(ping("old"))).isTrue();

			bundle.set(new TestAuthority("next").issue("first"));
			witness.getInputStream().readAllBytes();

			assertThat(Intruder.over(late, old).isAnswered(ping("old"))).isFalse();
		}
	}

	/** A resumed session has the creation time of the original one. */
	@Test
	void noSessionIsResumed() throws Exception {
		GossipNode node = start("first");
		SSLContext context = this.authority.issue("peer");
		try (Intruder peer = Intruder.withCertificate(node, context)) {
			assertThat(peer.isAnswered(ping("peer"))).isTrue();
		}
		long between = System.currentTimeMillis();
		eventually("the clock moves", () -> System.currentTimeMillis() > between);
		try (Intruder peer = Intruder.withCertificate(node, context)) {
			assertThat(peer.isAnswered(ping("peer"))).isTrue();
			assertThat(((SSLSocket) peer.socket()).getSession().getCreationTime()).isGreaterThan(between);
		}
	}

	@Test
	void aRevokedMemberIsRefusedUntilItIsReinstated() throws Exception {
		List<GossipNode> all = new ArrayList<>();
		for (String name : List.of("first", "second", "revoked")) {
			SSLContext context = this.authority.issue(name);
			all.add(this.nodes.started(TestNodes.patient(CLUSTER, name)
				.sslContext(() -> context)
				// A member whose certificate is refused fails only after this time.
				.set(Settings.TOLERATED_PAUSE, Duration.ofSeconds(1))
				.set(Settings.REVOCATION_INTERVAL, Duration.ofSeconds(1)), all.toArray(GossipNode[]::new)));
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

	@ParameterizedTest
	@EnumSource
	void withoutAListARefusingNodeAdmitsNobodyUntilTheStoreAnswers(WhenUnconfirmed choice) throws Exception {
		InMemoryStore store = new InMemoryStore(true);
		try (Revocations list = new Revocations(start("operator"), store)) {
			list.start();
			list.revoke("revoked", "key leaked");
		}
		store.setDown(true);
		SSLContext context = this.authority.issue("first");
		GossipNode node = this.nodes.node(TestNodes.patient(CLUSTER, "first")
			.sslContext(() -> context)
			.set(Settings.WHEN_UNCONFIRMED, choice)
			.set(Settings.REVOCATION_INTERVAL, Duration.ofSeconds(1)));
		try (Revocations list = new Revocations(node, store)) {
			list.start();
			node.start();
			assertThat(isAdmitted(node, "revoked")).isEqualTo(choice == WhenUnconfirmed.SERVE);
			GossipNode second = start("second", node);

			store.setDown(false);
			eventually("the list is read", () -> list.isRevoked("revoked"));
			eventually("a healthy member gets in", () -> isOneView(node, second));
			assertThat(isAdmitted(node, "revoked")).isFalse();

			store.setDown(true);
			int reads = store.reads();
			eventually("a read fails", () -> store.reads() > reads);
			assertThat(isAdmitted(node, "third")).isTrue();
		}
	}

	private boolean isAdmitted(GossipNode node, String name) {
		try (Intruder peer = Intruder.withCertificate(node, this.authority.issue(name))) {
			return peer.isAnswered(ping(name));
		}
		catch (IOException | GeneralSecurityException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Tag("slow")
	@Test
	void theExpiredCertificateOfASeedIsNoRefusal() throws Exception {
		SSLContext expired = this.authority.issue("seed", Duration.ofSeconds(3));
		GossipNode seed = this.nodes.started(TestNodes.patient(CLUSTER, "seed").sslContext(() -> expired));
		Instant end = Instant.now().plusSeconds(4);
		eventually("the certificate expires", () -> Instant.now().isAfter(end));
		GossipNode renewed = start("renewed", seed);
		assertThat(renewed.services().start().awaitJoinAttempt()).isFalse();
		eventually("the diagnosis",
				() -> TestNodes.relevantWarningsOf(renewed).toString().contains("expired certificate"));
		assertThat(renewed.awaitJoined(Duration.ZERO)).isFalse();
	}

	@Test
	@Tag("system") // macOS has no 127.0.0.2
	void manyConnectionsFromOneHostDoNotDisplaceAnother() throws Exception {
		GossipNode first = start("first");
		int port = first.diagnostics().boundPort();
		InetAddress other = InetAddress.getByName("127.0.0.2");
		List<Socket> flood = new ArrayList<>();
		try (Intruder newcomer = Intruder.withCertificate(first, this.authority.issue("newcomer"))) {
			for (int i = 0; i < 2 * TcpEndpoint.MAX_STRANGERS; i++) {
				flood.add(new Socket(LOOPBACK, port, other, 0));
			}
			eventually("the flood is cut", () -> dropsOf(first, "connections-limit") >= TcpEndpoint.MAX_STRANGERS);
			assertThat(newcomer.isAnswered(ping("newcomer"))).isTrue();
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
		assertThat(certificate.findExpiring(certificate.end().minus(Duration.ofMinutes(15)))).isEmpty();
		assertThat(certificate.findExpiring(certificate.end().minus(Duration.ofMinutes(10)))).isPresent();
	}

}
