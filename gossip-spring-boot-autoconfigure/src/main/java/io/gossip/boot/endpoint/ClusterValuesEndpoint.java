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
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.OperationResponseBody;
import org.springframework.boot.actuate.endpoint.SecurityContext;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;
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

	@WriteOperation
	public void put(SecurityContext context, @Selector String key, String value) {
		change(context, "GOSSIP_VALUE_SET", Map.of("key", key, "value", value), () -> this.values.put(key, value));
	}

	@DeleteOperation
	public void remove(SecurityContext context, @Selector String key) {
		change(context, "GOSSIP_VALUE_REMOVED", Map.of("key", key), () -> this.values.remove(key));
	}

	private void change(SecurityContext context, String type, Map<String, Object> data, Runnable change) {
		try {
			change.run();
		}
		catch (IllegalArgumentException | IllegalStateException | GossipException.LimitReached ex) {
			String reason = String.valueOf(ex.getMessage());
			// By default, Spring Boot leaves the reason out of the response.
			LOGGER.warn("A change of a cluster value through the endpoint was rejected: {}", reason);
			throw new InvalidEndpointRequestException(reason, reason, ex);
		}
		Principal principal = context.getPrincipal();
		String user = (principal != null) ? principal.getName() : "anonymous";
		LOGGER.info("The user '{}' has changed the cluster value '{}' through the endpoint", user, data.get("key"));
		this.publisher.publishEvent(new AuditApplicationEvent(user, type, data));
	}

}
