package orders;

import org.springframework.cache.Cache;

/**
 * Code blocks of the documents about shared caches. The build puts each block
 * in place of the {@code // docs:} comment that has its words.
 */
class Caching {

	private final Repository repository = (price) -> {
	};

	void change(Cache cache, Price price) {
		// docs: this.repository.save(
	}

	record Price(String item) {
	}

	interface Repository {

		void save(Price price);

	}

}
