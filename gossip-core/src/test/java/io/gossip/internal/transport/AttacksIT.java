package io.gossip.internal.transport;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;

import javax.net.ssl.SSLContext;

import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.ServiceMetadata;
import io.gossip.Zone;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.crypto.ConnectionHello;
import io.gossip.internal.protocol.wire.MemberRecord;
import io.gossip.internal.protocol.wire.MessageType;
import io.gossip.internal.protocol.wire.SnapshotShare;
import io.gossip.internal.security.LocalSecret;
import io.gossip.node.GossipNode;
import io.gossip.testing.TestAuthority;
import io.gossip.testing.TestKeys;
import io.gossip.testing.TestNodes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.gossip.testing.Eventually.eventually;
import static io.gossip.testing.TestNodes.dropsOf;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * The attacks that the table in the security guide rules out. As a control, each test
 * then delivers the same packet with the credentials of a member.
 */
class AttacksIT {

	private static final String CLUSTER = "orders";

	private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

	private final TestNodes nodes = new TestNodes();

	private GossipNode target;

	private GossipNode victim;

	private Queue<MemberEvent> events;

	@AfterEach
	void closeNodes() {
		this.nodes.close();
	}

	private void start(GossipConfig.Builder first, GossipConfig.Builder second) {
		this.target = this.nodes.started(first);
		this.victim = this.nodes.started(second, this.target);
		eventually("one view", () -> TestNodes.isOneView(this.target, this.victim));
		this.events = TestNodes.eventsOf(this.target, MemberEvent.class);
	}

	/**
	 * Joins, writes a value, invents an instance and reports that the victim has left.
	 */
	private byte[] attack() {
		Member member = this.victim.cluster().localMember();
		int incarnation = (int) TestNodes.statusOf(this.target, "victim").incarnation();
		Map<String, String> instance = Map.of(ServiceMetadata.SERVICE, "quotes", ServiceMetadata.OWNERSHIP, "keys");
		return Intruder.packet(CLUSTER, "evil", (packet) -> {
			packet.receiver(this.target.cluster().localMember().startId());
			packet.join(1, false, 1, SnapshotShare.ANY);
			packet.record(Intruder.member(CLUSTER, "evil", 5, instance), MemberState.ALIVE, 1, 0, 0);
			packet.record(Intruder.member(CLUSTER, "invented", 5, instance), MemberState.ALIVE, 1, 0, 0);
			packet.liveness(member.id().value(), MemberState.LEFT, incarnation + 100, member.startId(), 0, 0);
			packet.beginOther(MessageType.VALUES)
				.writeLong(1)
				.writeVarint(0)
				.writeLong(1)
				.writeBytes("\1\4mode\0forged".getBytes(StandardCharsets.UTF_8));
			packet.endOther();
		});
	}

	private void assertThatAttackFails(Intruder intruder, String drop) throws IOException {
		try (intruder) {
			assertThat(intruder.isAnswered(attack())).as("the intruder reads something").isFalse();
		}
		eventually("the attack has arrived", () -> dropsOf(this.target, drop) > 0);
		TestNodes.awaitStep(this.target);
		assertThat(this.target.cluster().view().all()).hasSize(2).noneMatch((status) -> status.incarnation() > 100);
		assertThat(this.target.cluster().values().all()).isEmpty();
	}

	private void assertThatAttackSucceeds(Intruder intruder) throws IOException {
		try (intruder) {
			assertThat(intruder.isAnswered(attack())).isTrue();
			eventually("the victim has left", () -> TestNodes.saw(this.events, MemberEvent.Left.class, "victim"));
			assertThat(this.target.cluster().view().members()).extracting(Member::name).contains("evil", "invented");
			assertThat(this.target.cluster().values().get("mode")).contains("forged");
		}
	}

