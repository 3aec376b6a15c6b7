package orders;

import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

import io.gossip.GossipCluster;
import io.gossip.Member;
import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;

/**
 * Code blocks of the documents that call another service. The build puts each block in
 * place of the {@code // docs:} comment that has its words.
 */
@Component
class QuoteClient {

	private final RestClient client;

	// docs: builder.baseUrl

	@Nullable Quote quote() {
		return this.client.get().uri("/quote").retrieve().body(Quote.class);
	}

	@Nullable Quote quoteWithoutSpringCloud(GossipCluster cluster, RestClient client) {
		// docs: client.get().uri(member.uri()
		return quote;
	}

}
