package io.gossip.boot.cache;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;

import org.jspecify.annotations.Nullable;

import org.springframework.cache.Cache;
import org.springframework.cache.support.SimpleValueWrapper;

/**
 * Lets one thread load a missing value while the others wait for it, as
 * {@code @Cacheable(sync = true)} asks for. Caches do that under a lock that evictions
 * need as well, even those of some other keys, so the load runs outside the cache.
 *
 * <p>
 * If an invalidation keeps the result out of the cache, the waiters take it all the same,
 * because the load was valid when they joined it. Otherwise each load would serve only
 * one of them. That needs a plain Caffeine cache on both sides, because any other may
 * keep the keys of several tenants apart.
 */
final class SynchronizedLoads {

	private final Loads loads;

	/**
	 * The running loads by the first hash code of their key, which a loader may change.
	 */
	private final Map<Integer, List<Flight>> flights = new HashMap<>();

	private final AtomicLong completedLoads = new AtomicLong();

	SynchronizedLoads(Loads loads) {
		this.loads = loads;
	}

	/**
	 * Implements {@link Cache#get(Object, Callable)}.
	 * @param provider decides whose loads can be joined
	 * @param lookup reads the value from the cache
	 * @param store puts a loaded value into the cache
	 * @param onFailure removes what a load has put before it threw, if that is outdated
	 */
	@SuppressWarnings("unchecked")
	<T> @Nullable T get(Object key, Provider provider, Callable<T> loader,
			Supplier<Cache.@Nullable ValueWrapper> lookup, BiConsumer<Loads.Load, @Nullable Object> store,
			Consumer<Loads.Load> onFailure) {
		Cache.ValueWrapper joinedResult = null;
		while (true) {
			long completedLoadsBefore = this.completedLoads.get();
			Cache.ValueWrapper value = lookup.get();
			if (value != null) {
				return (T) value.get();
			}
			if (joinedResult != null) {
				return (T) joinedResult.get();
			}
			boolean isPlain = provider.isPlainCaffeine();
			Flight flight = joinOrBegin(key, provider.identity(), isPlain);
			if (flight.thread == Thread.currentThread()) {
				// A flight that has ended since the lookup may have brought the value.
				return (T) runLoad(key, flight, loader,
						(this.completedLoads.get() != completedLoadsBefore) ? lookup : () -> null, store, onFailure);
			}
			// A load that has been stored notices no more invalidations.
			boolean mayTakeResult = isPlain && flight.isPlain && !flight.hasReturned;
			flight.completed.join();
			joinedResult = mayTakeResult ? flight.result : null;
		}
	}

	@SuppressWarnings("ReferenceEquality")
	private synchronized Flight joinOrBegin(Object key, Object nativeCache, boolean isPlain) {
		int hash = key.hashCode();
		List<Flight> ofHash = this.flights.computeIfAbsent(hash, (absent) -> new ArrayList<>());
		for (Flight running : ofHash) {
			if (running.mayBeJoined() && running.nativeCache == nativeCache && running.key.equals(key)) {
				return running;
			}
		}
		Flight flight = new Flight(key, hash, nativeCache, isPlain, this.loads.begin(new Object(), key));
		ofHash.add(flight);
		return flight;
	}

	/**
	 * Keeps the results of the running loads of a key from outlasting a put, as the lock
	 * of a plain cache would. A method that puts the key which it is loading changes
	 * nothing, and must not make its own load or its successor obsolete.
	 */
	synchronized void makeObsoleteOnOtherThreads(Object key) {
		List<Flight> ofKey = this.flights.getOrDefault(key.hashCode(), List.of())
			.stream()
			.filter((running) -> running.key.equals(key))
			.toList();
		if (ofKey.stream().noneMatch((running) -> running.thread == Thread.currentThread())) {
			ofKey.forEach((running) -> running.load.makeObsolete());
		}
	}

	private synchronized void remove(Flight flight) {
		this.flights.computeIfPresent(flight.hash, (hash, ofHash) -> {
			ofHash.remove(flight);
			return ofHash.isEmpty() ? null : ofHash;
		});
	}

	private @Nullable Object runLoad(Object key, Flight flight, Callable<?> loader,
			Supplier<Cache.@Nullable ValueWrapper> lookup, BiConsumer<Loads.Load, @Nullable Object> store,
			Consumer<Loads.Load> onFailure) {
		try {
			Cache.ValueWrapper found = lookup.get();
			if (found != null) {
				return found.get();
			}
			Object value = call(key, loader);
			flight.hasReturned = true;
			// The load would have missed an invalidation of a key that it has changed.
			if (key.hashCode() == flight.hash) {
				store.accept(flight.load, value);
				flight.result = new SimpleValueWrapper(value);
			}
			return value;
		}
		catch (RuntimeException | Error ex) {
			onFailure.accept(flight.load);
			throw ex;
		}
		finally {
			this.loads.end(flight.load);
			this.completedLoads.incrementAndGet();
			remove(flight);
			flight.completed.complete(null);
		}
	}

	private static @Nullable Object call(Object key, Callable<?> loader) {
		try {
			return loader.call();
		}
		catch (Exception ex) {
			throw new Cache.ValueRetrievalException(key, loader, ex);
		}
	}

	/** A running load. */
	private static final class Flight {

		private final Thread thread = Thread.currentThread();

		private final Object key;

		private final int hash;

		private final Object nativeCache;

		private final boolean isPlain;

		private final Loads.Load load;

		private final CompletableFuture<Void> completed = new CompletableFuture<>();

		private volatile boolean hasReturned;

		/** What the loader has returned, and never a value from the cache. */
		private volatile Cache.@Nullable ValueWrapper result;

		private Flight(Object key, int hash, Object nativeCache, boolean isPlain, Loads.Load load) {
			this.key = key;
			this.hash = hash;
			this.nativeCache = nativeCache;
			this.isPlain = isPlain;
			this.load = load;
		}

		private boolean mayBeJoined() {
			return !this.load.isObsolete() && this.thread != Thread.currentThread();
		}

	}

}
