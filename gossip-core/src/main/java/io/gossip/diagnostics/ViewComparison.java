package io.gossip.diagnostics;

import java.util.List;
import java.util.Objects;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.gossip.Internal;
import org.jspecify.annotations.Nullable;

/** The differences between the views of this node and of another member. */
public final class ViewComparison {

	private final List<String> differences;

	private final boolean isComplete;

	/**
	 * Only the library creates this type.
	 * @hidden
	 */
	@Internal
	public ViewComparison(List<String> differences, boolean isComplete) {
		this.differences = differences;
		this.isComplete = isComplete;
	}

	/** Returns one sentence for each difference, or empty if the views are equal. */
	@JsonProperty
	public List<String> differences() {
		return this.differences;
	}

	/** Returns whether the list contains all differences; a long list is truncated. */
	@JsonProperty("isComplete")
	public boolean isComplete() {
		return this.isComplete;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof ViewComparison that && this.differences.equals(that.differences)
				&& this.isComplete == that.isComplete;
	}

	@Override
	public int hashCode() {
		return Objects.hash(this.differences, this.isComplete);
	}

	@Override
	public String toString() {
		return "ViewComparison[differences=" + this.differences + ", isComplete=" + this.isComplete + "]";
	}

}
