package io.gossip.internal.transport;

import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.AtomicReferenceArray;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;

import io.gossip.Codec;
import io.gossip.GossipException;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.NodePhase;
import io.gossip.Topic;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.protocol.wire.SnapshotShare;
import io.gossip.node.GossipNode;
import io.gossip.testing.Eventually;
import io.gossip.testing.TestAuthority;
import io.gossip.testing.TestNodes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.gossip.testing.Eventually.eventually;
import static io.gossip.testing.TestNodes.addressOf;
import static io.gossip.testing.TestNodes.dropsOf;
import static io.gossip.testing.TestNodes.isOneView;
import static io.gossip.testing.TestNodes.relevantWarningsOf;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Nodes that have certificates instead of a shared key, on real sockets. */
class CertificateIT {

	private static final String CLUSTER = "orders";

	private final TestNodes nodes = new TestNodes();

	private final TestAuthority authority = new TestAuthority("own");

	@AfterEach
	void closeNodes() {
		this.nodes.close();
	}

	private GossipNode node(String name, Supplier<SSLContext> context, GossipNode... seeds) {
		return this.nodes.node(TestNodes.patient(CLUSTER, name).sslContext(context), seeds);
	}

	/** Returns whether the node answers a frame before it closes the connection. */
	private static boolean isAnswered(GossipNode node, SSLContext context, byte[] frame) throws IOException {
		try (Intruder peer = Intruder.withCertificate(node, context)) {
			return peer.isAnswered(frame);
		}
	}

	private static byte[] join(String name) {
		return Intruder.packet(CLUSTER, name, (packet) -> {
			packet.join(1, false, 1, SnapshotShare.ANY);
			packet.record(Intruder.member(CLUSTER, name, 5, Map.of()), MemberState.ALIVE, 1, 0, 0);
		});
	}

	/** Starts nodes with the current bundles, and waits until they are a cluster. */
	private GossipNode[] cluster(AtomicReferenceArray<SSLContext> bundles) {
		List<GossipNode> running = new ArrayList<>();
		for (int i = 0; i < bundles.length(); i++) {
			int index = i;
			running.add(this.nodes.started(TestNodes.patient(CLUSTER, "node-" + i).sslContext(() -> bundles.get(index)),
					running.toArray(GossipNode[]::new)));
		}
		GossipNode[] all = running.toArray(GossipNode[]::new);
		eventually("one view", () -> isOneView(all));
		return all;
	}

	private SSLContext[] issue(int count) throws Exception {
		SSLContext[] contexts = new SSLContext[count];
		for (int i = 0; i < count; i++) {
			contexts[i] = this.authority.issue("node-" + i);
		}
		return contexts;
	}

	@Test
	void onlyTheNodeThatTheCertificateNamesJoins() throws Exception {
		SSLContext own = this.authority.issue("first");
		GossipNode first = node("first", () -> own);
		first.start();
		SSLContext other = this.authority.issue("other");
		assertThat(isAnswered(first, other, join("stranger"))).isFalse();
		eventually("it is counted", () -> dropsOf(first, "not-trusted") == 1);
		assertThat(first.cluster().view().all()).hasSize(1);
		assertThat(isAnswered(first, other, join("other"))).isTrue();
		eventually("it has joined", () -> first.cluster().view().all().size() == 2);
	}

	@Test
	void aNodeWithACertificateOfAnotherAuthorityNeverJoinsAndSaysWhy() throws Exception {
		SSLContext own = this.authority.issue("first");
		GossipNode first = node("first", () -> own);
		first.start();
		SSLContext foreign = new TestAuthority("foreign").issue("second");
		GossipNode second = node("second", () -> foreign, first);
		second.start();
		assertThatExceptionOfType(GossipException.NotTrusted.class)
			.isThrownBy(() -> second.awaitJoined(Eventually.LIMIT))
			.withMessageContaining(addressOf(first) + " has a certificate that this node does not trust");
		assertThat(first.cluster().view().all()).hasSize(1);
	}

	@Test
	void theWaitForTheJoinThrowsUntilTheSeedTrustsTheNode() throws Exception {
		SSLContext own = this.authority.issue("first");
		GossipNode first = node("first", () -> own);
		first.start();
		AtomicReference<SSLContext> context = new AtomicReference<>(new TestAuthority("foreign").issue("second"));
		GossipNode second = this.nodes.node(TestNodes.patient(CLUSTER, "second")
			.sslContext(context::get)
			.set(Settings.JOIN_TIMEOUT, Duration.ofSeconds(1)), first);
		second.start();
		eventually("it works alone", () -> second.phase() == NodePhase.JOINED);
		assertThatExceptionOfType(GossipException.NotTrusted.class)
			.isThrownBy(() -> second.awaitJoined(Eventually.LIMIT));
		context.set(this.authority.issue("second"));
		eventually("it sees its seed", () -> second.cluster().view().size() == 2);
		// This call waits until the node has finished the step that changed its view.
		second.announcePause(Duration.ofMillis(1));
		assertThat(second.awaitJoined(Eventually.LIMIT)).isTrue();
	}

