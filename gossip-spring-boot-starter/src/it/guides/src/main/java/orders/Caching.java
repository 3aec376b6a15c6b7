package orders;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Configuration;

/**
 * Code blocks of the documents about cache invalidation. The build puts each block in
 * place of the {@code // docs:} comment that has its words.
 */
@Configuration(proxyBeanMethods = false)
@EnableCaching
class Caching {

	private final Repository repository = new Repository();

	// docs: @Cacheable("prices")

	/** Stands in for a database that all instances in this JVM share. */
	static class Repository {

		private static final Map<String, Price> PRICES = new ConcurrentHashMap<>();

		Price find(String item) {
			return PRICES.getOrDefault(item, new Price(item, 0));
		}

		void save(Price price) {
			PRICES.put(price.item(), price);
		}

	}

}
