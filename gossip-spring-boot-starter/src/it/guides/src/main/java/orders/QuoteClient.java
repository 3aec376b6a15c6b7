package orders;

import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

import io.gossip.GossipCluster;
import io.gossip.Member;
import org.jspecify.annotations.Nullable;

import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;

/**
 * Code blocks of the documents that call another service. The build puts each block in
 * place of the {@code // docs:} comment that has its words.
 */
@Component
class QuoteClient {

	private final RestClient.Builder builder;

	QuoteClient(RestClient.Builder builder) {
		this.builder = builder;
	}

	@Nullable Quote quote() {
		return
		// docs: builder.baseUrl
	}

	@Nullable Quote quoteWithoutSpringCloud(GossipCluster cluster) {
		// docs: RestClient.create(member.uri())
		return quote;
	}

}
