package io.gossip;

import java.time.Instant;
import java.util.Objects;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;

/**
 * Signals that one of the {@link ClusterValues} has changed on this node. If several
 * members write a key concurrently, a node may see only the winning write.
 */
public final class ClusterValueChanged {

	private final String key;

	private final @Nullable String oldValue;

	private final @Nullable String newValue;

	private final String writer;

	private final @Nullable String user;

	private final Instant time;

	/** Creates an event, for example to test a listener. */
	public ClusterValueChanged(String key, @Nullable String oldValue, @Nullable String newValue, String writer,
			Instant time) {
		this(key, oldValue, newValue, writer, null, time);
	}

	/**
	 * Creates the event of a change that a user has made, for example to test a listener.
	 */
	@JsonCreator
	public ClusterValueChanged(@JsonProperty("key") String key, @JsonProperty("oldValue") @Nullable String oldValue,
			@JsonProperty("newValue") @Nullable String newValue, @JsonProperty("writer") String writer,
			@JsonProperty("user") @Nullable String user, @JsonProperty("time") Instant time) {
		this.key = key;
		this.oldValue = oldValue;
		this.newValue = newValue;
		this.writer = writer;
		this.user = user;
		this.time = time;
	}

	/** Returns the key. */
	@JsonProperty
	public String key() {
		return this.key;
	}

	/** Returns the previous value, or null if there was none. */
	@JsonProperty
	public @Nullable String oldValue() {
		return this.oldValue;
	}

	/** Returns the new value, or null if the key was removed. */
	@JsonProperty
	public @Nullable String newValue() {
		return this.newValue;
	}

	/**
	 * Returns the name of the member that made the change, truncated as in
	 * {@link ClusterValue#writer()}. If the cluster no longer remembers who removed a
	 * value, this is the member that noticed the removal.
	 */
	@JsonProperty
	public String writer() {
		return this.writer;
	}

	/**
	 * Returns the name of the authenticated user who made the change through the Actuator
	 * endpoint, or else null.
	 */
	@JsonProperty
	@JsonInclude(JsonInclude.Include.NON_NULL)
	public @Nullable String user() {
		return this.user;
	}

	/** Returns when the change was made, according to the writer's clock. */
	@JsonProperty
	public Instant time() {
		return this.time;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof ClusterValueChanged that && this.key.equals(that.key)
				&& Objects.equals(this.oldValue, that.oldValue) && Objects.equals(this.newValue, that.newValue)
				&& this.writer.equals(that.writer) && Objects.equals(this.user, that.user)
				&& this.time.equals(that.time);
	}

	@Override
	public int hashCode() {
		return Objects.hash(this.key, this.oldValue, this.newValue, this.writer, this.user, this.time);
	}

	@Override
	public String toString() {
		return "ClusterValueChanged[key=" + this.key + ", oldValue=" + this.oldValue + ", newValue=" + this.newValue
				+ ", writer=" + this.writer + ((this.user != null) ? ", user=" + this.user : "") + ", time=" + this.time
				+ "]";
	}

}
