package io.gossip.boot.revocation;

import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

import io.gossip.revocation.Revocations;
import reactor.core.publisher.Mono;

import org.springframework.context.ApplicationContext;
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

	private final ApplicationContext context;

	/** The server of a management port inherits this filter, but has other paths. */
	private final Map<ApplicationContext, OpenPaths> open = new ConcurrentHashMap<>();

	RevocationWebFilter(Revocations revocations, ApplicationContext context) {
		this.revocations = revocations;
		this.context = context;
		this.open.put(context, new OpenPaths(context));
	}

	@Override
	public int getOrder() {
		return OpenPaths.FILTER_ORDER;
	}

	@Override
	public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
		if (this.revocations.isRefusing() && !isOpen(exchange)) {
			exchange.getResponse().setStatusCode(HttpStatus.SERVICE_UNAVAILABLE);
			return exchange.getResponse().setComplete();
		}
		return chain.filter(exchange);
	}

	private boolean isOpen(ServerWebExchange exchange) {
		ApplicationContext server = Objects.requireNonNullElse(exchange.getApplicationContext(), this.context);
		return this.open.computeIfAbsent(server, OpenPaths::new)
			.isOpen(exchange.getRequest().getPath().pathWithinApplication().value());
	}

}
