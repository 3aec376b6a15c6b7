package io.gossip.sample;

import java.time.Instant;

import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.stereotype.Service;

/** Stands for a slow database. The time of each lookup shows whether it was cached. */
@Service
class Visitors {

	@Cacheable("greetings")
	public Instant lookUp(String name) {
		return Instant.now();
	}

	@CacheEvict("greetings")
	public void forget(String name) {
	}

}
