package io.gossip.boot.cache;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.gossip.simulator.Simulation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.cache.Cache;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.interceptor.CacheableOperation;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The races that {@link CacheContractTests} cannot play, because they need a pause within
 * the cache, a second writer or a load that changes threads.
 */
class NarrowRacesIT {

	private final UnaryOperator<Cache> manager = new CacheInstance(Simulation.builder().nodes(1).build().node(0), false)
		.newManager();

	private final InterruptedCache target = new InterruptedCache();

	private final Cache prices = this.manager.apply(this.target);

	private Cache beginCall() {
		Cache call = new InvocationCache((SharedCache) this.prices, new CacheableOperation.Builder().build(),
				(action) -> false);
		assertThat(call.get("tea")).isNull();
		return call;
	}

	private void evictOnAnotherThread() {
		Caller.onAnotherThread(() -> this.prices.evict("tea"));
	}

	@Test
	void aLoadDoesNotUndoAnEvictionBetweenItsCheckAndItsPut() {
		Cache call = beginCall();
		this.target.beforePut.set(this::evictOnAnotherThread);
		call.put("tea", 1);
		assertThat(this.target.get("tea")).isNull();
	}

	@Test
	void anObsoleteLoadThatHasChangedThreadsRemovesWhatItHasPutThere() {
		Cache call = beginCall();
		evictOnAnotherThread();
		Caller.onAnotherThread(() -> {
			this.prices.putIfAbsent("tea", 1);
			call.put("tea", 1);
		});
		assertThat(this.target.get("tea")).isNull();
	}

	@Test
	void aLoadDoesNotRestoreWhatAnObsoleteOneHasLeakedAndJustRemoved() {
		CompletableFuture<Integer> leaked = new CompletableFuture<>();
		Cache obsolete = beginCall();
		evictOnAnotherThread();
		Caller valid = Caller.paused((pause) -> this.prices.get("tea", () -> {
			pause.run();
			return leaked.join();
		}));
		this.prices.putIfAbsent("tea", 1);
		leaked.complete(this.prices.get("tea", Integer.class));
		this.target.afterEviction.set(valid::finish);
		obsolete.put("tea", 1);
		assertThat(valid.finish()).isEqualTo(1);
		assertThat(this.target.get("tea")).isNull();
	}

	@Test
	void aPutThatAnswersAnObsoleteMissLeavesNoOlderValueBehind() {
		this.prices.get("tea");
		evictOnAnotherThread();
		Caller.onAnotherThread(() -> this.prices.get("tea", () -> 1));
		this.prices.put("tea", 2);
		assertThat(this.target.get("tea")).isNull();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void theCommitOfADirectPutDoesNotUndoALaterEviction(boolean isTransactionAware) {
		Cache cache = isTransactionAware ? this.manager.apply(new TransactionAwareCacheDecorator(this.target))
				: this.prices;
		new TransactionTemplate(new SharedCachesTests.NoTransactions()).executeWithoutResult((status) -> {
			cache.put("tea", 1);
			evictOnAnotherThread();
		});
		assertThat(this.target.get("tea")).isNull();
	}

	@Test
	void aFutureDoesNotOutlastAClearBeforeCaffeineHoldsIt() {
		Cache caffeine = new CaffeineCache("prices", Caffeine.newBuilder().buildAsync(), true);
		Cache cache = this.manager.apply(caffeine);
		CompletableFuture<Integer> result = cache.retrieve("tea", () -> {
			Caller.onAnotherThread(cache::clear);
			return CompletableFuture.completedFuture(1);
		});
		assertThat(result).isCompletedWithValue(1);
		assertThat(caffeine.get("tea")).isNull();
	}

	/** Runs an action once within its next put or eviction. */
	private static final class InterruptedCache extends ConcurrentMapCache {

		private final AtomicReference<Runnable> beforePut = new AtomicReference<>(CacheWrites.NOTHING);

		private final AtomicReference<Runnable> afterEviction = new AtomicReference<>(CacheWrites.NOTHING);

		InterruptedCache() {
			super("prices");
		}

		@Override
		public void put(Object key, Object value) {
			this.beforePut.getAndSet(CacheWrites.NOTHING).run();
			super.put(key, value);
		}

		@Override
		public void evict(Object key) {
			super.evict(key);
			this.afterEviction.getAndSet(CacheWrites.NOTHING).run();
		}

	}

}
