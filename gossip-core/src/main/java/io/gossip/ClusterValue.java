package io.gossip;

import java.time.Instant;
import java.util.Objects;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the {@link ClusterValues}, together with who wrote it and when.
 */
public final class ClusterValue {

	private final String value;

	private final String writer;

	private final Instant time;

	/** Creates an entry, for example for use in tests. */
	public ClusterValue(String value, String writer, Instant time) {
		this.value = value;
		this.writer = writer;
		this.time = time;
	}

	/** Returns the value. */
	@JsonProperty
	public String value() {
		return this.value;
	}

	/** Returns the name of the member that set it, truncated to 64 bytes. */
	@JsonProperty
	public String writer() {
		return this.writer;
	}

	/** Returns when it was set, according to the writer's clock. */
	@JsonProperty
	public Instant time() {
		return this.time;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof ClusterValue that && this.value.equals(that.value) && this.writer.equals(that.writer)
				&& this.time.equals(that.time);
	}

	@Override
	public int hashCode() {
		return Objects.hash(this.value, this.writer, this.time);
	}

	@Override
	public String toString() {
		return "ClusterValue[value=" + this.value + ", writer=" + this.writer + ", time=" + this.time + "]";
	}

}
