package io.gossip.boot.cache;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.gossip.Codec;
import io.gossip.simulator.Simulation;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import org.springframework.cache.Cache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests which calls of a cache tell the other instances. */
class SharedCacheTests implements SharedEvictions.Caches {

	private final List<byte[]> sent = new ArrayList<>();

	private final Simulation world = Simulation.builder().nodes(2).build();

	private final SharedEvictions evictions = new SharedEvictions(this.world.node(0).gossipNode().services(), this);

	private final SharedCache cache = new SharedCache(new ConcurrentMapCache("prices"), this.evictions);

	@BeforeEach
	void listenOnAnotherNode() {
		this.world.node(1)
			.gossipNode()
			.services()
			.reservedTopic("cache", Codec.bytes())
			.subscribe((message) -> this.sent.add(message.payload()));
		this.world.startAll();
		this.world.run(Duration.ofSeconds(5));
	}

	/** Returns whether the calls since the last time told the others. */
	private boolean isSent() {
		this.world.run(Duration.ofSeconds(3));
		boolean isAny = !this.sent.isEmpty();
		this.sent.clear();
		return isAny;
	}

	@Test
	void evictionsAndNewValuesAreSent() {
		this.cache.put("tea", 1);
		assertThat(isSent()).isTrue();
		assertThat(this.cache.get("tea", Integer.class)).isEqualTo(1);
		this.cache.put("tea", 2);
		assertThat(isSent()).as("a value that replaces another").isTrue();
		this.cache.evict("tea");
		assertThat(isSent()).isTrue();
		assertThat(this.cache.evictIfPresent("tea")).isFalse();
		assertThat(isSent()).as("the others may have it").isTrue();
		this.cache.clear();
		assertThat(isSent()).isTrue();
		this.cache.invalidate();
		assertThat(isSent()).isTrue();
	}

	@Test
	void aLoadedValueIsNotSentButTheNextOneIs() {
		assertThat(this.cache.get("tea")).isNull();
		this.cache.put("tea", 1);
		assertThat(this.cache.get("coffee", () -> 1)).isEqualTo(1);
		this.cache.putIfAbsent("water", 1);
		assertThat(isSent()).isFalse();
		this.cache.put("tea", 2);
		assertThat(isSent()).isTrue();
	}

	@Test
	void anEvictionWhileTheNodeIsNoMemberClearsTheCachesOfTheOthersOnceItIs() {
		this.world.node(0).crash();
		this.cache.evict("tea");
		assertThat(isSent()).isFalse();
		this.world.node(0).start();
		this.world.run(Duration.ofSeconds(30));
		assertThat(this.sent).extracting(Eviction::decode).containsExactly(Eviction.ALL);
	}

	@Test
	void aValueWhoseLoadTookTenSecondsIsSent() {
		assertThat(this.cache.get("tea")).isNull();
		this.world.run(Duration.ofSeconds(11));
		this.cache.put("tea", 1);
		assertThat(isSent()).isTrue();
	}

	@Test
	void aValueThatAnotherThreadLoadsIsSentUnlessTheLoadIsAsynchronous() throws Exception {
		assertThat(this.cache.get("tea")).isNull();
		CompletableFuture.runAsync(() -> this.cache.put("tea", 1)).get(30, TimeUnit.SECONDS);
		assertThat(isSent()).isTrue();
		assertThat(this.cache.retrieve("coffee")).isNull();
		CompletableFuture.runAsync(() -> this.cache.put("coffee", 1)).get(30, TimeUnit.SECONDS);
		assertThat(isSent()).isFalse();
	}

	@Test
	void anEvictionThatAnotherDecoratorDelaysUntilTheCommitIsSent() {
		Cache delayed = new TransactionAwareCacheDecorator(this.cache);
		TransactionTemplate transaction = new TransactionTemplate(new SharedCachesTests.NoTransactions());
		transaction.executeWithoutResult((status) -> {
			delayed.evict("tea");
			assertThat(isSent()).isFalse();
		});
		assertThat(isSent()).isTrue();
	}

	@Override
	public void evict(String name, Object key) {
	}

	@Override
	public void clear(String name) {
	}

	@Override
	public void clearAll() {
	}

}
