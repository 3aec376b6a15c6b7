package io.gossip.boot.revocation;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.gossip.Subscription;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.config.WhenUnconfirmed;
import io.gossip.node.GossipNode;
import io.gossip.revocation.RevocationStore;
import io.gossip.revocation.Revocations;
import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;

/** Many real nodes in this process that share a store. */
final class RevocationFleet implements AutoCloseable {

	private final List<GossipNode> gossipNodes = new ArrayList<>();

	private final List<Revocations> nodes = new ArrayList<>();

	private final Supplier<RevocationStore> stores;

	private final Duration interval;

	private final Duration maxAge;

	private final @Nullable Path folder;

	/**
	 * Creates a fleet without nodes.
	 * @param stores creates the store of each node
	 * @param folder the state directory of all nodes, null for none. Many nodes that
	 * write to one disk at the same time would delay each other
	 */
	RevocationFleet(Supplier<RevocationStore> stores, Duration interval, Duration maxAge, @Nullable Path folder) {
		this.stores = stores;
		this.interval = interval;
		this.maxAge = maxAge;
		this.folder = folder;
	}

	/** Starts nodes and waits until they see each other. */
	void startTogether(int count) {
		for (int i = 0; i < count; i++) {
			start(WhenUnconfirmed.SERVE,
					(i > 0) ? this.gossipNodes.get(0).cluster().localMember().address().toString() : null);
		}
		TestNode.await("one view",
				() -> this.gossipNodes.stream().allMatch((node) -> node.cluster().view().size() == count));
	}

	/** Starts nodes that hear nobody. */
	void startAlone(int count, WhenUnconfirmed whenUnconfirmed) {
		for (int i = 0; i < count; i++) {
			start(whenUnconfirmed, null);
		}
	}

	private void start(WhenUnconfirmed whenUnconfirmed, @Nullable String seed) {
		GossipConfig config = GossipConfig.builder()
			.set(Settings.CLUSTER, "fleet")
			.set(Settings.NODE_NAME, "node-" + this.nodes.size())
			.set(Settings.STATE_DIRECTORY, this.folder)
			.set(Settings.BIND_ADDRESS, "127.0.0.1")
			.set(Settings.PORT, 0)
			.set(Settings.TOLERATED_PAUSE, Duration.ofMinutes(10))
			.set(Settings.REVOCATION_INTERVAL, this.interval)
			.set(Settings.REVOCATION_MAX_AGE, this.maxAge)
			.set(Settings.WHEN_UNCONFIRMED, whenUnconfirmed)
			.build();
		GossipNode node = GossipNode.builder()
			.config(config)
			.seeds((seed != null) ? new String[] { seed } : new String[0])
			.build();
		this.gossipNodes.add(node);
		node.start();
		Revocations revocations = new Revocations(node, this.stores.get());
		this.nodes.add(revocations);
		revocations.start();
	}

	Revocations node(int index) {
		return this.nodes.get(index);
	}

	GossipNode gossipNode(int index) {
		return this.gossipNodes.get(index);
	}

	/** Replaces the revocations of a node by new ones, as a restart does. */
	Revocations restart(int index) {
		this.nodes.get(index).close();
		Revocations restarted = new Revocations(this.gossipNodes.get(index), this.stores.get());
		this.nodes.set(index, restarted);
		restarted.start();
		return restarted;
	}

	/**
	 * Makes a decision and returns after how many milliseconds the last node enforces it.
	 * @param decision the decision
	 * @param isEnforced whether a node enforces it
	 */
	double millisUntilAll(Runnable decision, Predicate<Revocations> isEnforced) throws InterruptedException {
		CountDownLatch latch = new CountDownLatch(this.nodes.size());
		List<Subscription> subscriptions = new ArrayList<>();
		for (Revocations node : this.nodes) {
			boolean[] isCounted = new boolean[1];
			subscriptions.add(node.observe(() -> {
				synchronized (isCounted) {
					if (!isCounted[0] && isEnforced.test(node)) {
						isCounted[0] = true;
						latch.countDown();
					}
				}
			}));
		}
		long startNanos = System.nanoTime();
		decision.run();
		assertThat(latch.await(60, TimeUnit.SECONDS)).as("all nodes enforce the decision").isTrue();
		double millis = (System.nanoTime() - startNanos) / 1e6;
		subscriptions.forEach(Subscription::close);
		return millis;
	}

	/** Returns after how many milliseconds a condition holds for all nodes. */
	double awaitAll(Predicate<Revocations> condition) {
		long startNanos = System.nanoTime();
		TestNode.await("all nodes", () -> this.nodes.stream().allMatch(condition));
		return (System.nanoTime() - startNanos) / 1e6;
	}

	static byte[] hint(long version) {
		return ByteBuffer.allocate(Long.BYTES).putLong(version).array();
	}

	@Override
	public void close() {
		this.nodes.forEach(Revocations::close);
		this.gossipNodes.forEach(GossipNode::close);
	}

}
