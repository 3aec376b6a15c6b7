package io.gossip.internal.transport;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.gossip.config.AdvancedSettings;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.testing.TestNodes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.gossip.testing.Eventually.eventually;
import static io.gossip.testing.Eventually.result;
import static io.gossip.testing.TestNodes.dropsOf;
import static io.gossip.testing.TestNodes.isOneView;
import static org.assertj.core.api.Assertions.assertThat;

/** Peers that open connections and say nothing. */
class StrangersIT {

	private static final String CLUSTER = "strangers";

	private static final int STRANGERS_MAX = 64;

	private final TestNodes nodes = new TestNodes();

	private static final String KEY = "AwoRGB8mLTQ7QklQV15lbHN6gYiPlp2kq7K5wMfO1dw=";

	private static final int CONNECTIONS_PER_SECOND = 500;

	private static final int TICKS_PER_SECOND = 50;

	private final Queue<Socket> sockets = new ArrayDeque<>();

	private final AtomicInteger opened = new AtomicInteger();

	@AfterEach
	void close() throws IOException {
		this.nodes.close();
		for (Socket socket : this.sockets) {
			socket.close();
		}
	}

	private GossipNode encrypted(String name, GossipNode... seeds) {
		return this.nodes.node(TestNodes.withDefaultDetection(TestNodes.fast(CLUSTER, name))
			.set(AdvancedSettings.JOIN_INITIAL_RETRY_INTERVAL, null)
			.set(AdvancedSettings.JOIN_MAX_RETRY_INTERVAL, null)
			.set(AdvancedSettings.JOIN_ATTEMPT_TIMEOUT, null)
			.set(Settings.KEY, KEY), seeds);
	}

	/** Opens the next connections, and closes the oldest ones on this side too. */
	private void openConnections(InetSocketAddress to) {
		try {
			for (int i = 0; i < CONNECTIONS_PER_SECOND / TICKS_PER_SECOND; i++) {
				this.sockets.add(new Socket(to.getAddress(), to.getPort()));
				this.opened.incrementAndGet();
			}
			while (this.sockets.size() > CONNECTIONS_PER_SECOND) {
				this.sockets.remove().close();
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
	}

	@Test
	@Tag("gate")
	void duringAMinuteOf500SilentConnectionsASecondNodesWithTheKeyJoinWithinTwoSeconds() throws Exception {
		GossipNode first = encrypted("first");
		first.start();
		InetSocketAddress address = new InetSocketAddress(InetAddress.getLoopbackAddress(),
				first.diagnostics().boundPort());
		List<Duration> joined = new ArrayList<>();
		ScheduledExecutorService stranger = Executors.newSingleThreadScheduledExecutor();
		try {
			stranger.scheduleAtFixedRate(() -> openConnections(address), 0, 1000 / TICKS_PER_SECOND,
					TimeUnit.MILLISECONDS);
			for (int newcomer = 1; newcomer <= 12; newcomer++) {
				int connections = newcomer * 5 * CONNECTIONS_PER_SECOND;
				eventually("five more seconds of connections", () -> this.opened.get() >= connections);
				GossipNode node = encrypted("newcomer-" + newcomer, first);
				long startNanos = System.nanoTime();
				node.start();
				result(node.joined());
				joined.add(Duration.ofNanos(System.nanoTime() - startNanos));
			}
		}
		finally {
			stranger.shutdownNow();
			assertThat(stranger.awaitTermination(10, TimeUnit.SECONDS)).isTrue();
		}
		assertThat(joined).allMatch((time) -> time.compareTo(Duration.ofSeconds(2)) < 0);
	}

	@Test
	void connectionsOnWhichNobodySpeaksDoNotKeepOutJoiners() throws Exception {
		GossipNode first = this.nodes.node(CLUSTER, "first");
		first.start();
		int connections = 3 * 256;
		for (int i = 0; i < connections; i++) {
			this.sockets.add(new Socket(InetAddress.getLoopbackAddress(), first.diagnostics().boundPort()));
		}
		eventually("the oldest strangers are closed",
				() -> dropsOf(first, "connections-limit") == connections - STRANGERS_MAX);
		GossipNode second = this.nodes.node(CLUSTER, "second", first);
		second.start();
		result(second.joined());
		eventually("one view", () -> isOneView(first, second));
		assertThat(this.sockets.element().getInputStream().read()).as("the oldest stranger is closed").isEqualTo(-1);
	}

}