	@Test
	void aNodeWithoutACertificateLearnsThatItsSeedHasOne() throws Exception {
		SSLContext own = this.authority.issue("first");
		GossipNode first = node("first", () -> own);
		first.start();
		GossipNode second = this.nodes.node(TestNodes.patient(CLUSTER, "second"), first);
		second.start();
		eventually("a warning", () -> relevantWarningsOf(second).stream()
			.anyMatch(
					(warning) -> warning.startsWith(addressOf(first) + " is not a gossip port, or uses certificates")));
		eventually("the drop is counted", () -> dropsOf(second, "malformed") > 0);
		assertThat(first.cluster().view().all()).hasSize(1);
	}

	@Test
	void aNewCertificateForAnotherNameIsNotUsed() throws Exception {
		AtomicReference<SSLContext> current = new AtomicReference<>(this.authority.issue("first"));
		GossipNode first = node("first", current::get);
		first.start();
		current.set(this.authority.issue("another"));
		eventually("a warning", () -> relevantWarningsOf(first).stream()
			.anyMatch((warning) -> warning
				.startsWith("The new certificate cannot be used, so the old one stays, as does the old truststore.")));
		SSLContext next = this.authority.issue("second");
		GossipNode second = node("second", () -> next, first);
		second.start();
		eventually("others still join through this node", () -> isOneView(first, second));
	}

	@Tag("slow")
	@Test
	void aRefusedCertificateStaysAWarningUntilAValidOneReplacesIt() throws Exception {
		AtomicReference<SSLContext> current = new AtomicReference<>(this.authority.issueNearlyExpired("first"));
		GossipNode first = node("first", current::get);
		first.start();
		current.set(this.authority.issue("another"));
		eventually("both warnings", () -> {
			String warnings = String.join(" ", relevantWarningsOf(first));
			return warnings.contains("The new certificate cannot be used")
					&& warnings.contains("The certificate of this node expires on");
		});
		current.set(this.authority.issue("first"));
		eventually("no warning", () -> relevantWarningsOf(first).isEmpty());
	}

	@Test
	void theWarningNamesAnIntermediateAuthorityThatExpiresBeforeTheCertificate() throws Exception {
		SSLContext context = new TestAuthority("issuing", this.authority, Duration.ofDays(2)).issue("first");
		GossipNode first = node("first", () -> context);
		first.start();
		eventually("a warning", () -> !relevantWarningsOf(first).isEmpty());
		assertThat(relevantWarningsOf(first)).singleElement()
			.asString()
			.contains("'CN=issuing-authority'", "expires on");
	}

	@Tag("slow")
	@Test
	void aRenewedCertificateThatIsEarlyIsUsedOnceItIsValid() throws Exception {
		AtomicReference<SSLContext> current = new AtomicReference<>(this.authority.issueNearlyExpired("first"));
		GossipNode first = node("first", current::get);
		first.start();
		eventually("the old one ends soon", () -> !relevantWarningsOf(first).isEmpty());
		current.set(this.authority.issueEarly("first", Duration.ofSeconds(4)));
		eventually("the new one is in use", () -> relevantWarningsOf(first).isEmpty());
	}

	@Test
	void aNodeThatLeavesHandsItsValuesOver() throws Exception {
		GossipNode[] both = cluster(new AtomicReferenceArray<>(issue(2)));
		IntStream.range(0, 150).forEach((i) -> both[1].cluster().values().put("key-" + i, "v".repeat(300)));
		both[1].close();
		eventually("all arrive", () -> both[0].cluster().values().all().size() == 150);
	}

	@Test
	void reloadingAllBundlesAtOnceLosesNoMessage() throws Exception {
		AtomicReferenceArray<SSLContext> bundles = new AtomicReferenceArray<>(issue(4));
		SSLContext[] renewed = issue(4);
		GossipNode[] all = cluster(bundles);
		AtomicLong received = new AtomicLong();
		List<Topic<String>> topics = Stream.of(all)
			.map((node) -> node.cluster().topic("orders", Codec.string()))
			.toList();
		topics.forEach((topic) -> topic.subscribe((message) -> received.incrementAndGet()));
		AtomicLong sent = new AtomicLong();
		try (Intruder witness = Intruder.withCertificate(all[0], this.authority.issue("witness"))) {
			assertThat(witness.isAnswered(Intruder.packet(CLUSTER, "witness", (packet) -> packet.ping(1)))).isTrue();
			CompletableFuture<Void> reloaded = CompletableFuture.runAsync(
					() -> eventually("the reload", () -> witness.receive() == null),
					(task) -> TestNodes.daemons("witness").newThread(task).start());
			IntStream.range(0, all.length).forEach((i) -> bundles.set(i, renewed[i]));
			for (int roundsLeft = 300; roundsLeft > 0; roundsLeft -= reloaded.isDone() ? 1 : 0) {
				for (int i = 0; i < all.length; i++) {
					topics.get(i).send(all[(i + 1) % all.length].cluster().localMember(), "order");
					sent.incrementAndGet();
				}
			}
			reloaded.join();
		}
		eventually("all have arrived", () -> received.get() == sent.get());
		eventually("nobody is suspected", () -> TestNodes.isHealthy(all));
	}

