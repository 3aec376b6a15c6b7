package io.gossip.boot.cache;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

import io.gossip.config.Settings;
import io.gossip.simulator.LinkProfile;
import io.gossip.simulator.Partition;
import io.gossip.simulator.Simulation;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.cache.Cache;
import org.springframework.cache.interceptor.CacheableOperation;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Three nodes cache the values of one database, and change them. Packets are lost, the
 * network is partitioned for a minute, and one node restarts.
 */
class CacheStalenessTests {

	private static final int KEYS = 500;

	private static final Duration STEP = Duration.ofMillis(50);

	/** The times at which each key was changed. Their number is its value. */
	private final List<List<Long>> changes = Stream.<List<Long>>generate(ArrayList::new).limit(KEYS).toList();

	private List<CacheInstance> instances;

	private Simulation world;

	private boolean isCut;

	private long agreedNanos;

	private long oldestNanos;

	private int hits;

	private int misses;

	@ParameterizedTest
	@Sweep(sample = "1, 0.02, 5", rest = "1, 0.2, 20")
	void noOldValueOutlivesItsBoundAfterTheViewsAgree(long seed, double loss, int seconds) {
		play(seed, loss, true);
		System.out.printf("seed %d, loss %.2f: %.0f %% hits, oldest value %.2f s%n", seed, loss,
				100.0 * this.hits / (this.hits + this.misses), this.oldestNanos / 1e9);
		assertThat(this.oldestNanos).isLessThan(TimeUnit.SECONDS.toNanos(seconds));
		assertThat(this.hits).isGreaterThan(this.misses);
	}

	@Tag("scale")
	@ParameterizedTest
	@CsvSource({ "2, 0.02, 5", "3, 0.02, 5", "2, 0.2, 20", "3, 0.2, 20" })
	void theBoundHoldsWithOtherSeeds(long seed, double loss, int seconds) {
		noOldValueOutlivesItsBoundAfterTheViewsAgree(seed, loss, seconds);
	}

	@Test
	void betweenServicesThereAreOldValues() {
		play(1, 0, false);
		assertThat(this.oldestNanos).isGreaterThan(TimeUnit.SECONDS.toNanos(20));
	}

	private void play(long seed, double loss, boolean isOneService) {
		this.world = Simulation.builder()
			.nodes(3)
			.seed(seed)
			.configure((node, config) -> config.set(Settings.SERVICE, isOneService ? "shop" : node.name()))
			.build();
		LinkProfile lossy = LinkProfile.ofLatency(Duration.ofNanos(500_000)).withLoss(loss);
		this.world.links(lossy, lossy);
		this.instances = this.world.nodes().stream().map((node) -> new CacheInstance(node, false)).toList();
		this.world.startAll();
		live(20, 3);
		Partition cut = this.world.isolate(this.world.node(2));
		this.isCut = true;
		live(60, 3);
		cut.heal();
		this.isCut = false;
		live(20, 3);
		this.world.node(1).restart();
		live(20, 3);
		live(40, 0);
	}

	private void live(int seconds, int changesPerStep) {
		RandomGenerator random = this.world.random();
		for (long step = 0; step < Duration.ofSeconds(seconds).dividedBy(STEP); step++) {
			this.world.run(STEP);
			for (int i = 0; i < changesPerStep; i++) {
				int key = random.nextInt(KEYS);
				this.changes.get(key).add(this.world.now().toNanos());
				this.instances.get(random.nextInt(3)).prices.evict(key);
			}
			for (int i = 0; i < 60; i++) {
				read(this.instances.get(i % 3), random.nextInt(KEYS));
			}
			if (this.isCut || !this.world.isConverged()) {
				this.agreedNanos = this.world.now().toNanos();
			}
		}
	}

	/** Reads like a method with {@code @Cacheable} that takes up to two seconds. */
	private void read(CacheInstance instance, int key) {
		Cache cache = new InvocationCache((SharedCache) instance.prices, new CacheableOperation.Builder().build(),
				AfterCompletion::defer);
		List<Long> times = this.changes.get(key);
		Integer cached = cache.get(key, Integer.class);
		if (cached == null) {
			this.misses++;
			int current = times.size();
			this.world.after(Duration.ofMillis(this.world.random().nextInt(2000)), () -> cache.put(key, current));
			return;
		}
		this.hits++;
		if (cached < times.size()) {
			long sinceNanos = Math.max(this.agreedNanos, times.get(cached));
			this.oldestNanos = Math.max(this.oldestNanos, this.world.now().toNanos() - sinceNanos);
		}
	}

}
