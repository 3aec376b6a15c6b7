package io.gossip.boot.cache;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.gossip.cache.SharedEvictions;
import org.junit.jupiter.api.Test;

import org.springframework.cache.Cache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.transaction.TransactionAwareCacheDecorator;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests which calls of a cache tell the other instances. */
class SharedCacheTests implements SharedEvictions.Caches {

	private final List<byte[]> sent = new ArrayList<>();

	private final SharedEvictions evictions = new SharedEvictions(System.nanoTime(), this, 1,
			(topic, payload) -> this.sent.add(payload));

	private final SharedCache cache = new SharedCache(new ConcurrentMapCache("prices"), this.evictions);

	/** Returns whether the calls since the last time told the others. */
	private boolean isSent() {
		this.evictions.flush();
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
		TransactionTemplate transaction = new TransactionTemplate(new SharedCachesIT.NoTransactions());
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
