package io.gossip.boot.endpoint;

import java.util.SortedMap;

import io.gossip.ClusterValues;
import io.gossip.GossipException;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.actuate.endpoint.Access;
import org.springframework.boot.actuate.endpoint.InvalidEndpointRequestException;
import org.springframework.boot.actuate.endpoint.annotation.DeleteOperation;
import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.actuate.endpoint.annotation.ReadOperation;
import org.springframework.boot.actuate.endpoint.annotation.Selector;
import org.springframework.boot.actuate.endpoint.annotation.WriteOperation;

/**
 * An {@link Endpoint @Endpoint} that shows the cluster values. If
 * {@code management.endpoint.gossipvalues.access} is {@code unrestricted}, it can also
 * change them.
 */
@Endpoint(id = "gossipvalues", defaultAccess = Access.READ_ONLY)
class ClusterValuesEndpoint {

	private final ClusterValues values;

	ClusterValuesEndpoint(ClusterValues values) {
		this.values = values;
	}

	@ReadOperation
	public SortedMap<String, String> values() {
		return this.values.all();
	}

	/** Returns one value, or null (status 404) if there is none. */
	@ReadOperation
	public @Nullable String value(@Selector String key) {
		return this.values.get(key).orElse(null);
	}

	@WriteOperation
	public void put(@Selector String key, String value) {
		change(() -> this.values.put(key, value));
	}

	@DeleteOperation
	public void remove(@Selector String key) {
		change(() -> this.values.remove(key));
	}

	private static void change(Runnable change) {
		try {
			change.run();
		}
		catch (IllegalArgumentException | IllegalStateException | GossipException.LimitReached ex) {
			String reason = String.valueOf(ex.getMessage());
			throw new InvalidEndpointRequestException(reason, reason, ex);
		}
	}

}
