package io.gossip.boot.cache;

import java.lang.ref.WeakReference;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.Executors;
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
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.boot.ApplicationRunner;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.support.NoOpCacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Import;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/** A direct put reaches the other instances if it is a change, and not if it fills. */
class DirectPutsIT {

	private static final ThreadLocal<String> TENANT = ThreadLocal.withInitial(() -> "");

	@AutoClose
	private final SimulatedApplications applications = new SimulatedApplications();

	private final List<ConfigurableApplicationContext> instances = new ArrayList<>(List.of(start(), start()));

	private final Cache one = cache(this.instances.get(0));

	private final Cache two = cache(this.instances.get(1));

	private final AtomicInteger loads = new AtomicInteger();

	private final TransactionTemplate transaction = new TransactionTemplate(new SharedCachesTests.NoTransactions());

	private ConfigurableApplicationContext start() {
		return this.applications.start(Shop.class, "--gossip.cache.names=prices,names");
	}

	private static Cache cache(ConfigurableApplicationContext context) {
		return context.getBean(CacheManager.class).getCache("prices");
	}

	/** Lets the messages arrive, and looks at a cache without causing a miss. */
	private Object peek(Cache cache, String key) {
		this.applications.run(0.1);
		return ((SharedCache) cache).target().get(key, Integer.class);
	}

	@Test
	void aMissThatExpiresDoesNotTakeALaterOneWithIt() {
		this.one.retrieve("tea");
		this.applications.run(29);
		this.one.retrieve("tea");
		this.one.evict("tea");
		this.applications.run(2);
		this.one.retrieve("tea");
		this.one.put("tea", 2);
		this.one.put("tea", 1);
		assertThat(peek(this.one, "tea")).isNotEqualTo(1);
	}

	@Test
	void theLastOfOverlappingAsynchronousLoadsOfAboutThirtySecondsUndoesAnEviction() {
		for (int load = 0; load < 3; load++) {
			this.one.retrieve("tea");
			this.applications.run(2);
		}
		this.one.evict("tea");
		this.applications.run(21);
		for (int load = 0; load < 3; load++) {
			this.applications.run(2);
			assertThat(peek(this.one, "tea")).isNull();
			this.one.put("tea", 1);
		}
		assertThat(peek(this.one, "tea")).isEqualTo(1);
	}

