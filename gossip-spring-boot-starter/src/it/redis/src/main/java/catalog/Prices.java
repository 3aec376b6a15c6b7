package catalog;

import reactor.core.publisher.Mono;

import org.springframework.cache.annotation.CacheConfig;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.stereotype.Component;

@Component
@CacheConfig(cacheNames = "prices")
class Prices {

	@Cacheable(key = "#item")
	public int find(String item, int inDatabase) {
		return inDatabase;
	}

	@CachePut(key = "#item")
	public int replace(String item, int cents) {
		return cents;
	}

	@CacheEvict
	public void evict(String item) {
	}

	@CacheEvict(beforeInvocation = true)
	public void evictFirst(String item) {
	}

	@CacheEvict({ "prices", "offers" })
	public Mono<Void> evictBoth(String item) {
		return Mono.empty();
	}

	@CacheEvict(allEntries = true)
	public void clear() {
	}

}
