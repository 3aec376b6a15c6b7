package io.gossip.boot.cache;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntSupplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.gossip.boot.autoconfigure.SimulatedApplications;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * An obsolete load removes its key only if it may have stored something. Otherwise each
 * would cause more loads, and an overload would not end.
 */
class ObsoleteLoadsIT {

	@AutoClose
	private final SimulatedApplications applications = new SimulatedApplications();

	private final ConfigurableApplicationContext context = this.applications.start(Shop.class,
			"--gossip.cache.names=prices");

	private final Prices prices = this.context.getBean(Prices.class);

	private final Cache cache = this.context.getBean(CacheManager.class).getCache("prices");

	private final AtomicInteger loads = new AtomicInteger();

	private int get(boolean isSync, IntSupplier query) {
		IntSupplier counted = () -> {
			this.loads.incrementAndGet();
			return query.getAsInt();
		};
		return isSync ? this.prices.getSynchronized(counted) : this.prices.get(counted);
	}

	private Caller slowLoad(boolean isSync) {
		return Caller.paused((pause) -> get(isSync, () -> {
			pause.run();
			return 1;
		}));
	}

	@Test
	void anObsoleteSynchronizedLoadThatFailsRemovesWhatANestedCallHasStored() {
		assertThatIllegalStateException().isThrownBy(() -> get(true, () -> {
			Caller.onAnotherThread(this.cache::clear);
			get(false, () -> 1);
			throw new IllegalStateException();
		}));
		assertThat(get(false, () -> 2)).isEqualTo(2);
	}

