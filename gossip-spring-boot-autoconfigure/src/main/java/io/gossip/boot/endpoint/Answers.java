package io.gossip.boot.endpoint;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

import io.gossip.GossipException;
import io.gossip.Internal;
import io.gossip.NodePhase;
import io.gossip.node.GossipNode;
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
	 * Throws what {@link #failure} answers with 503 unless the node is a member. Without
	 * the cluster's state, it could not even tell whether a request is valid.
	 */
	static void requireJoined(GossipNode node) {
		NodePhase phase = node.phase();
		if (phase != NodePhase.JOINED) {
			throw new IllegalStateException("Nothing was changed, because this node is not a member of the"
					+ " cluster: its phase is '" + phase.name().toLowerCase(Locale.ROOT) + "'. Ask another instance,"
					+ " or ask again when this one has joined");
		}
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
