package io.gossip.internal.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;

import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;

import io.gossip.Address;
import io.gossip.GossipException;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.NodeId;
import io.gossip.Zone;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.internal.protocol.MemberRecord;
import io.gossip.internal.protocol.wire.PacketEncoder;
import io.gossip.internal.protocol.wire.PacketHeader;
import io.gossip.internal.protocol.wire.PacketScratch;
import io.gossip.internal.protocol.wire.SnapshotShare;
import io.gossip.node.GossipNode;
import io.gossip.testing.Eventually;
import io.gossip.testing.TestAuthority;
import io.gossip.testing.TestNodes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static io.gossip.testing.Eventually.eventually;
import static io.gossip.testing.TestNodes.addressOf;
import static io.gossip.testing.TestNodes.dropsOf;
import static io.gossip.testing.TestNodes.isOneView;
import static io.gossip.testing.TestNodes.warningsOf;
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
		return this.nodes.node(TestNodes.patient(CLUSTER, name)
			.sslContext(context)
			.set(AdvancedSettings.KEY_LIFETIME, Duration.ofSeconds(2)), seeds);
	}

	/**
	 * Sends a frame over a connection with a certificate.
	 * @return whether the node answers before it closes the connection
	 */
	private static boolean isAnswered(GossipNode node, SSLContext context, byte[] frame) throws IOException {
		try (Socket socket = context.getSocketFactory()
			.createSocket(InetAddress.getLoopbackAddress(), node.diagnostics().boundPort())) {
			socket.setSoTimeout((int) Eventually.LIMIT.toMillis());
			socket.getOutputStream()
				.write(ByteBuffer.allocate(4 + frame.length).putInt(frame.length).put(frame).array());
			socket.getOutputStream().flush();
			return socket.getInputStream().read() >= 0;
		}
		catch (SocketException | SSLException ex) {
			// The node has closed the connection while this end was still writing.
			return false;
		}
	}

	/** Returns the question of a new node for the keys. */
	private static byte[] question(String name) {
		return ByteBuffer.allocate(27)
			.put((byte) 0x82)
			.put((byte) 0)
			.putInt(PacketHeader.clusterIdOf(CLUSTER))
			.putLong(0)
			.putLong(NodeId.ofName(CLUSTER, name).value())
			.array();
	}

	private static byte[] join(String name) {
		Member joiner = new MemberRecord(NodeId.ofName(CLUSTER, name), 5, name, Address.ofIpv4(0x7F000001, 5),
				new Zone(""), new TreeMap<>(), 1, 1, 1);
		PacketEncoder packet = new PacketEncoder(new PacketScratch(1400), PacketHeader.clusterIdOf(CLUSTER));
		packet.start(1400, 0, joiner.id().value(), joiner.startId(), 1);
		packet.join(1, false, 1, SnapshotShare.ANY);
		packet.record(joiner, MemberState.ALIVE, 1, 0, 0);
		return Arrays.copyOf(packet.buffer(), packet.length());
	}

	@Test
	void onlyTheNodeThatTheCertificateNamesGetsKeysAndJoins() throws Exception {
		SSLContext own = this.authority.issue("first");
		GossipNode first = node("first", () -> own);
		first.start();
		SSLContext other = this.authority.issue("other");
		assertThat(isAnswered(first, other, question("stranger"))).isFalse();
		assertThat(isAnswered(first, other, join("stranger"))).isFalse();
		eventually("both are counted", () -> dropsOf(first, "not-trusted") == 2);
		assertThat(first.cluster().view().all()).hasSize(1);
		assertThat(isAnswered(first, other, question("other"))).isTrue();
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
	void aNewCertificateForAnotherNameIsNotUsed() throws Exception {
		AtomicReference<SSLContext> current = new AtomicReference<>(this.authority.issue("first"));
		GossipNode first = node("first", current::get);
		first.start();
		current.set(this.authority.issue("another"));
		eventually("a warning", () -> warningsOf(first).stream()
			.anyMatch((warning) -> warning.startsWith("The new certificate cannot be used, so the old one stays.")));
		SSLContext next = this.authority.issue("second");
		GossipNode second = node("second", () -> next, first);
		second.start();
		eventually("others still join through this node", () -> isOneView(first, second));
	}

	@Test
	void aRefusedCertificateStaysAWarningUntilAValidOneReplacesIt() throws Exception {
		AtomicReference<SSLContext> current = new AtomicReference<>(this.authority.issueNearlyExpired("first"));
		GossipNode first = node("first", current::get);
		first.start();
		current.set(this.authority.issue("another"));
		eventually("both warnings", () -> {
			String warnings = String.join(" ", warningsOf(first));
			return warnings.contains("The new certificate cannot be used")
					&& warnings.contains("The certificate of this node expires on");
		});
		current.set(this.authority.issue("first"));
		eventually("no warning", () -> warningsOf(first).isEmpty());
	}

	@Test
	void sixNodesRefuseAnotherNameAndRenewTheirKeysAndACertificate() throws Exception {
		List<GossipNode> running = new ArrayList<>();
		AtomicReference<SSLContext> renewed = new AtomicReference<>(this.authority.issue("node-0"));
		for (int i = 0; i < 6; i++) {
			SSLContext own = (i > 0) ? this.authority.issue("node-" + i) : renewed.get();
			GossipNode node = node("node-" + i, (i > 0) ? () -> own : renewed::get, running.toArray(GossipNode[]::new));
			node.start();
			running.add(node);
		}
		GossipNode[] all = running.toArray(GossipNode[]::new);
		eventually("one view", () -> isOneView(all));
		SSLContext other = this.authority.issue("other");
		for (GossipNode node : running) {
			assertThat(isAnswered(node, other, question("stranger"))).isFalse();
			assertThat(isAnswered(node, other, join("stranger"))).isFalse();
			eventually("both are counted", () -> dropsOf(node, "not-trusted") == 2);
		}
		renewed.set(this.authority.issue("node-0"));
		Set<String> keys = new HashSet<>();
		eventually("two new keys", () -> {
			keys.add(all[5].diagnostics().security().key());
			return keys.size() == 3;
		});
		eventually("all use the same key",
				() -> running.stream().map((node) -> node.diagnostics().security().key()).distinct().count() == 1);
		eventually("nobody is suspected", () -> TestNodes.isHealthy(all));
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
