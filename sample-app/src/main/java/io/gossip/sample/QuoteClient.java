package io.gossip.sample;

import java.util.Objects;

import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.stereotype.Component;
import org.springframework.web.client.RestClient;

/**
 * Calls the quote service by name. The load balancer replaces the host {@code quotes}
 * with the address of a cluster member that has this {@code spring.application.name} and
 * is ready for traffic.
 */
@Component
public class QuoteClient {

	private final RestClient restClient;

	QuoteClient(@LoadBalanced RestClient.Builder builder) {
		this.restClient = builder.baseUrl("http://quotes").build();
	}

	public Quote quote() {
		return Objects.requireNonNull(this.restClient.get().uri("/quote").retrieve().body(Quote.class),
				"The quote service returned no body");
	}

}
