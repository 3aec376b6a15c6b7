package io.gossip.sample;

import java.time.Instant;

import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.stereotype.Service;

/**
 * Cache invalidation across instances, with the standard Spring annotations. Because
 * {@code gossip.cache.names} lists the cache, an eviction on one instance also evicts the
 * entry on the others.
 */
@Service
class Visitors {

	/** Stands in for a slow query. The timestamp reveals whether it was cached. */
	@Cacheable("greetings")
	public Instant lookUp(String name) {
		return Instant.now();
	}

	@CacheEvict("greetings")
	public void forget(String name) {
		// A real application would update its database here.
	}

}