	@Test
	void withoutTheKeyNobodyReadsJoinsWritesOrForges() throws Exception {
		start(TestNodes.patient(CLUSTER, "target").set(Settings.KEY, TestKeys.KEY),
				TestNodes.patient(CLUSTER, "victim").set(Settings.KEY, TestKeys.KEY));
		try (DatagramSocket socket = new DatagramSocket()) {
			byte[] attack = attack();
			socket.send(new DatagramPacket(attack, attack.length, LOOPBACK, this.target.diagnostics().boundPort()));
			eventually("the datagram has arrived", () -> dropsOf(this.target, "not-encrypted") > 0);
		}
		assertThatAttackFails(Intruder.withoutKey(this.target), "not-encrypted");
		assertThatAttackFails(Intruder.withKey(this.target, TestKeys.OTHER_KEY), "unknown-key");
		assertThatAttackSucceeds(Intruder.withKey(this.target, TestKeys.KEY));
	}

	@Test
	void inProtectedModeNobodyWithoutTheSecretReadsJoinsWritesOrForges() throws Exception {
		start(TestNodes.patient(CLUSTER, "target"), TestNodes.patient(CLUSTER, "victim"));
		assertThatAttackFails(Intruder.withoutKey(this.target), "not-encrypted");
		assertThatAttackFails(Intruder.withKey(this.target, TestKeys.KEY), "unknown-key");
		assertThatAttackSucceeds(Intruder.withKey(this.target, LocalSecret.obtain().key()));
	}

	@ParameterizedTest
	@CsvSource({ "true", "false" })
	void withAForeignOrRevokedCertificateNobodyReadsJoinsWritesOrForges(boolean isRevoked) throws Exception {
		TestAuthority authority = new TestAuthority("own");
		SSLContext first = authority.issue("target");
		SSLContext second = authority.issue("victim");
		SSLContext evil = authority.issue("evil");
		start(TestNodes.patient(CLUSTER, "target").sslContext(() -> first),
				TestNodes.patient(CLUSTER, "victim").sslContext(() -> second));
		this.target.services().refuseCertificates(isRevoked ? Set.of("evil") : Set.of());
		assertThatAttackFails(
				Intruder.withCertificate(this.target, isRevoked ? evil : new TestAuthority("foreign").issue("evil")),
				"not-trusted");
		this.target.services().refuseCertificates(Set.of());
		assertThatAttackSucceeds(Intruder.withCertificate(this.target, evil));
	}

	/** The third party answers with an error like Redis, or sends back what it gets. */
	@ParameterizedTest
	@CsvSource({ "false,false,false", "false,false,true", "true,false,false", "true,false,true", "true,true,false" })
	void aThirdPartyGetsNothingButAHello(boolean hasKey, boolean acceptsPlaintext, boolean echoes) throws Exception {
		GossipNode node = this.nodes.started(TestNodes.patient(CLUSTER, "target")
			.set(Settings.KEY, hasKey ? TestKeys.KEY : null)
			.set(Settings.ALLOW_UNENCRYPTED, !hasKey)
			.set(Settings.ACCEPT_PLAINTEXT, acceptsPlaintext));
		try (ServerSocket database = new ServerSocket(0, 50, LOOPBACK);
				Intruder intruder = hasKey ? Intruder.withKey(node, TestKeys.KEY) : Intruder.withoutKey(node)) {
			Map<String, String> lines = Map.of("text", "\r\nFLUSHALL\r\n");
			Member held = Intruder.member(CLUSTER, "invented", 5, lines);
			// The node shows the record that it holds to another start of that member.
			Member rival = new MemberRecord(held.id(), 6, held.name(), held.address().withPort(database.getLocalPort()),
					Zone.NONE, new TreeMap<>(), 1, 1, 1);
			for (Member member : List.of(held, rival)) {
				intruder.send(Intruder.packet(CLUSTER, "evil",
						(packet) -> packet.record(member, MemberState.ALIVE, 1, 0, 0)));
			}
			try (Socket accepted = Intruder.on(database.accept()).socket()) {
				byte[] hello = accepted.getInputStream().readNBytes(ConnectionHello.BYTES);
				assertThat(hello[0]).isEqualTo((byte) (hasKey ? 0x81 : 0x80));
				accepted.getOutputStream()
					.write(echoes ? hello : "-ERR unknown command\r\n".getBytes(StandardCharsets.US_ASCII));
				assertThat(accepted.getInputStream().readAllBytes()).isEmpty();
			}
		}
	}

}
