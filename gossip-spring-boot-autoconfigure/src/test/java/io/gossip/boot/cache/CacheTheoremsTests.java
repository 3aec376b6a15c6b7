package io.gossip.boot.cache;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

import io.gossip.simulator.LinkProfile;
import io.gossip.simulator.Partition;
import io.gossip.simulator.SimulatedNode;
import io.gossip.simulator.Simulation;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Three nodes cache the values of one database, and change them. One packet in five is
 * lost, the network is partitioned for a minute, and one node restarts.
 */
class CacheTheoremsTests {

	private static final int KEYS = 500;

	private static final Duration STEP = Duration.ofMillis(50);

	private static final long OLD_NANOS_MAX = 5_000_000_000L;

	private final List<List<Long>> changes = new ArrayList<>();

	private final List<Node> nodes = new ArrayList<>();

	private Simulation world;

	private RandomGenerator random;

	private boolean isCut;

	private long agreedNanos;

	private long oldestNanos;

	private int evictions;

	private int hits;

	private int misses;

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3, 4, 5, 6, 7, 8, 9, 10 })
	void noOldValueStaysForFiveSecondsAfterTheViewsAgree(long seed) {
		play(seed, true);
		System.out.printf("seed %d: %d evictions, %.0f %% hits, oldest value %.2f s%n", seed, this.evictions,
				100.0 * this.hits / (this.hits + this.misses), this.oldestNanos / 1e9);
		assertThat(this.evictions).isGreaterThan(10_000);
		assertThat(this.oldestNanos).isLessThan(OLD_NANOS_MAX);
		assertThat(this.hits).isGreaterThan(this.misses);
	}

	@Test
	void withoutSharedEvictionsThereAreOldValues() {
		play(1, false);
		assertThat(this.oldestNanos).isGreaterThan(10 * OLD_NANOS_MAX);
	}

	private void play(long seed, boolean isSharing) {
		this.world = Simulation.builder().nodes(3).seed(seed).build();
		this.random = this.world.random();
		LinkProfile lossy = LinkProfile.ofLatency(Duration.ofNanos(500_000)).withLoss(0.2);
		this.world.links(lossy, lossy);
		for (int key = 0; key < KEYS; key++) {
			this.changes.add(new ArrayList<>());
		}
		this.world.nodes().forEach((node) -> this.nodes.add(new Node(node, isSharing)));
		this.world.startAll();
		live(20, 60);
		Partition cut = this.world.isolate(this.world.node(2));
		this.isCut = true;
		live(60, 60);
		cut.heal();
		this.isCut = false;
		live(20, 60);
		this.nodes.get(1).restart();
		live(20, 60);
		for (int i = 0; i < 5000; i++) {
			this.nodes.get(0).change(this.random.nextInt(KEYS));
		}
		live(40, 0);
	}

	private long now() {
		return this.world.now().toNanos();
	}

	/** Lets the nodes read and change values for a while. */
	private void live(int seconds, int changesPerSecond) {
		for (long step = 0; step < Duration.ofSeconds(seconds).dividedBy(STEP); step++) {
			this.world.run(STEP);
			if (this.random.nextInt(1000) < changesPerSecond * STEP.toMillis()) {
				for (int i = 0; i < Math.max(1, changesPerSecond * STEP.toMillis() / 1000); i++) {
					this.nodes.get(this.random.nextInt(3)).change(this.random.nextInt(KEYS));
				}
			}
			for (Node node : this.nodes) {
				for (int i = 0; i < 20; i++) {
					node.read(this.random.nextInt(KEYS));
				}
			}
			lookForOldValues();
		}
	}

	private void lookForOldValues() {
		if (this.isCut || !this.world.isConverged() || this.world.node(0).view().size() < 3) {
			this.agreedNanos = now();
		}
		for (Node node : this.nodes) {
			node.cache.forEach((key, version) -> {
				List<Long> times = this.changes.get(key);
				if (version < times.size()) {
					long since = Math.max(this.agreedNanos, times.get(version));
					this.oldestNanos = Math.max(this.oldestNanos, now() - since);
				}
			});
		}
	}

	/** A node with a cache, which has the version of each value. */
	private final class Node implements SharedEvictions.Caches {

		private final SimulatedNode node;

		private final Map<Integer, Integer> cache = new HashMap<>();

		private final @Nullable SharedEvictions evictions;

		private int restarts;

		Node(SimulatedNode node, boolean isSharing) {
			this.node = node;
			this.evictions = isSharing ? new SharedEvictions(node.gossipNode().services(), this) : null;
		}

		void restart() {
			this.node.restart();
			this.cache.clear();
			this.restarts++;
		}

		void change(int key) {
			CacheTheoremsTests.this.changes.get(key).add(now());
			CacheTheoremsTests.this.evictions++;
			this.cache.remove(key);
			if (this.evictions != null) {
				this.evictions.evicted("prices", key);
			}
		}

		/** Reads a value. If it is not cached, loading it takes up to 0.8 s. */
		void read(int key) {
			if (this.cache.containsKey(key)) {
				CacheTheoremsTests.this.hits++;
				return;
			}
			CacheTheoremsTests.this.misses++;
			int version = CacheTheoremsTests.this.changes.get(key).size();
			int process = this.restarts;
			CacheTheoremsTests.this.world.after(Duration.ofMillis(CacheTheoremsTests.this.random.nextInt(800)), () -> {
				if (process == this.restarts) {
					this.cache.put(key, version);
				}
			});
		}

		@Override
		public void evict(String name, Object key) {
			this.cache.remove(key);
		}

		@Override
		public void clear(String name) {
			this.cache.clear();
		}

		@Override
		public void clearAll() {
			this.cache.clear();
		}

	}

}
