package io.gossip.internal.transport;

import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Random;

import io.gossip.config.AdvancedSettings;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.testing.CapturedLog;
import io.gossip.testing.Eventually;
import io.gossip.testing.SlowMachine;
import io.gossip.testing.TestKeys;
import io.gossip.testing.TestNodes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static io.gossip.testing.Eventually.eventually;
import static io.gossip.testing.TestNodes.dropsOf;
import static io.gossip.testing.TestNodes.isOneView;
import static org.assertj.core.api.Assertions.assertThat;

/** Peers that are no gossip nodes, and say nothing or send junk. */
class StrangersIT {

	private static final String CLUSTER = "strangers";

	private final TestNodes nodes = new TestNodes();

	private final Queue<Socket> sockets = new ArrayDeque<>();

	@AfterEach
	void close() throws IOException {
		this.nodes.close();
		for (Socket socket : this.sockets) {
			socket.close();
		}
	}

	@Test
	void connectionsOnWhichNobodySpeaksDoNotKeepOutJoiners() throws Exception {
		GossipNode first = this.nodes
			.started(TestNodes.patient(CLUSTER, "first").set(AdvancedSettings.IDLE_TIMEOUT, Duration.ofMinutes(10)));
		int connections = 3 * 256;
		for (int i = 0; i < connections; i++) {
			this.sockets.add(new Socket(InetAddress.getLoopbackAddress(), first.diagnostics().boundPort()));
			// Stays within the backlog of the socket, which macOS limits to 128.
			int due = i - TcpEndpoint.MAX_STRANGERS - 32;
			eventually("the node keeps up", () -> dropsOf(first, "connections-limit") >= due);
		}
		eventually("the oldest strangers are closed",
				() -> dropsOf(first, "connections-limit") == connections - TcpEndpoint.MAX_STRANGERS);
		GossipNode second = this.nodes.node(CLUSTER, "second", first);
		second.start();
		assertThat(second.awaitJoined(Eventually.LIMIT)).isTrue();
		eventually("one view", () -> isOneView(first, second));
		assertThat(this.sockets.element().getInputStream().read()).as("the oldest stranger is closed").isEqualTo(-1);
	}

	@Test
	void junkForANodeWithAKeyIsCountedAndCausesNoWarning() throws Exception {
		GossipNode node = this.nodes.started(TestNodes.patient(CLUSTER, "first").set(Settings.KEY, TestKeys.KEY));
		InetSocketAddress port = new InetSocketAddress(InetAddress.getLoopbackAddress(),
				node.diagnostics().boundPort());
		try (CapturedLog log = new CapturedLog(); DatagramSocket scanner = new DatagramSocket()) {
			for (int first = 0; first < 256; first++) {
				byte[] junk = new byte[100];
				new Random(first).nextBytes(junk);
				junk[0] = (byte) first;
				long before = allDropsOf(node);
				scanner.send(new DatagramPacket(junk, junk.length, port));
				try (Socket socket = new Socket(port.getAddress(), port.getPort())) {
					socket.getOutputStream().write(junk);
					eventually("the junk is counted", () -> allDropsOf(node) >= before + 2);
				}
			}
			assertThat(SlowMachine.unexplained(log.text().lines().toList())).isEmpty();
		}
		assertThat(TestNodes.relevantWarningsOf(node)).isEmpty();
	}

	@Test
	void noPeerWithoutAKeyMakesANodeAdviseAcceptingPlaintext() {
		GossipNode plain = this.nodes.started(TestNodes.patient(CLUSTER, "plain"));
		GossipNode node = this.nodes.node(TestNodes.patient(CLUSTER, "keyed").set(Settings.KEY, TestKeys.KEY),
				(builder) -> builder.seeds(TestNodes.addressOf(plain).toString()));
		node.start();
		eventually("a warning", () -> !TestNodes.relevantWarningsOf(node).isEmpty());
		assertThat(TestNodes.relevantWarningsOf(node)).singleElement()
			.asString()
			.contains("has no key")
			.doesNotContain("plaintext");
	}

	private static long allDropsOf(GossipNode node) {
		return node.diagnostics().status().drops().values().stream().mapToLong(Long::longValue).sum();
	}

}
