package io.gossip.node;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;

import io.gossip.ClusterValues;
import io.gossip.GossipCluster;
import io.gossip.NodeEvent;
import io.gossip.NodePhase;
import io.gossip.config.Settings;
import io.gossip.spi.SharedEventLoop;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoopGroup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/** Checks that the node's background work survives what applications do to it. */
class MisbehavingCallbacksIT {

	private static final long SECONDS = 30;

	@Test
	void continuationsThatWaitForFurtherStagesDoNotStarveThem() throws Exception {
		EventLoopGroup loop = new DefaultEventLoop();
		try (GossipNode node = GossipNode.builder().standalone().eventLoop(new SharedEventLoop(loop)).start()) {
			ClusterValues values = node.cluster().values();
			// Holding the node thread keeps the stages incomplete until they are chained.
			CompletableFuture<Void> chained = new CompletableFuture<>();
			loop.execute(chained::join);
			CountDownLatch done = new CountDownLatch(8);
			for (int i = 0; i < 8; i++) {
				var unused = values.putAsync("a" + i, "1")
					.thenRun(() -> values.putAsync("b", "2").toCompletableFuture().join())
					.thenRun(done::countDown);
			}
			chained.complete(null);
			assertThat(done.await(SECONDS, TimeUnit.SECONDS)).isTrue();
		}
		finally {
			loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
		}
	}

	@Test
	void eventsArriveOnceAThreadCanBeStartedAgain() throws Exception {
		AtomicBoolean isExhausted = new AtomicBoolean(true);
		CountDownLatch joined = new CountDownLatch(1);
		try (GossipNode node = GossipNode.builder().standalone().threadFactory((task) -> {
			if (isExhausted.get()) {
				throw new OutOfMemoryError("unable to create native thread");
			}
			return new Thread(task);
		}).build()) {
			node.cluster().subscribe(NodeEvent.PhaseChanged.class, (event) -> joined.countDown());
			node.start();
			node.cluster().values().put("the node thread", "has published the events");
			isExhausted.set(false);
			assertThat(joined.await(SECONDS, TimeUnit.SECONDS)).isTrue();
		}
	}

	@Test
	void anExceptionThatCannotBeLoggedDoesNotStopTheQueue() throws Exception {
		CountDownLatch seen = new CountDownLatch(2);
		try (GossipNode node = GossipNode.builder().standalone().start()) {
			ClusterValues values = node.cluster().values();
			values.subscribe((change) -> {
				throw new Unprintable();
			});
			values.subscribe((change) -> seen.countDown());
			values.put("a", "1");
			values.put("b", "2");
			assertThat(seen.await(SECONDS, TimeUnit.SECONDS)).isTrue();
		}
	}

	@Test
	void aSecondCloseWaitsUntilTheListenersHaveEnded() throws Exception {
		GossipNode node = GossipNode.builder().standalone().start();
		CountDownLatch closing = new CountDownLatch(1);
		CompletableFuture<Void> interrupted = new CompletableFuture<>();
		node.cluster().subscribe(NodeEvent.PhaseChanged.class, (event) -> {
			if (event.phase() == NodePhase.STOPPED) {
				closing.countDown();
				try {
					new CountDownLatch(1).await();
				}
				catch (InterruptedException ex) {
					interrupted.complete(null);
				}
			}
		});
		Thread first = new Thread(node::close);
		first.start();
		assertThat(closing.await(SECONDS, TimeUnit.SECONDS)).isTrue();
		node.close();
		assertThat(interrupted).isDone();
		first.join();
	}

	@Test
	void aMetadataChangeWithinAnotherIsRejectedRatherThanLost() {
		try (GossipNode node = GossipNode.builder().standalone().start()) {
			GossipCluster cluster = node.cluster();
			assertThatIllegalStateException()
				.isThrownBy(() -> cluster.updateMetadata((metadata) -> cluster.putMetadata("a", "1")))
				.withMessageContaining("from within another change");
			cluster.putMetadata("a", "2");
			assertThat(cluster.localMember().metadata()).containsEntry("a", "2");
		}
	}

	@Test
	void aStandaloneNodeLeavesTheStateDirectoryAlone(@TempDir Path folder) {
		Path directory = folder.resolve("state");
		GossipNode.builder().standalone().name("one").set(Settings.STATE_DIRECTORY, directory).start().close();
		assertThat(directory).doesNotExist();
	}

	@SuppressWarnings({ "serial", "OverrideThrowableToString" })
	private static final class Unprintable extends RuntimeException {

		@Override
		public String getMessage() {
			throw new IllegalStateException("no message");
		}

	}

}
