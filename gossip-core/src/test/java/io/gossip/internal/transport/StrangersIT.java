package io.gossip.internal.transport;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;

import io.gossip.config.AdvancedSettings;
import io.gossip.node.GossipNode;
import io.gossip.testing.Eventually;
import io.gossip.testing.TestNodes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import static io.gossip.testing.Eventually.eventually;
import static io.gossip.testing.TestNodes.dropsOf;
import static io.gossip.testing.TestNodes.isOneView;
import static org.assertj.core.api.Assertions.assertThat;

/** Peers that open connections and say nothing. */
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
		}
		eventually("the oldest strangers are closed",
				() -> dropsOf(first, "connections-limit") == connections - TcpEndpoint.STRANGERS_MAX);
		GossipNode second = this.nodes.node(CLUSTER, "second", first);
		second.start();
		assertThat(second.awaitJoined(Eventually.LIMIT)).isTrue();
		eventually("one view", () -> isOneView(first, second));
		assertThat(this.sockets.element().getInputStream().read()).as("the oldest stranger is closed").isEqualTo(-1);
	}

}