	@ParameterizedTest
	@ValueSource(strings = { "clear", "evict", "@CachePut" })
	void aBacklogOfObsoleteLoadsCausesNoFurtherLoads(String change) {
		List<Caller> backlog = Stream.generate(() -> slowLoad(false)).limit(5).toList();
		switch (change) {
			case "clear" -> this.cache.clear();
			case "evict" -> this.cache.evict("tea");
			default -> this.prices.replace(2);
		}
		assertThat(get(false, () -> 2)).isEqualTo(2);
		this.loads.set(0);
		for (Caller obsolete : backlog) {
			assertThat(obsolete.finish()).isEqualTo(1);
			assertThat(get(false, () -> 2)).isEqualTo(2);
		}
		assertThat(this.loads).hasValue(0);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aSynchronizedLoadLeavesTheValueThatAnotherThreadHasPut(boolean hasWriterMissed) {
		Caller obsolete = slowLoad(true);
		if (hasWriterMissed) {
			this.cache.get("tea");
		}
		this.cache.put("tea", 2);
		assertThat(obsolete.finish()).isEqualTo(1);
		assertThat(get(true, () -> 2)).isEqualTo(2);
		assertThat(this.loads).hasValue(1);
	}

	@ParameterizedTest
	@Sweep(sample = { "put", "@CachePut", "future" }, rest = { "putIfAbsent", "miss and put", "@Cacheable", "sync" })
	void anObsoleteLoadRemovesWhatItsThreadHasPut(String kind) {
		for (boolean isSync : List.of(false, true)) {
			get(isSync, () -> {
				Caller.onAnotherThread(() -> this.cache.evict("tea"));
				putOldValue(kind);
				assertThat(this.cache.get("tea", Integer.class)).isOne();
				return 1;
			});
			assertThat(this.cache.get("tea", () -> 2)).as("sync = " + isSync).isEqualTo(2);
			this.cache.evict("tea");
		}
	}

	private void putOldValue(String kind) {
		switch (kind) {
			case "put" -> this.cache.put("tea", 1);
			case "putIfAbsent" -> this.cache.putIfAbsent("tea", 1);
			case "miss and put" -> {
				this.cache.get("tea");
				this.cache.put("tea", 1);
			}
			case "@CachePut" -> this.prices.replace(1);
			case "@Cacheable" -> this.prices.get(() -> 1);
			case "sync" -> this.prices.getSynchronized(() -> 1);
			default -> this.prices.getLaterSynchronized(CompletableFuture.completedFuture(1)).join();
		}
	}

	@Test
	void aSynchronizedLoadRemovesItsOwnPutThatFollowsThatOfAnotherThread() {
		get(true, () -> {
			Caller.onAnotherThread(() -> this.cache.put("tea", 2));
			this.cache.put("tea", 1);
			return 1;
		});
		assertThat(this.cache.get("tea")).isNull();
	}

	@Test
	void anObsoleteLoadLeavesANewerValueAlthoughItsThreadHasPutAnotherKey() {
		get(false, () -> {
			this.cache.put("milk", 1);
			Caller.onAnotherThread(() -> this.prices.replace(2));
			return 1;
		});
		assertThat(this.cache.get("tea", Integer.class)).isEqualTo(2);
	}

	@Test
	void anObsoleteSynchronizedFutureLeavesANewerOneAlone() {
		CompletableFuture<Integer> query = new CompletableFuture<>();
		this.prices.getLaterSynchronized(query);
		this.cache.evict("tea");
		CompletableFuture<Integer> newer = new CompletableFuture<>();
		this.prices.getLaterSynchronized(newer);
		query.complete(1);
		newer.complete(2);
		assertThat(this.prices.getLaterSynchronized(CompletableFuture.completedFuture(3))).isCompletedWithValue(2);
	}

	/**
	 * Each second, some loads begin and their keys are evicted. They take some seconds.
	 */
	@ParameterizedTest
	@CsvSource({ "1, 10, 4, 20, true", "1, 200, 8, 1, false", "100, 1, 1, 20, false", "1, 5, 1, 20, false" })
	void onlyLoadsOfOneKeyThatKeepPilingUpAreAWarning(int keys, int readers, int seconds, int evictions,
			boolean warns) {
		Deque<List<Runnable>> running = new ArrayDeque<>();
		for (int second = 0; second < 30; second++) {
			List<Runnable> begun = new ArrayList<>();
			for (int i = 0; i < keys * readers && second < evictions; i++) {
				Cache call = new InvocationCache((SharedCache) this.cache, new CacheableOperation.Builder().build(),
						(action) -> false);
				String key = (keys == 1) ? "tea" : second + "-" + i;
				call.get(key);
				begun.add(() -> call.put(key, 1));
			}
			if (second < evictions) {
				this.cache.clear();
			}
			running.add(begun);
			this.applications.run(1);
			if (running.size() == seconds) {
				running.remove().forEach(Runnable::run);
			}
		}
		assertThat(TestNode.status(this.context).warnings()).hasSize(warns ? 1 : 0)
			.allMatch((text) -> text.contains("sync = true"));
	}

	@Test
	void anObsoleteAsynchronousLoadRemovesWhatAnyThreadHasPut() {
		CompletableFuture<Integer> query = new CompletableFuture<>();
		CompletableFuture<Integer> result = this.prices.getLater(query);
		this.cache.evict("tea");
		Caller.onAnotherThread(() -> {
			this.cache.put("tea", 1);
			query.complete(1);
		});
		assertThat(result).isCompletedWithValue(1);
		assertThat(this.cache.get("tea")).isNull();
	}

	/** Spring looks up the value of a Kotlin coroutine as if it were synchronous. */
	@Test
	void aLoadThatEndsOnAnotherThreadDoesNotUndoAnEvictionDuringItsPut() {
		CacheChannel channel = this.context.getBean(SharedCaches.class).find("prices");
		LocalEntries targets = channel.connect();
		Cache target = new ConcurrentMapCache("prices") {

			@Override
			public void put(Object key, Object value) {
				targets.loads.invalidate(key);
				super.put(key, value);
			}

		};
		Cache invocation = new InvocationCache(new SharedCache(channel, targets, () -> target),
				new CacheableOperation.Builder().build(), (action) -> false);
		invocation.get("tea");
		Caller.onAnotherThread(() -> invocation.put("tea", 1));
		assertThat(target.get("tea")).isNull();
	}

	@Test
	void aLoadThatWasForgottenAtTheLimitRemovesWhatItsThreadHasPut() {
		get(true, () -> {
			IntStream.range(0, Loads.MAX_LOADS).forEach(this.cache::get);
			this.cache.evict("tea");
			this.cache.put("tea", 1);
			return 1;
		});
		assertThat(this.cache.get("tea")).isNull();
	}

	static class Prices {

		@Cacheable(cacheNames = "prices", key = "'tea'")
		public int get(IntSupplier query) {
			return query.getAsInt();
		}

		@Cacheable(cacheNames = "prices", key = "'tea'", sync = true)
		public int getSynchronized(IntSupplier query) {
			return query.getAsInt();
		}

		@Cacheable(cacheNames = "prices", key = "'tea'")
		public CompletableFuture<Integer> getLater(CompletableFuture<Integer> query) {
			return query;
		}

		@Cacheable(cacheNames = "prices", key = "'tea'", sync = true)
		public CompletableFuture<Integer> getLaterSynchronized(CompletableFuture<Integer> query) {
			return query;
		}

		@CachePut(cacheNames = "prices", key = "'tea'")
		public int replace(int price) {
			return price;
		}

	}

	@EnableCaching
	@Import(Prices.class)
	@ImportAutoConfiguration(GossipCacheAutoConfiguration.class)
	static class Shop {

		@Bean
		CacheManager cacheManager() {
			CaffeineCacheManager manager = new CaffeineCacheManager();
			manager.setAsyncCacheMode(true);
			return manager;
		}

	}

}
