package io.gossip.boot.cache;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;

import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.node.GossipNode;
import org.junit.jupiter.api.Test;

import org.springframework.cache.concurrent.ConcurrentMapCache;

class EvictorIT {

	@Test
	void aKeyWhoseEvictionBlocksDelaysNoOther() {
		CompletableFuture<Void> unblocked = new CompletableFuture<>();
		Set<Object> evicted = ConcurrentHashMap.newKeySet();
		try (GossipNode node = GossipNode.builder().standalone().build()) {
			Evictor evictor = new Evictor(node.services(), unblocked::completeExceptionally);
			LocalEntries cache = new CacheChannel(node, "shop", "prices", false, () -> false, () -> false).connect();
			cache.add(new ConcurrentMapCache("prices") {

				@Override
				public void evict(Object key) {
					if (key.equals("blocked")) {
						unblocked.join();
					}
					evicted.add(key);
				}

			}, () -> null);
			for (int i = 0; i < 100; i++) {
				evictor.invalidate(cache, "blocked");
				evictor.invalidate(cache, i);
				int count = i + 1;
				TestNode.await("the other key", () -> evicted.size() == count);
			}
			unblocked.complete(null);
			TestNode.await("the blocked key", () -> evicted.contains("blocked"));
		}
	}

}
