package io.gossip.boot.endpoint;

import java.security.Principal;
import java.util.Map;

import io.gossip.ClusterValue;
import io.gossip.ClusterValues;
import io.gossip.GossipException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
import org.springframework.boot.actuate.endpoint.web.WebEndpointResponse;
import org.springframework.context.ApplicationEventPublisher;

/**
 * An {@link Endpoint @Endpoint} that shows the cluster values, and who set them when. If
 * {@code management.endpoint.gossipvalues.access} is {@code unrestricted}, it can also
 * change them. Each such change is an audit event.
 */
@Endpoint(id = "gossipvalues", defaultAccess = Access.READ_ONLY)
class ClusterValuesEndpoint {

	private static final Logger LOGGER = LoggerFactory.getLogger("io.gossip.values");

	private final ClusterValues values;

	private final ApplicationEventPublisher publisher;

	ClusterValuesEndpoint(ClusterValues values, ApplicationEventPublisher publisher) {
		this.values = values;
		this.publisher = publisher;
	}

	@ReadOperation
	public Map<String, ClusterValue> values() {
		return OperationResponseBody.of(this.values.entries());
	}

	/** Returns one value, or null (status 404) if there is none. */
	@ReadOperation
	public @Nullable String value(@Selector String key) {
		return this.values.get(key).orElse(null);
	}

	/** Sets a value. A rejection has status 400, and gives the reason as "problem". */
	@WriteOperation
	public WebEndpointResponse<Map<String, String>> put(SecurityContext context, @Selector String key,
			@Nullable String value) {
		if (value == null) {
			return rejection("The body must be a JSON object such as {\"value\": \"text\"}");
		}
		return change(context, "GOSSIP_VALUE_SET", Map.of("key", key, "value", value),
				() -> this.values.put(key, value));
	}

	@DeleteOperation
	public WebEndpointResponse<Map<String, String>> remove(SecurityContext context, @Selector String key) {
		return change(context, "GOSSIP_VALUE_REMOVED", Map.of("key", key), () -> this.values.remove(key));
	}

	private static WebEndpointResponse<Map<String, String>> rejection(String problem) {
		return new WebEndpointResponse<>(OperationResponseBody.of(Map.of("problem", problem)),
				WebEndpointResponse.STATUS_BAD_REQUEST);
	}

	private WebEndpointResponse<Map<String, String>> change(SecurityContext context, String type,
			Map<String, Object> data, Runnable change) {
		try {
			change.run();
		}
		catch (IllegalArgumentException | IllegalStateException | GossipException.LimitReached ex) {
			return rejection(String.valueOf(ex.getMessage()));
		}
		Principal principal = context.getPrincipal();
		String user = (principal != null) ? principal.getName() : "anonymous";
		LOGGER.info("The user '{}' has changed the cluster value '{}' through the endpoint", user, data.get("key"));
		this.publisher.publishEvent(new AuditApplicationEvent(user, type, data));
		return new WebEndpointResponse<>(WebEndpointResponse.STATUS_NO_CONTENT);
	}

}
