package io.gossip.benchmark;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.testing.Eventually;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.gossip.testing.Eventually.eventually;
import static io.gossip.testing.TestKeys.KEY;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Measures how long a node with the key takes to join while an outsider opens 500
 * connections a second to the seed, and sends nothing on them. One node joins every five
 * seconds, {@code benchmark.repetitions} times.
 */
@Tag("benchmark")
class SilentConnectionsBenchmark {

	private static final int JOINS = Integer.getInteger("benchmark.repetitions", 6);

	private static final int CONNECTIONS_PER_SECOND = 500;

	private static final int TICKS_PER_SECOND = 50;

	private final Queue<Socket> sockets = new ArrayDeque<>();

	private final AtomicInteger opened = new AtomicInteger();

	@Test
	void timeToJoin() throws Exception {
		ScheduledExecutorService outsider = Executors.newSingleThreadScheduledExecutor();
		try (LoopbackCluster cluster = new LoopbackCluster("n", (config) -> config.set(Settings.KEY, KEY))) {
			int port = cluster.add().diagnostics().boundPort();
			outsider.scheduleAtFixedRate(() -> openConnections(port), 0, 1000 / TICKS_PER_SECOND,
					TimeUnit.MILLISECONDS);
			List<Double> millis = new ArrayList<>();
			for (int join = 1; join <= JOINS; join++) {
				int connections = join * 5 * CONNECTIONS_PER_SECOND;
				eventually("five more seconds of connections", () -> this.opened.get() >= connections);
				LoopbackCluster.Stopwatch watch = new LoopbackCluster.Stopwatch();
				GossipNode node = cluster.add();
				assertThat(node.awaitJoined(Eventually.LIMIT)).isTrue();
				millis.add(watch.millis());
			}
			new FigureTable().row(JOINS + 1, "join during 500 silent connections a second", "ms", millis);
		}
		finally {
			outsider.shutdownNow();
			assertThat(outsider.awaitTermination(1, TimeUnit.MINUTES)).isTrue();
			for (Socket socket : this.sockets) {
				socket.close();
			}
		}
	}

	/** Opens the next connections, and closes the oldest ones on this side too. */
	private void openConnections(int port) {
		try {
			for (int i = 0; i < CONNECTIONS_PER_SECOND / TICKS_PER_SECOND; i++) {
				this.sockets.add(new Socket(InetAddress.getLoopbackAddress(), port));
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

}
