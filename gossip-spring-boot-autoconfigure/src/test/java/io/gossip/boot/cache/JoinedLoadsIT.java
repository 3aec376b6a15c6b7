package io.gossip.boot.cache;

import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

import com.github.benmanes.caffeine.cache.Caffeine;
import io.gossip.simulator.Simulation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.cache.Cache;
import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.support.SimpleValueWrapper;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** When a thread takes the result of the synchronized load for which it has waited. */
class JoinedLoadsIT {

	private final UnaryOperator<Cache> manager = new CacheInstance(Simulation.builder().nodes(1).build().node(0), false)
		.newManager();

	private final com.github.benmanes.caffeine.cache.Cache<Object, Object> caffeine = Caffeine.newBuilder().build();

	private final Cache plain = new CaffeineCache("prices", this.caffeine);

	private final Cache prices = this.manager.apply(this.plain);

	private final AtomicInteger loads = new AtomicInteger();

	private Callable<Object> query(Runnable pause, Callable<Object> result) {
		return () -> {
			this.loads.incrementAndGet();
			pause.run();
			return result.call();
		};
	}

	private Caller loader(Cache cache, Object key, Callable<Object> result) {
		return Caller.paused((pause) -> cache.get(key, query(pause, result)));
	}

	/** Returns a reader that waits for another's load, or else in its own. */
	private Caller reader(Cache cache, Object key, Object value) {
		return Caller.waiting((pause) -> cache.get(key, query(pause, () -> value)));
	}

	private List<Caller> waiters(Cache cache, Object value) {
		return Stream.generate(() -> Caller.waiting((pause) -> cache.get("tea", query(Thread::yield, () -> value))))
			.limit(5)
			.toList();
	}

	@ParameterizedTest
	@CsvSource({ "false, 1", "true, 1", "false," })
	void eachClearCausesOneLoadWhichServesItsWaiters(boolean isTransactionAware, Integer value) {
		Cache cache = isTransactionAware ? this.manager.apply(new TransactionAwareCacheDecorator(this.plain))
				: this.prices;
		Caller first = loader(cache, "tea", () -> value);
		List<Caller> early = waiters(cache, -1);
		cache.clear();
		Caller second = loader(cache, "tea", () -> 2);
		List<Caller> late = waiters(cache, -1);
		cache.clear();
		first.finish();
		second.finish();
		assertThat(early.stream().map(Caller::finish)).containsOnly(value);
		assertThat(late.stream().map(Caller::finish)).containsOnly(2);
		assertThat(this.loads).hasValue(2);
		assertThat(cache.get("tea")).isNull();
	}

	@Test
	void aWaiterPrefersTheValueInTheCache() {
		Caller loader = loader(this.prices, "tea", () -> 1);
		Caller waiter = reader(this.prices, "tea", -1);
		this.prices.put("tea", 2);
		loader.finish();
		assertThat(waiter.finish()).isEqualTo(2);
	}

	@Test
	void afterAFailedLoadOneWaiterLoadsForAll() {
		Caller loader = loader(this.prices, "tea", () -> {
			throw new IllegalStateException("planted");
		});
		List<Caller> waiters = waiters(this.prices, 2);
		assertThatException().isThrownBy(loader::finish).havingRootCause().withMessage("planted");
		assertThat(waiters.stream().map(Caller::finish)).containsOnly(2);
		assertThat(this.loads).hasValue(2);
	}

