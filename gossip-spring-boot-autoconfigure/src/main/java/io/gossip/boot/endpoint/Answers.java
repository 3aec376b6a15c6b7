package io.gossip.boot.endpoint;

import java.util.Map;
import java.util.TreeMap;

import io.gossip.GossipException;
import io.gossip.Internal;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;

/**
 * The statuses and bodies with which all endpoints answer a request for a change.
 *
 * @hidden
 */
@Internal
public final class Answers {

	static final int STATUS_ACCEPTED = 202;

	static final int STATUS_CONFLICT = 409;

	private Answers() {
	}

	/** Returns an answer whose body has the details, and "problem" if there is one. */
	public static WebEndpointResponse<Object> of(int status, Map<String, ?> details, @Nullable String problem) {
		Map<String, Object> body = new TreeMap<>(details);
		if (problem != null) {
			body.put("problem", problem);
		}
		return new WebEndpointResponse<>(OperationResponseBody.of(body), status);
	}

	static WebEndpointResponse<Object> badRequest(String problem) {
		return of(WebEndpointResponse.STATUS_BAD_REQUEST, Map.of(), problem);
	}

	/**
	 * Returns the answer to a change that has thrown an exception: 400 if the request is
	 * invalid or exceeds a limit, and otherwise 503.
	 * @param audit is run if the change is unconfirmed, because it may still take effect
	 */
	public static WebEndpointResponse<Object> failure(RuntimeException failure, Map<String, ?> details,
			Runnable audit) {
		boolean isRefused = failure instanceof IllegalArgumentException
				|| failure instanceof GossipException.LimitReached;
		if (!isRefused && failure instanceof GossipException) {
			audit.run();
		}
		return of(isRefused ? WebEndpointResponse.STATUS_BAD_REQUEST : WebEndpointResponse.STATUS_SERVICE_UNAVAILABLE,
				details, String.valueOf(failure.getMessage()));
	}

}
