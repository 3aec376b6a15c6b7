package io.gossip;

import java.time.Instant;
import java.util.Objects;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the {@link ClusterValues}, together with who wrote it and when.
 */
public final class ClusterValue {

	private final String value;

	private final String writer;

	private final @Nullable String user;

	private final Instant time;

	/** Creates an entry, for example for use in tests. */
	public ClusterValue(String value, String writer, Instant time) {
		this(value, writer, null, time);
	}

	/** Creates an entry that a user has set, for example for use in tests. */
	@JsonCreator
	public ClusterValue(@JsonProperty("value") String value, @JsonProperty("writer") String writer,
			@JsonProperty("user") @Nullable String user, @JsonProperty("time") Instant time) {
		this.value = value;
		this.writer = writer;
		this.user = user;
		this.time = time;
	}

	/** Returns the value. */
	@JsonProperty
	public String value() {
		return this.value;
	}

	/**
	 * Returns the name of the member that set the value. This name and the
	 * {@linkplain #user() user's name} are stored together in 64 bytes, so long names are
	 * truncated.
	 */
	@JsonProperty
	public String writer() {
		return this.writer;
	}

	/**
	 * Returns the name of the authenticated user who set it through the Actuator
	 * endpoint, or else null.
	 */
	@JsonProperty
	@JsonInclude(JsonInclude.Include.NON_NULL)
	public @Nullable String user() {
		return this.user;
	}

	/** Returns when it was set, according to the writer's clock. */
	@JsonProperty
	public Instant time() {
		return this.time;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof ClusterValue that && this.value.equals(that.value) && this.writer.equals(that.writer)
				&& Objects.equals(this.user, that.user) && this.time.equals(that.time);
	}

	@Override
	public int hashCode() {
		return Objects.hash(this.value, this.writer, this.user, this.time);
	}

	@Override
	public String toString() {
		return "ClusterValue[value=" + this.value + ", writer=" + this.writer
				+ ((this.user != null) ? ", user=" + this.user : "") + ", time=" + this.time + "]";
	}

}
