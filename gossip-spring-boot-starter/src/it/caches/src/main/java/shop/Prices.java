package shop;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

import org.springframework.cache.Cache;

/** The build puts each code block of the guide in place of the {@code // docs:} comment that has its words. */
record Prices(Repository repository) {

	Price find(Cache cache, String item) {
		// docs: cache.get(item, Price.class)
		return price;
	}

	void change(Cache cache, Price price) {
		// docs: cache.evict(price.item())
	}

	record Price(String item, int cents) {
	}

	static class Repository {

		private final Map<String, Price> rows = new ConcurrentHashMap<>();

		int queries;

		Price find(String item) {
			this.queries++;
			return this.rows.get(item);
		}

		void save(Price price) {
			this.rows.put(price.item(), price);
		}

	}

}
