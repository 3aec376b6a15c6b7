package io.gossip.boot.cache;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.gossip.simulator.Simulation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.cache.Cache;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;

import static org.assertj.core.api.Assertions.assertThat;

/** A cache that loads values by itself does not clear the loads under way. */
class LoadingCachesIT {

	private final ThreadLocal<Runnable> beforeLookup = ThreadLocal.withInitial(() -> Thread::yield);

	private final ThreadLocal<Runnable> duringLoad = ThreadLocal.withInitial(() -> Thread::yield);

	private final UnaryOperator<Cache> manager = new CacheInstance(Simulation.builder().nodes(1).build().node(0), false)
		.newManager();

	private final AtomicInteger row = new AtomicInteger(1);

	private final AtomicInteger loads = new AtomicInteger();

	private LoadingCache<Object, Object> caffeine() {
		return Caffeine.newBuilder().refreshAfterWrite(Duration.ofMinutes(1)).ticker(() -> 0).build((key) -> load());
	}

	private int load() {
		this.loads.incrementAndGet();
		int value = this.row.get();
		this.duringLoad.get().run();
		return value;
	}

	private Supplier<Object> read(Cache cache, Object key, boolean isSync) {
		return () -> isSync ? cache.get(key, this::load) : cache.get(key, Integer.class);
	}

	private static Caller pausedAt(ThreadLocal<Runnable> place, Supplier<Object> read) {
		return Caller.paused((pause) -> {
			place.set(pause);
			return read.get();
		});
	}

	@ParameterizedTest
	@CsvSource({ "false, false", "false, true", "true, false", "true, true" })
	void readersThatHaveWaitedDuringClearsCauseOneMoreLoad(boolean isSync, boolean isTransactionAware) {
		Cache plain = new CaffeineCache("prices", caffeine());
		Cache prices = this.manager.apply(isTransactionAware ? new TransactionAwareCacheDecorator(plain) : plain);
		Supplier<Object> read = read(prices, new PausingKey(), isSync);
		Caller loader = pausedAt(this.duringLoad, read);
		List<Caller> waiters = Stream.generate(() -> pausedAt(this.beforeLookup, read)).limit(5).toList();
		this.row.set(2);
		prices.clear();
		prices.clear();
		assertThat(loader.finish()).isEqualTo(1);
		assertThat(waiters.stream().map(Caller::finish)).containsOnly(2);
		assertThat(read.get()).isEqualTo(2);
		assertThat(this.loads).hasValue(2);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void eachKeyOfEachCacheIsRemovedAfterEachClear(boolean isSync) {
		List<Cache> tenants = Stream.generate(() -> this.manager.apply(new CaffeineCache("prices", caffeine())))
			.limit(2)
			.toList();
		List<Supplier<Object>> reads = tenants.stream()
			.flatMap((prices) -> Stream.of(read(prices, 1, isSync), read(prices, 2, isSync)))
			.toList();
		for (int i = 0; i < 2; i++) {
			assertThatNoLoadOutlastsAClear(reads, () -> tenants.forEach(Cache::clear));
			tenants.forEach((prices) -> List.of(1, 2).forEach(prices::evict));
		}
	}

	private void assertThatNoLoadOutlastsAClear(List<Supplier<Object>> reads, Runnable clear) {
		List<Caller> loaders = reads.stream().map((read) -> pausedAt(this.duringLoad, read)).toList();
		int changed = this.row.incrementAndGet();
		clear.run();
		loaders.forEach(Caller::finish);
		assertThat(reads.stream().map(Supplier::get)).containsOnly(changed);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void everyReaderOfASubclassRemovesTheKey(boolean isSync) {
		LoadingCache<Object, Object> caffeine = caffeine();
		Cache first = this.manager.apply(new TenantCache(caffeine, 2));
		Cache second = this.manager.apply(new TenantCache(caffeine, 4));
		assertThatNoLoadOutlastsAClear(List.of(read(first, 1, isSync), read(second, 1, isSync)), first::clear);
	}

	@Test
	void equalKeysOfACacheWithWeakKeysAreEachRemoved() {
		// The keys must not share a lock, which their identity decides.
		Cache prices = this.manager.apply(new CaffeineCache("prices",
				Caffeine.newBuilder().weakKeys().initialCapacity(1024).build((key) -> load())));
		List<Integer> first = new ArrayList<>();
		List<Integer> second = Stream.generate(() -> new ArrayList<Integer>())
			.filter((key) -> ((System.identityHashCode(key) ^ System.identityHashCode(first)) & 0x10001) == 1)
			.findFirst()
			.orElseThrow();
		assertThatNoLoadOutlastsAClear(
				List.of(() -> prices.get(first, Integer.class), () -> prices.get(second, Integer.class)),
				prices::clear);
	}

	@Test
	void readersWithEqualKeysOfTheirOwnCauseOneMoreLoad() {
		Cache prices = this.manager.apply(new CaffeineCache("prices", caffeine()));
		Supplier<Object> read = () -> prices.get(new PausingKey(), Integer.class);
		Caller loader = pausedAt(this.duringLoad, read);
		List<Caller> waiters = Stream.generate(() -> pausedAt(this.beforeLookup, read)).limit(5).toList();
		prices.clear();
		loader.finish();
		waiters.forEach(Caller::finish);
		assertThat(this.loads).hasValue(2);
	}

	@Test
	void everyReaderOfAnotherProviderRemovesTheKey() {
		Cache prices = this.manager.apply(new ConcurrentMapCache("prices") {

			/** Reads through, without a lock for which a removal would wait. */
			@Override
			protected Object lookup(Object key) {
				Object value = super.lookup(key);
				if (value == null) {
					value = load();
					put(key, value);
				}
				return value;
			}

		});
		assertThatNoLoadOutlastsAClear(List.of(read(prices, 1, false), read(prices, 1, false)), prices::clear);
	}

	/** Caffeine hashes the key first, so a reader can wait there as if for its lock. */
	private final class PausingKey {

		@Override
		public boolean equals(Object other) {
			return other instanceof PausingKey;
		}

		@Override
		public int hashCode() {
			boolean isInCaffeine = StackWalker.getInstance()
				.walk((frames) -> frames
					.anyMatch((frame) -> frame.getClassName().startsWith(Caffeine.class.getPackageName())));
			if (isInCaffeine) {
				LoadingCachesIT.this.beforeLookup.get().run();
			}
			return 1;
		}

	}

	/** Adds a tenant to each key, and leaves all loads to the {@code CacheLoader}. */
	private static final class TenantCache extends CaffeineCache {

		private final int tenant;

		TenantCache(LoadingCache<Object, Object> caffeine, int tenant) {
			super("prices", caffeine);
			this.tenant = tenant;
		}

		@Override
		protected Object lookup(Object key) {
			return super.lookup(this.tenant + (int) key);
		}

		@Override
		@SuppressWarnings("unchecked")
		public <T> T get(Object key, Callable<T> loader) {
			return (T) lookup(key);
		}

		@Override
		public void evict(Object key) {
			super.evict(this.tenant + (int) key);
		}

	}

}
