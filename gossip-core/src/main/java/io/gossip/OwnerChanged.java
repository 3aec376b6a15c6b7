package io.gossip;

import java.util.Objects;

import com.fasterxml.jackson.annotation.JsonProperty;
import org.jspecify.annotations.Nullable;

/**
 * Signals that the owner of a watched key has changed, as seen by this node.
 *
 * @see Ownership
 */
public final class OwnerChanged {

	private final String key;

	private final @Nullable Member previous;

	private final @Nullable Member owner;

	private final boolean isLocal;

	/** Creates an event, for example to test a listener. */
	public OwnerChanged(String key, @Nullable Member previous, @Nullable Member owner, boolean isLocal) {
		this.key = key;
		this.previous = previous;
		this.owner = owner;
		this.isLocal = isLocal;
	}

	/** Returns the key. */
	@JsonProperty
	public String key() {
		return this.key;
	}

	/** Returns the previous owner, or null if there was none. */
	@JsonProperty
	public @Nullable Member previous() {
		return this.previous;
	}

	/**
	 * Returns the new owner, or null if no instance can own the key, or while this node
	 * is not a member, lacks its quorum or waits for the previous owner to stop. It is
	 * also null if the watch has been closed while the key stays with this node.
	 */
	@JsonProperty
	public @Nullable Member owner() {
		return this.owner;
	}

	/**
	 * Returns whether this node is the new owner; if not, it must stop working on the
	 * key.
	 */
	@JsonProperty("isLocal")
	public boolean isLocal() {
		return this.isLocal;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof OwnerChanged that && this.key.equals(that.key)
				&& Objects.equals(this.previous, that.previous) && Objects.equals(this.owner, that.owner)
				&& this.isLocal == that.isLocal;
	}

	@Override
	public int hashCode() {
		return Objects.hash(this.key, this.previous, this.owner, this.isLocal);
	}

	@Override
	public String toString() {
		return "OwnerChanged[key=" + this.key + ", previous=" + this.previous + ", owner=" + this.owner + ", isLocal="
				+ this.isLocal + "]";
	}

}
