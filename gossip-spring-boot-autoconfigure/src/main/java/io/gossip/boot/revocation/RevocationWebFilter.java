package io.gossip.boot.revocation;

import io.gossip.revocation.Revocations;
import reactor.core.publisher.Mono;

import org.springframework.core.Ordered;
import org.springframework.http.HttpStatus;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;

/**
 * Answers requests to a reactive application with status 503 while this instance must not
 * serve.
 */
final class RevocationWebFilter implements WebFilter, Ordered {

	private final Revocations revocations;

	private final OpenPaths open;

	RevocationWebFilter(Revocations revocations, OpenPaths open) {
		this.revocations = revocations;
		this.open = open;
	}

	@Override
	public int getOrder() {
		return OpenPaths.FILTER_ORDER;
	}

	@Override
	public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
		if (this.revocations.isRefusing()
				&& !this.open.isOpen(exchange.getRequest().getPath().pathWithinApplication().value())) {
			exchange.getResponse().setStatusCode(HttpStatus.SERVICE_UNAVAILABLE);
			return exchange.getResponse().setComplete();
		}
		return chain.filter(exchange);
	}

}
