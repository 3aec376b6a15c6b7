package io.gossip.boot.cache;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

import io.gossip.boot.autoconfigure.SimulatedApplications;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.framework.ProxyFactory;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * What a shared cache promises for every way to read, every provider and every
 * invalidation. Two readers and a writer each have a thread, and only one of them runs at
 * a time, unless the cache makes one wait for another.
 */
class CacheContractTests {

	private static final List<List<Change>> SINGLE = Stream.of(Change.values()).map(List::of).toList();

	private static final List<List<Change>> DOUBLE = List.of(List.of(Change.PUT, Change.EVICT),
			List.of(Change.EVICT, Change.PUT), List.of(Change.PUT, Change.PUT));

	/** Without the profile {@code full}, one in this many orders is played. */
	private static final int ORDERS_PER_SAMPLE = 8;

	/** What a {@code CacheLoader} of this thread queries. */
	private static final ThreadLocal<IntSupplier> QUERY = new ThreadLocal<>();

	private static SimulatedApplications applications;

	private static Prices local;

	private static Prices remote;

	private static Cache shared;

	@AutoClose("shutdownNow")
	private final ExecutorService threads = Executors.newCachedThreadPool();

	/** The committed row. */
	private final AtomicInteger row = new AtomicInteger();

	private final AtomicInteger loads = new AtomicInteger();

	private static void inTransaction(Runnable work) {
		new TransactionTemplate(new SharedCachesTests.NoTransactions()).executeWithoutResult((status) -> work.run());
	}

	private void forget() {
		local.evict();
		applications.run(0.02);
	}

	private static Stream<String> orders(String steps) {
		return steps.isEmpty() ? Stream.of("")
				: Stream.of("a", "b", "w")
					.filter(steps::contains)
					.flatMap((first) -> orders(steps.replaceFirst(first, "")).map(first::concat));
	}

	private int query() {
		this.loads.incrementAndGet();
		return this.row.get();
	}

	private int read(Read read) {
		return read(read, Thread::onSpinWait).join();
	}

	private Actor reader(Read read) {
		return new Actor((pause) -> read(read, pause));
	}

	/** Reads the price, and pauses between a query and the storing of its result. */
	private CompletableFuture<Integer> read(Read read, Runnable pause) {
		IntSupplier query = () -> {
			int price = query();
			pause.run();
			return price;
		};
		QUERY.set(query);
		return switch (read) {
			case PLAIN -> CompletableFuture.completedFuture(local.get(query));
			case SYNC -> CompletableFuture.completedFuture(local.getSynchronized(query));
			case FUTURE -> readLater(local::getLater, pause);
			case SYNC_FUTURE -> readLater(local::getLaterSynchronized, pause);
			case DIRECT -> {
				Integer price = shared.get("tea", Integer.class);
				if (price == null) {
					price = query.getAsInt();
					shared.put("tea", price);
				}
				yield CompletableFuture.completedFuture(price);
			}
			case DIRECT_FUTURE -> readLater(CacheContractTests::retrieveOrFill, pause);
		};
	}

	private static CompletableFuture<Integer> retrieveOrFill(Supplier<CompletableFuture<Integer>> query) {
		CompletableFuture<?> cached = shared.retrieve("tea");
		if (cached != null) {
			return cached.thenApply((value) -> (Integer) ((Cache.ValueWrapper) value).get());
		}
		return query.get().whenComplete((price, failure) -> shared.put("tea", price));
	}

	private CompletableFuture<Integer> readLater(
			Function<Supplier<CompletableFuture<Integer>>, CompletableFuture<Integer>> method, Runnable pause) {
		CompletableFuture<Void> answer = new CompletableFuture<>();
		CompletableFuture<Integer> result = method.apply(() -> {
			int price = query();
			return answer.thenApply((unused) -> price);
		});
		pause.run();
		answer.complete(null);
		return result;
	}

	private Actor writer(Prices prices, List<Change> changes) {
		TransactionTemplate transaction = new TransactionTemplate(new SharedCachesTests.NoTransactions());
		return new Actor((pause) -> transaction.executeWithoutResult((status) -> {
			int price = this.row.get();
			for (Change change : changes) {
				change.apply(prices, ++price);
				pause.run();
			}
			this.row.set(price);
			pause.run();
		}));
	}

	/** Starts the two instances once for each setup. */
	abstract static class TwoInstances {

		@Parameter
		Setup setup;

		@BeforeParameterizedClassInvocation
		static void start(Setup setup) {
			applications = new SimulatedApplications();
			String[] arguments = { "--gossip.cache.names=prices", "--gossip.cache.managers=local", "--setup=" + setup };
			ConfigurableApplicationContext context = applications.start(Shop.class, arguments);
			local = context.getBean(Prices.class);
			shared = context.getBean("local", CacheManager.class).getCache("prices");
			remote = applications.start(Shop.class, arguments).getBean(Prices.class);
		}

		@AfterParameterizedClassInvocation(injectArguments = false)
		static void stop() {
			applications.close();
		}

		Stream<Read> reads() {
			return Stream.of(Read.values()).filter(this.setup::supports);
		}

	}

