package io.gossip.boot.loadbalancer;

import java.io.IOException;
import java.net.HttpRetryException;

import org.jspecify.annotations.Nullable;

import org.springframework.cloud.client.loadbalancer.CompletionContext;
import org.springframework.cloud.client.loadbalancer.ResponseData;
import org.springframework.http.HttpStatusCode;
import org.springframework.http.client.ClientHttpResponse;
import org.springframework.util.ClassUtils;
import org.springframework.web.servlet.function.AsyncServerResponse;
import org.springframework.web.servlet.function.ServerResponse;

/**
 * How a call has ended, which each HTTP client reports to Spring Cloud in its own way.
 *
 * @param status the status of the response, or null if it is not known
 * @param thrown the exception of a call that has failed, or else null
 */
record CallOutcome(@Nullable HttpStatusCode status, @Nullable Throwable thrown) {

	private static final boolean HAS_WEB_MVC = ClassUtils
		.isPresent("org.springframework.web.servlet.function.ServerResponse", CallOutcome.class.getClassLoader());

	static CallOutcome of(CompletionContext<?, ?, ?> context) {
		if (context.getThrowable() instanceof HttpRetryException answer) {
			// Feign's default client cannot follow the redirect of a POST.
			return new CallOutcome(HttpStatusCode.valueOf(answer.responseCode()), null);
		}
		try {
			return new CallOutcome(statusOf(context.getClientResponse()), context.getThrowable());
		}
		catch (IOException ex) {
			return new CallOutcome(null, ex);
		}
	}

	private static @Nullable HttpStatusCode statusOf(@Nullable Object response) throws IOException {
		if (response instanceof ResponseData data) {
			return data.getHttpStatus();
		}
		if (response instanceof ClientHttpResponse unread) {
			// Spring Cloud reports a success even if reading the status has failed, as it
			// can with HttpURLConnection. Asking again repeats the exception at once.
			return unread.getStatusCode();
		}
		// The servlet gateway passes its own response, which has no status while pending.
		return (HAS_WEB_MVC && response instanceof ServerResponse own && !(own instanceof AsyncServerResponse))
				? own.statusCode() : null;
	}

}
