package demo;

import io.gossip.boot.ClusterScheduled;

import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Profile;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PostMapping;
import org.springframework.web.bind.annotation.RestController;

/** The job and the cache that the README shows after its first screen. */
@Profile("orders")
@EnableCaching
@RestController
class Orders {

	private int loads;

	// docs: @ClusterScheduled

	@GetMapping("/loads")
	@Cacheable(cacheNames = "prices", key = "#item")
	public synchronized int load(String item) {
		return ++this.loads;
	}

	@PostMapping("/price")
	@CacheEvict(cacheNames = "prices", key = "#item")
	public void changePrice(String item, int cents) {
	}

}
