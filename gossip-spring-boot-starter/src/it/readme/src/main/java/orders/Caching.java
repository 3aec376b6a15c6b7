package orders;

import io.gossip.GossipCluster;
import io.gossip.GossipMessage;
import io.gossip.MessagesMissed;
import io.gossip.internal.topics.Topic;

import org.springframework.cache.Cache;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

import static java.nio.charset.StandardCharsets.UTF_8;

/**
 * Code blocks of the documents about shared caches and topics. The build puts each block
 * in place of the {@code // docs:} comment that has its words.
 */
@Configuration(proxyBeanMethods = false)
class Caching {

	private final Repository repository = (price) -> {
	};

	void change(Cache cache, Price price) {
		// docs: this.repository.save(
	}

	// docs: Topic prices

	void tell(Topic prices, String item) {
		// docs: prices.broadcast(
	}

	// docs: MessagesMissed event

	record Price(String item) {
	}

	interface Repository {

		void save(Price price);

	}

}