	@Test
	void aWaiterDoesNotTakeTheResultOfALoadThatHasChangedItsKey() {
		List<String> items = new ArrayList<>(List.of("tea", "coffee"));
		Caller loader = loader(this.prices, items, () -> {
			items.sort(null);
			return 1;
		});
		Caller waiter = reader(this.prices, List.of("tea", "coffee"), 2);
		loader.finish();
		assertThat(waiter.finish()).isEqualTo(2);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void tenantsWithCachesOfTheirOwnDoNotWaitForEachOther(boolean isCaffeine) {
		Supplier<Cache> newTenant = () -> this.manager.apply(isCaffeine
				? new CaffeineCache("prices", Caffeine.newBuilder().build()) : new ConcurrentMapCache("prices"));
		Caller loader = loader(newTenant.get(), "tea", () -> 1);
		assertThat(reader(newTenant.get(), "tea", 2).finish()).isEqualTo(2);
		assertThat(loader.finish()).isEqualTo(1);
	}

	@ParameterizedTest
	@ValueSource(strings = { "subclass", "subclass in a decorator", "subclass of the decorator", "native cache" })
	void noResultPassesToOrFromACacheThatMayAddATenantToTheKey(String kind) {
		Cache lookalike = this.manager.apply(lookalike(kind));
		for (List<Cache> pair : List.of(List.of(lookalike, lookalike), List.of(lookalike, this.prices),
				List.of(this.prices, lookalike))) {
			Caller loader = loader(pair.get(0), "tea", () -> 1);
			Caller waiter = reader(pair.get(1), "tea", 2);
			this.prices.clear();
			loader.finish();
			assertThat(waiter.finish()).isEqualTo(2);
			this.prices.clear();
		}
	}

	@SuppressWarnings("unchecked")
	private Cache lookalike(String kind) {
		return switch (kind) {
			case "subclass" -> new CaffeineCache("prices", this.caffeine) {
			};
			case "subclass in a decorator" -> new TransactionAwareCacheDecorator(lookalike("subclass"));
			case "subclass of the decorator" -> new TransactionAwareCacheDecorator(this.plain) {
			};
			default -> new CaffeineCache("prices",
					(com.github.benmanes.caffeine.cache.Cache<Object, Object>) Proxy.newProxyInstance(
							getClass().getClassLoader(),
							new Class<?>[] { com.github.benmanes.caffeine.cache.Cache.class },
							(proxy, method, arguments) -> method.invoke(this.caffeine, arguments)));
		};
	}

	@Test
	void theWaitersOfASubclassStillCauseOnlyOneLoad() {
		Cache subclass = this.manager.apply(lookalike("subclass"));
		Caller loader = loader(subclass, "tea", () -> 1);
		List<Caller> waiters = waiters(subclass, -1);
		loader.finish();
		assertThat(waiters.stream().map(Caller::finish)).containsOnly(1);
		assertThat(this.loads).hasValue(1);
	}

	/** The manager creates a wrapper for each call, as the transaction-aware one does. */
	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void loadsAreSynchronizedAlthoughAWrapperHidesItsNativeCache(boolean returnsItself) {
		Supplier<Cache> newWrapper = () -> this.manager.apply(new TransactionAwareCacheDecorator(this.plain) {

			@Override
			public Object getNativeCache() {
				return returnsItself ? this : List.of(super.getNativeCache());
			}

		});
		Caller loader = loader(newWrapper.get(), "tea", () -> 1);
		Caller waiter = reader(newWrapper.get(), "tea", 2);
		loader.finish();
		assertThat(waiter.finish()).isEqualTo(1);
		assertThat(this.loads).hasValue(1);
	}

	@Test
	void aThreadThatJoinsALoadAfterItWasStoredAndEvictedLoadsAgain() {
		Loads loads = new Loads(() -> 0);
		SynchronizedLoads cache = new SynchronizedLoads(loads);
		Caller loader = Caller
			.paused((pause) -> cache.get("tea", Provider.of(this.plain), () -> 1, () -> null, (load, value) -> {
				loads.end(load);
				pause.run();
			}, (load) -> {
			}));
		loads.invalidate("tea");
		Caller late = Caller.waiting((pause) -> getFromEmpty(cache, 2));
		loader.finish();
		assertThat(late.finish()).isEqualTo(2);
	}

	/** That value may be older than an invalidation which has yet to remove it. */
	@Test
	void aWaiterDoesNotTakeAValueThatTheLoadingThreadHasFoundInTheCache() {
		SynchronizedLoads cache = new SynchronizedLoads(new Loads(() -> 0));
		AtomicInteger lookups = new AtomicInteger();
		Caller finder = Caller.paused((pause) -> cache.get("tea", Provider.of(this.plain), () -> -1, () -> {
			if (lookups.incrementAndGet() == 1) {
				// A load that ends now makes this thread look again.
				getFromEmpty(cache, 1);
				return null;
			}
			pause.run();
			return new SimpleValueWrapper(1);
		}, (load, value) -> {
		}, (load) -> {
		}));
		Caller waiter = Caller.waiting((pause) -> getFromEmpty(cache, 2));
		assertThat(finder.finish()).isEqualTo(1);
		assertThat(waiter.finish()).isEqualTo(2);
	}

	private Object getFromEmpty(SynchronizedLoads cache, int loaded) {
		return cache.get("tea", Provider.of(this.plain), () -> loaded, () -> null, (load, value) -> {
		}, (load) -> {
		});
	}

}