	@Nested
	@ParameterizedClass
	@EnumSource
	class WithEverySetup extends TwoInstances {

		@Test
		void nothingIsStaleAfterALocalChangeInAnyOrder() {
			reads().forEach(
					(read) -> Stream.concat(SINGLE.stream(), DOUBLE.stream().filter((unused) -> read == Read.PLAIN))
						.forEach((changes) -> playAllOrders(read, local, changes)));
		}

		@Test
		void nothingIsStaleAfterARemoteChangeInAnyOrder() {
			reads().forEach((read) -> SINGLE.forEach((changes) -> playAllOrders(read, remote, changes)));
		}

		/**
		 * A reader queries and stores. The writer ends with the commit and its callbacks.
		 */
		private void playAllOrders(Read read, Prices writer, List<Change> changes) {
			orders("aabb" + "w".repeat(changes.size() + 2)).filter((order) -> order.indexOf('a') < order.indexOf('b'))
				.gather(Gatherers.windowFixed(Sweep.Cases.isFull() ? 1 : ORDERS_PER_SAMPLE))
				.map(List::getLast)
				.forEach((order) -> {
					forget();
					Map<Character, Actor> actors = Map.of('a', reader(read), 'b', reader(read), 'w',
							writer(writer, changes));
					// The rest of an order that blocks is left to the threads.
					for (int i = 0; i < order.length() && actors.get(order.charAt(i)).step(); i++) {
						// In the simulator, an eviction that waits for a CacheLoader
						// would
						// stop time.
						if (order.charAt(i) == 'w'
								&& (this.setup != Setup.CACHE_LOADER || changes.contains(Change.CLEAR))) {
							applications.run(0.02);
						}
					}
					actors.values().forEach(Actor::release);
					actors.values().forEach(Actor::finish);
					applications.run(0.02);
					assertThat(read(read)).as("%s reads and %s in the order %s", read, changes, order)
						.isEqualTo(CacheContractTests.this.row.get());
					CacheContractTests.this.loads.set(0);
					read(read);
					assertThat(CacheContractTests.this.loads).as("loads of a value that is cached").hasValue(0);
				});
		}

	}

