package io.gossip.boot.cache;

import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

import io.gossip.boot.autoconfigure.SimulatedApplications;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.aop.framework.ProxyFactory;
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
import org.springframework.cache.support.SimpleCacheManager;
import org.springframework.cache.transaction.TransactionAwareCacheManagerProxy;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Primary;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Plays two loads and a writer on one key in every order, through Spring's annotations
 * and transactions. Each has a thread, and only one of them runs at a time.
 */
class CacheInterleavingsTests {

	@AutoClose
	private final SimulatedApplications applications = new SimulatedApplications();

	@AutoClose("shutdownNow")
	private final ExecutorService threads = Executors.newCachedThreadPool();

	/** The committed row. */
	private final AtomicInteger row = new AtomicInteger();

	@ParameterizedTest
	@ValueSource(strings = { "plain", "transactionAware", "twoLevels" })
	void nothingIsStaleAfterTheCommit(String manager) {
		Prices prices = this.applications
			.start(Shop.class, "--gossip.cache.names=prices", "--gossip.cache.managers=local", "--manager=" + manager)
			.getBean(Prices.class);
		for (List<String> changes : List.of(List.of("put"), List.of("evict"), List.of("put", "evict"),
				List.of("evict", "put"), List.of("put", "put"))) {
			// A load reads and stores. The writer ends with the commit and its callbacks.
			orders("aabb" + "w".repeat(changes.size() + 2)).forEach((order) -> {
				prices.evict();
				Map<Character, Actor> actors = Map.of('a', loader(prices), 'b', loader(prices), 'w',
						writer(prices, changes));
				order.chars().forEach((name) -> actors.get((char) name).step());
				assertThat(prices.get(this.row::get)).as("%s in the order %s", changes, order)
					.isEqualTo(this.row.get());
			});
		}
	}

	private static Stream<String> orders(String steps) {
		return steps.isEmpty() ? Stream.of("")
				: Stream.of("a", "b", "w")
					.filter(steps::contains)
					.flatMap((first) -> orders(steps.replaceFirst(first, "")).map(first::concat));
	}

	private Actor loader(Prices prices) {
		return new Actor((pause) -> prices.get(() -> {
			int price = this.row.get();
			pause.run();
			return price;
		}));
	}

	private Actor writer(Prices prices, List<String> changes) {
		TransactionTemplate transaction = new TransactionTemplate(new SharedCachesTests.NoTransactions());
		return new Actor((pause) -> transaction.executeWithoutResult((status) -> {
			int price = this.row.get();
			for (String change : changes) {
				price++;
				if (change.equals("put")) {
					prices.put(price);
				}
				else {
					prices.evict();
				}
				pause.run();
			}
			this.row.set(price);
			pause.run();
		}));
	}

	/** Runs a script from one of its pauses to the next. */
	private final class Actor {

		private final Semaphore resumed = new Semaphore(0);

		private final CompletableFuture<Void> ended;

		private volatile CompletableFuture<Void> paused = new CompletableFuture<>();

		Actor(Consumer<Runnable> script) {
			this.ended = CompletableFuture.runAsync(() -> {
				this.resumed.acquireUninterruptibly();
				script.accept(() -> {
					this.paused.complete(null);
					this.resumed.acquireUninterruptibly();
				});
			}, CacheInterleavingsTests.this.threads);
		}

		void step() {
			this.paused = new CompletableFuture<>();
			this.resumed.release();
			CompletableFuture.anyOf(this.paused, this.ended).join();
		}

	}

	static class Prices {

		@Cacheable(cacheNames = "prices", key = "'tea'")
		public int get(IntSupplier row) {
			return row.getAsInt();
		}

		@CachePut(cacheNames = "prices", key = "'tea'")
		public int put(int price) {
			return price;
		}

		@CacheEvict(cacheNames = "prices", key = "'tea'")
		public void evict() {
		}

	}

	@EnableCaching
	@Import(Prices.class)
	@ImportAutoConfiguration(GossipCacheAutoConfiguration.class)
	static class Shop {

		@Value("${manager}")
		private String kind;

		@Bean
		CacheManager local() {
			CacheManager caffeine = new CaffeineCacheManager();
			return this.kind.equals("transactionAware") ? new TransactionAwareCacheManagerProxy(caffeine) : caffeine;
		}

		@Bean
		@Primary
		CacheManager front(@Qualifier("local") CacheManager local) {
			Cache cache = local.getCache("prices");
			SimpleCacheManager manager = new SimpleCacheManager();
			// The proxy hides the shared cache from the annotations, as two levels do.
			manager
				.setCaches(List.of(this.kind.equals("twoLevels") ? (Cache) new ProxyFactory(cache).getProxy() : cache));
			return manager;
		}

	}

}
