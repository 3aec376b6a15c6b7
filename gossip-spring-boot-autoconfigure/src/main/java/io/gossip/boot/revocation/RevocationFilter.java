package io.gossip.boot.revocation;

import java.io.IOException;

import io.gossip.revocation.Revocations;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;

import org.springframework.core.Ordered;

/**
 * Answers requests with status 503 while this instance must not serve. The filter runs
 * before those of the application, but after the one that measures requests.
 */
final class RevocationFilter implements Filter, Ordered {

	private final Revocations revocations;

	private final OpenPaths open;

	RevocationFilter(Revocations revocations, OpenPaths open) {
		this.revocations = revocations;
		this.open = open;
	}

	@Override
	public int getOrder() {
		return OpenPaths.FILTER_ORDER;
	}

	@Override
	public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
			throws IOException, ServletException {
		if (this.revocations.isRefusing() && request instanceof HttpServletRequest http
				&& response instanceof HttpServletResponse answer
				&& !this.open.isOpen(http.getRequestURI().substring(http.getContextPath().length()))) {
			answer.setStatus(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
			return;
		}
		chain.doFilter(request, response);
	}

}