	/**
	 * A {@code CacheLoader} can neither read nor write its own cache, and the cache
	 * always stores its result.
	 */
	@Nested
	@ParameterizedClass
	@EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "CACHE_LOADER")
	class WithoutACacheLoader extends TwoInstances {

		@Test
		void aValidValueSurvivesAnObsoleteLoadThatHasStoredNothing() {
			reads().filter(this.setup::storesNothingIfObsolete).forEach((read) -> {
				for (Prices writer : List.of(local, remote)) {
					for (Change change : Change.values()) {
						forget();
						Actor obsolete = reader(read);
						obsolete.step();
						change.apply(writer, CacheContractTests.this.row.incrementAndGet());
						applications.run(0.02);
						read(read);
						CacheContractTests.this.loads.set(0);
						obsolete.step();
						assertThat(read(read)).isEqualTo(CacheContractTests.this.row.get());
						assertThat(CacheContractTests.this.loads).as("loads after %s and %s", read, change).hasValue(0);
					}
				}
			});
		}

		@Test
		void aDirectLoadDoesNotOverwriteThePutThatHasAnsweredItsMiss() {
			forget();
			Actor reader = reader(Read.DIRECT);
			reader.step();
			local.putDirectly(CacheContractTests.this.row.incrementAndGet());
			reader.finish();
			assertThat(read(Read.DIRECT)).isEqualTo(CacheContractTests.this.row.get());
		}

		@Test
		void aValueThatATransactionLoadsAndThenChangesIsKept() {
			forget();
			inTransaction(() -> {
				read(Read.DIRECT);
				shared.put("tea", CacheContractTests.this.row.incrementAndGet());
			});
			assertThat(shared.get("tea", () -> -1)).isEqualTo(CacheContractTests.this.row.get());
		}

		@Test
		void aSynchronizedLoadDoesNotKeepWhatAnObsoleteOneHasPassedThroughANestedCall() {
			forget();
			Actor obsolete = new Actor((pause) -> local.getSynchronized(() -> {
				int price = query();
				pause.run();
				local.get(() -> price);
				pause.run();
				return price;
			}));
			Actor valid = new Actor((pause) -> local.getSynchronized(() -> {
				pause.run();
				int price = local.get(CacheContractTests.this::query);
				pause.run();
				return price;
			}));
			obsolete.step();
			CacheContractTests.this.row.incrementAndGet();
			forget();
			List.of(valid, obsolete, valid, obsolete, valid).forEach(Actor::step);
			Stream.of(valid, obsolete).forEach(Actor::finish);
			assertThat(read(Read.PLAIN)).isEqualTo(CacheContractTests.this.row.get());
		}

		@ParameterizedTest
		@ValueSource(booleans = { true, false })
		void whatAnObsoleteSynchronizedLoadPutsInATransactionDoesNotStay(boolean isDirect) {
			forget();
			inTransaction(() -> local.getSynchronized(() -> {
				int price = CacheContractTests.this.row.getAndIncrement();
				Caller.onAnotherThread(remote::evict);
				applications.run(0.02);
				if (isDirect) {
					shared.put("tea", price);
					return price;
				}
				return local.get(() -> price);
			}));
			assertThat(read(Read.PLAIN)).isEqualTo(CacheContractTests.this.row.get());
		}

	}

	enum Read {

		PLAIN, SYNC, FUTURE, SYNC_FUTURE, DIRECT, DIRECT_FUTURE

	}

	enum Change {

		EVICT, PUT, DIRECT_PUT, CLEAR;

		void apply(Prices prices, int price) {
			switch (this) {
				case EVICT -> prices.evict();
				case PUT -> prices.put(price);
				case DIRECT_PUT -> prices.putDirectly(price);
				case CLEAR -> prices.clear();
			}
		}

	}

	enum Setup {

		CAFFEINE, MAP, TRANSACTION_AWARE, TWO_LEVELS, CACHE_LOADER;

		/** A map would load a future on another thread. */
		boolean supports(Read read) {
			return switch (read) {
				case PLAIN, SYNC, DIRECT -> true;
				case FUTURE, DIRECT_FUTURE -> this != CACHE_LOADER;
				case SYNC_FUTURE -> this != CACHE_LOADER && this != MAP;
			};
		}

		/** In the other cases, the library cannot know what a load has stored. */
		boolean storesNothingIfObsolete(Read read) {
			return read == Read.SYNC || (read == Read.PLAIN && this != TWO_LEVELS);
		}

		CacheManager create() {
			CaffeineCacheManager caffeine = new CaffeineCacheManager();
			caffeine.setAsyncCacheMode(this != CACHE_LOADER);
			caffeine.setCacheLoader((this == CACHE_LOADER) ? (key) -> QUERY.get().getAsInt() : null);
			return switch (this) {
				case MAP -> new ConcurrentMapCacheManager();
				case TRANSACTION_AWARE -> new TransactionAwareCacheManagerProxy(caffeine);
				default -> caffeine;
			};
		}

	}

	/** Runs a script from one of its pauses to the next. */
	private final class Actor {

		private final Semaphore resumed = new Semaphore(0);

		private final CompletableFuture<Void> ended;

		private volatile boolean isPaused;

		private volatile Thread running;

		Actor(Consumer<Runnable> script) {
			this.ended = CompletableFuture.runAsync(() -> {
				awaitTurn();
				script.accept(() -> {
					this.running = null;
					this.isPaused = true;
					awaitTurn();
				});
				this.running = null;
			}, CacheContractTests.this.threads);
		}

		private void awaitTurn() {
			this.resumed.acquireUninterruptibly();
			this.running = Thread.currentThread();
		}

		/** Returns false if the actor waits for another one. */
		boolean step() {
			this.isPaused = false;
			this.resumed.release();
			while (!this.isPaused && !this.ended.isDone()) {
				Thread thread = this.running;
				if (thread != null && thread.getState() != Thread.State.RUNNABLE && this.running != null) {
					return false;
				}
				Thread.yield();
			}
			return true;
		}

		void release() {
			this.resumed.release(100);
		}

		void finish() {
			release();
			this.ended.join();
		}

	}

	static class Prices {

		@Autowired
		@Qualifier("local")
		private CacheManager manager;

		public void putDirectly(int price) {
			this.manager.getCache("prices").put("tea", price);
		}

		@Cacheable(cacheNames = "prices", key = "'tea'")
		public int get(IntSupplier query) {
			return query.getAsInt();
		}

		@Cacheable(cacheNames = "prices", key = "'tea'", sync = true)
		public int getSynchronized(IntSupplier query) {
			return query.getAsInt();
		}

		@Cacheable(cacheNames = "prices", key = "'tea'")
		public CompletableFuture<Integer> getLater(Supplier<CompletableFuture<Integer>> query) {
			return query.get();
		}

		@Cacheable(cacheNames = "prices", key = "'tea'", sync = true)
		public CompletableFuture<Integer> getLaterSynchronized(Supplier<CompletableFuture<Integer>> query) {
			return query.get();
		}

		@CachePut(cacheNames = "prices", key = "'tea'")
		public int put(int price) {
			return price;
		}

		@CacheEvict(cacheNames = "prices", key = "'tea'")
		public void evict() {
		}

		@CacheEvict(cacheNames = "prices", allEntries = true)
		public void clear() {
		}

	}

	@EnableCaching
	@Import(Prices.class)
	@ImportAutoConfiguration(GossipCacheAutoConfiguration.class)
	static class Shop {

		@Value("${setup}")
		private Setup setup;

		@Bean
		CacheManager local() {
			return this.setup.create();
		}

		@Bean
		@Primary
		CacheManager front(@Qualifier("local") CacheManager local) {
			Cache cache = local.getCache("prices");
			SimpleCacheManager manager = new SimpleCacheManager();
			// The proxy hides the shared cache from the annotations, as two levels do.
			manager.setCaches(
					List.of((this.setup == Setup.TWO_LEVELS) ? (Cache) new ProxyFactory(cache).getProxy() : cache));
			return manager;
		}

	}

}