	@ParameterizedTest
	@CsvSource({ "false, ", "true, 1" })
	void anAsynchronousLoadUndoesAnEvictionOnlyIfAPutHasAnsweredItsMiss(boolean isPut, Integer kept) {
		this.one.retrieve("tea");
		Caller.onAnotherThread(() -> {
			this.one.evict("tea");
			if (isPut) {
				this.one.put("tea", 2);
			}
		});
		this.one.put("tea", 1);
		assertThat(peek(this.one, "tea")).isEqualTo(kept);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aPutWhoseMissAnotherHasAnsweredEvictsTheKeyEverywhere(boolean isInTransaction) {
		this.two.putIfAbsent("tea", 1);
		this.one.get("tea");
		Caller.onAnotherThread(() -> this.one.put("tea", 2));
		if (isInTransaction) {
			this.transaction.executeWithoutResult((status) -> this.one.put("tea", 1));
		}
		else {
			this.one.put("tea", 1);
		}
		assertThat(Stream.of(this.one, this.two)).allMatch((cache) -> peek(cache, "tea") == null);
	}

	@Test
	void insideALoadAPutWhoseMissAnotherHasAnsweredEvictsOnlyHere() {
		this.two.putIfAbsent("tea", 1);
		this.instances.get(0).getBean(Prices.class).name("tea", () -> {
			this.one.get("tea");
			Caller.onAnotherThread(() -> this.one.put("tea", 2));
			this.one.put("tea", 1);
			return 0;
		});
		assertThat(peek(this.one, "tea")).isNull();
		assertThat(peek(this.two, "tea")).isEqualTo(1);
	}

	@Test
	void aChangeLongAfterAMissOfItsThreadIsKept() {
		this.one.get("tea");
		Caller.onAnotherThread(() -> this.one.put("tea", 1));
		this.applications.run(31);
		this.one.put("tea", 2);
		assertThat(peek(this.one, "tea")).isEqualTo(2);
	}

	@Test
	void aChangeInATransactionOutlastsAnotherThreadsAsynchronousLoad() {
		assertThat(this.one.retrieve("tea")).isNull();
		Caller.onAnotherThread(() -> this.transaction.executeWithoutResult((status) -> this.one.put("tea", 2)));
		this.one.put("tea", 1);
		assertThat(peek(this.one, "tea")).isNotEqualTo(1);
	}

	@Test
	void inATransactionAnOldMissOfTheThreadDoesNotClaimARecentOneOfAnother() {
		this.one.get("tea");
		this.applications.run(120);
		this.two.putIfAbsent("tea", 1);
		Caller.onAnotherThread(() -> this.one.get("tea"));
		this.transaction.executeWithoutResult((status) -> this.one.put("tea", 2));
		assertThat(peek(this.two, "tea")).isNull();
	}

	@Test
	void aKeyIsCachedAgainAlthoughAnObsoleteAsynchronousLoadNeverPuts() {
		this.one.retrieve("tea");
		this.one.evict("tea");
		this.applications.run(31);
		for (int load = 0; load < 2; load++) {
			this.one.retrieve("tea");
			this.one.put("tea", 2);
		}
		assertThat(peek(this.one, "tea")).isEqualTo(2);
	}

	@Test
	void theStartingThreadWarmsUpUntilTheApplicationIsReady() {
		this.instances.add(start());
		assertThat(this.instances).allMatch((instance) -> peek(cache(instance), "warm") != null);
		this.one.put("warm", 2);
		assertThat(peek(this.two, "warm")).isNull();
		assertThat(peek(this.one, "warm")).isEqualTo(2);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void aChangeIsSentWhenItsTransactionEndsAndARollbackRemovesIt(boolean isRolledBack) {
		this.transaction.executeWithoutResult((status) -> {
			this.one.put("warm", 2);
			this.one.get("cold");
			this.one.put("cold", 2);
			assertThat(peek(this.two, "warm")).isEqualTo(1);
			if (isRolledBack) {
				status.setRollbackOnly();
			}
		});
		assertThat(peek(this.two, "warm")).isNull();
		assertThat(Stream.of("warm", "cold")).map((key) -> peek(this.one, key)).containsOnly(isRolledBack ? null : 2);
	}

	/** The starter's {@code SavepointTests} use a database, but only with -Psystem. */
	@Test
	void aRollbackToASavepointRemovesAChangeAlthoughTheTransactionCommits() {
		this.transaction.executeWithoutResult((status) -> {
			this.one.put("tea", 2);
			TransactionSynchronizationManager.getSynchronizations().forEach((each) -> each.savepointRollback(status));
			assertThat(peek(this.one, "tea")).isNull();
		});
		assertThat(peek(this.one, "tea")).isNull();
	}

	@ParameterizedTest
	@CsvSource({ "false, false, true", "false, true, false", "true, false, false" })
	void inAWritingTransactionOnlyAMissOfTheSameThreadCounts(boolean isReadOnly, boolean isOwnMiss, boolean isSent) {
		this.two.putIfAbsent("tea", 1);
		if (isOwnMiss) {
			this.one.get("tea");
		}
		else {
			Caller.onAnotherThread(() -> this.one.get("tea"));
		}
		this.transaction.setReadOnly(isReadOnly);
		this.transaction.executeWithoutResult((status) -> this.one.put("tea", 2));
		assertThat(peek(this.two, "tea") == null).isEqualTo(isSent);
	}

	@Test
	void aLoadThatOverlapsAChangeIsNotKept() {
		this.instances.get(0).getBean(Prices.class).price("tea", () -> {
			Caller.onAnotherThread(() -> this.one.put("tea", 2));
			return 1;
		});
		assertThat(peek(this.one, "tea")).isEqualTo(2);
	}

	@ParameterizedTest
	@Sweep(sample = { "same thread", "future", "herd", "methods" },
			rest = { "reactor", "two misses", "loader", "putIfAbsent" })
	void instancesThatFillTheirCachesDoNotEvictEachOther(String way) {
		this.instances.add(start());
		for (int round = 0; round < 5; round++) {
			for (ConfigurableApplicationContext instance : this.instances) {
				fill(way, instance, cache(instance));
				this.applications.run(0.1);
			}
		}
		assertThat(this.loads).hasValue(3);
		assertThat(this.instances).allMatch((each) -> each.getBean(SharedCaches.class)
			.channels()
			.stream()
			.allMatch((channel) -> channel.keysSent() == 0));
	}

	private void fill(String way, ConfigurableApplicationContext instance, Cache cache) {
		Runnable put = () -> cache.put("tea", this.loads.incrementAndGet());
		switch (way) {
			case "same thread" -> Optional.ofNullable(cache.get("tea")).ifPresentOrElse(Objects::requireNonNull, put);
			case "future" -> {
				if (cache.retrieve("tea") == null) {
					Caller.onAnotherThread(put);
				}
			}
			case "reactor" -> Mono.fromSupplier(() -> cache.get("tea"))
				.switchIfEmpty(Mono.<Cache.ValueWrapper>fromRunnable(put).subscribeOn(Schedulers.boundedElastic()))
				.block();
			case "two misses" -> {
				if (Stream.generate(() -> cache.get("tea")).limit(2).allMatch(Objects::isNull)) {
					Caller.onAnotherThread(put);
					Caller.onAnotherThread(() -> cache.put("tea", 0));
				}
			}
			case "herd" -> {
				if (cache.get("tea") == null) {
					List<Caller> herd = Stream.generate(() -> Caller.paused((pause) -> {
						assertThat(cache.get("tea")).isNull();
						pause.run();
						cache.put("tea", 0);
						return null;
					})).limit(8).toList();
					put.run();
					herd.forEach(Caller::finish);
				}
			}
			case "methods" -> instance.getBean(Prices.class).name("tea", () -> {
				put.run();
				return 0;
			});
			case "loader" -> cache.get("milk", Executors.callable(put));
			default -> {
				if (cache.putIfAbsent("tea", 1) == null) {
					this.loads.incrementAndGet();
				}
			}
		}
	}

	@Test
	void anEvictionReachesEveryTenantOfAManagerThatKeepsNoWrappers() {
		List<String> tenants = IntStream.range(0, 20).mapToObj(String::valueOf).toList();
		for (String tenant : tenants) {
			TENANT.set(tenant);
			cache(this.instances.get(1)).putIfAbsent("tea", 1);
		}
		TENANT.remove();
		WeakReference<Object> garbage = new WeakReference<>(new Object());
		TestNode.await("a collection", () -> {
			System.gc();
			return garbage.get() == null;
		});
		this.one.evict("tea");
		this.applications.run(0.1);
		assertThat(this.instances.get(1).getBean(Shop.class).maps.values()).noneMatch((map) -> map.containsKey("tea"));
	}

	static class Prices {

		@Cacheable(cacheNames = "prices", key = "#p0")
		public int price(String item, IntSupplier query) {
			return query.getAsInt();
		}

		@Cacheable(cacheNames = "names", key = "#p0")
		public int name(String item, IntSupplier query) {
			return query.getAsInt();
		}

	}

	@EnableCaching
	@Import(Prices.class)
	@ImportAutoConfiguration(GossipCacheAutoConfiguration.class)
	static class Shop {

		private final Map<String, ConcurrentMap<Object, Object>> maps = new ConcurrentHashMap<>();

		/** Creates a wrapper on each call. */
		@Bean
		CacheManager cacheManager() {
			return new NoOpCacheManager() {

				@Override
				public Cache getCache(String name) {
					return new ConcurrentMapCache(name,
							Shop.this.maps.computeIfAbsent(TENANT.get() + name, (absent) -> new ConcurrentHashMap<>()),
							true);
				}

			};
		}

		@Bean
		ApplicationRunner warmUp(CacheManager manager) {
			return (arguments) -> manager.getCache("prices").put("warm", 1);
		}

	}

}