	@Test
	void aCrashIsNoticedDespiteALongToleratedPauseAndNoUdpPortIsOpen() throws Exception {
		GossipNode[] all = cluster(new AtomicReferenceArray<>(issue(3)));
		new DatagramSocket(all[0].diagnostics().boundPort(), InetAddress.getLoopbackAddress()).close();
		TestNodes.connect(all[0], all[2]);
		TestNodes.connect(all[1], all[2]);
		TestNodes.crash(all[2]);
		eventually("it has failed", () -> TestNodes.holds(all[0], "node-2", MemberState.FAILED));
		assertThat(relevantWarningsOf(all[0])).isEmpty();
	}

	/** The peer then refuses connections, as a crashed process would. */
	@Tag("slow")
	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void aConnectionThatTlsEndsIsNoEvidenceOfACrash(boolean completesHandshake) throws Exception {
		SSLContext own = this.authority.issue("first");
		SSLContext other = this.authority.issue("other");
		GossipNode node = this.nodes
			.started(TestNodes.withDefaultDetection(TestNodes.patient(CLUSTER, "first")).sslContext(() -> own));
		ServerSocket server = completesHandshake
				? other.getServerSocketFactory().createServerSocket(0, 50, InetAddress.getLoopbackAddress())
				: new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
		try (server; Intruder peer = Intruder.withCertificate(node, other)) {
			Member member = Intruder.member(CLUSTER, "other", server.getLocalPort(), Map.of());
			peer.send(Intruder.packet(CLUSTER, "other", (packet) -> packet.record(member, MemberState.ALIVE, 1, 0, 0)));
			try (Socket accepted = server.accept()) {
				server.close();
				if (accepted instanceof SSLSocket tls) {
					tls.startHandshake();
					tls.shutdownOutput();
					tls.getInputStream().readAllBytes();
				}
			}
		}
		eventually("it is suspected", () -> TestNodes.holds(node, "other", MemberState.SUSPECT));
		eventually("it stays unanswered", () -> dropsOf(node, "silent-address") > 0);
		assertThat(TestNodes.statusOf(node, "other").state()).isEqualTo(MemberState.SUSPECT);
	}

	@Tag("slow")
	@Test
	void aMemberWhoseCertificateHasExpiredIsOutUntilItIsRenewed() throws Exception {
		SSLContext own = this.authority.issue("first");
		GossipNode first = this.nodes.started(TestNodes.patient(CLUSTER, "first").sslContext(() -> own));
		AtomicReference<SSLContext> bundle = new AtomicReference<>(this.authority.issue("second"));
		GossipNode second = this.nodes.started(TestNodes.fast(CLUSTER, "second").sslContext(bundle::get), first);
		eventually("one view", () -> isOneView(first, second));
		bundle.set(this.authority.issue("second", Duration.ofSeconds(5)));
		eventually("it is out",
				() -> TestNodes.holds(first, "second", MemberState.FAILED) && dropsOf(first, "not-trusted") > 0);
		bundle.set(this.authority.issue("second"));
		eventually("it is back", () -> TestNodes.isHealthy(first, second));
	}

	@Test
	void aNodeWarnsBeforeTheClusterOutgrowsItsConnections() throws Exception {
		GossipNode[] others = cluster(new AtomicReferenceArray<>(issue(4)));
		SSLContext context = this.authority.issue("limited");
		GossipNode limited = this.nodes.started(TestNodes.patient(CLUSTER, "limited")
			.sslContext(() -> context)
			.set(AdvancedSettings.MAX_CONNECTIONS, 10), others);
		eventually("a warning", () -> relevantWarningsOf(limited).stream()
			.anyMatch((warning) -> warning.contains("max-connections (10) suffices for 5 members")));
		others[3].close();
		eventually("no warning", () -> relevantWarningsOf(limited).isEmpty());
	}

	@Test
	void aProxyThatResetsTheConnectionIsNotSaidToHaveAnUntrustedCertificate() throws Exception {
		SSLContext context = this.authority.issue("first");
		GossipConfig config = TestNodes.patient(CLUSTER, "first").sslContext(() -> context).build();
		try (ServerSocket proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
				GossipNode node = GossipNode.builder()
					.config(config)
					.seeds("127.0.0.1:" + proxy.getLocalPort())
					.build()) {
			proxy.setSoTimeout((int) Eventually.LIMIT.toMillis());
			node.start();
			for (int i = 0; i < 10; i++) {
				try (Socket accepted = proxy.accept()) {
					accepted.setSoLinger(true, 0);
				}
			}
			assertThat(node.diagnostics().status().warnings()).noneMatch((warning) -> warning.contains("certificate"));
			assertThat(node.diagnostics().status().drops()).doesNotContainKey("not-trusted");
		}
	}

}
