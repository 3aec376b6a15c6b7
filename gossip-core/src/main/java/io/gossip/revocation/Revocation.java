package io.gossip.revocation;

import java.time.Instant;
import java.util.Objects;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.gossip.internal.text.Names;
import org.jspecify.annotations.Nullable;

/**
 * An entry of the {@link RevocationList}, which names a node that must not serve
 * requests.
 */
public final class Revocation {

	private final String node;

	private final @Nullable Instant since;

	private final String by;

	private final String reason;

	/**
	 * Creates an entry. Control characters are removed from the texts, because the store
	 * keeps each revocation on one line.
	 * @throws IllegalArgumentException if the name of the node is blank or invalid
	 */
	public Revocation(String node, @Nullable Instant since, String by, String reason) {
		checkName(node);
		this.node = node;
		this.since = since;
		this.by = Names.clean(by);
		this.reason = Names.clean(reason);
	}

	static void checkName(String node) {
		if (node.isEmpty() || !Names.isValid(node)) {
			throw new IllegalArgumentException(
					"The name of a node must not be blank. It must have " + Names.RULE + ": '" + node + "'");
		}
	}

	/** Returns the name of the node. */
	@JsonProperty
	public String node() {
		return this.node;
	}

	/**
	 * Returns when it was revoked, or null if the {@link RevocationStore} has no record
	 * of that.
	 */
	@JsonProperty
	public @Nullable Instant since() {
		return this.since;
	}

	/** Returns the person or node that revoked it, or empty if unknown. */
	@JsonProperty
	public String by() {
		return this.by;
	}

	/** Returns why it was revoked, or empty if unknown. */
	@JsonProperty
	public String reason() {
		return this.reason;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof Revocation that && this.node.equals(that.node) && Objects.equals(this.since, that.since)
				&& this.by.equals(that.by) && this.reason.equals(that.reason);
	}

	@Override
	public int hashCode() {
		return Objects.hash(this.node, this.since, this.by, this.reason);
	}

	@Override
	public String toString() {
		return "Revocation[node=" + this.node + ", since=" + this.since + ", by=" + this.by + ", reason=" + this.reason
				+ "]";
	}

}
