package io.gossip.diagnostics;

import java.util.List;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.gossip.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The encryption status of a node, for metrics, health checks and diagnostics. It
 * contains only key ids, never the keys themselves.
 */
public final class SecurityStatus {

	private final boolean encrypted;

	private final @Nullable String key;

	private final @Nullable String previousKey;

	private final boolean acceptPlaintext;

	private final List<String> lacking;

	private final int sessions;

	/**
	 * Only the library creates this type.
	 * @hidden
	 */
	@Internal
	public SecurityStatus(boolean encrypted, @Nullable String key, @Nullable String previousKey,
			boolean acceptPlaintext, List<String> lacking, int sessions) {
		this.encrypted = encrypted;
		this.key = key;
		this.previousKey = previousKey;
		this.acceptPlaintext = acceptPlaintext;
		this.lacking = lacking;
		this.sessions = sessions;
	}

	/** Returns whether packets are encrypted. */
	@JsonProperty
	public boolean encrypted() {
		return this.encrypted;
	}

	/** Returns the id of the current key, or null if there is none. */
	@JsonProperty
	public @Nullable String key() {
		return this.key;
	}

	/** Returns the id of the previous key, or null if there is none. */
	@JsonProperty
	public @Nullable String previousKey() {
		return this.previousKey;
	}

	/**
	 * Returns whether the node also accepts plaintext packets, as it must while
	 * encryption is being rolled out.
	 */
	@JsonProperty
	public boolean acceptPlaintext() {
		return this.acceptPlaintext;
	}

	/**
	 * Returns the names of the live members that do not use {@code key} as their
	 * {@code security.key} yet. The list is always empty unless there is a previous key
	 * or plaintext is accepted. Once it is empty on all nodes, {@code previous-key} or
	 * {@code accept-plaintext} can be removed from the settings.
	 */
	@JsonProperty
	public List<String> lacking() {
		return this.lacking;
	}

	/**
	 * Returns the number of sessions that this node tracks for replay protection, where
	 * each start of another node is one session.
	 */
	@JsonProperty
	public int sessions() {
		return this.sessions;
	}

	@Override
	public String toString() {
		return "SecurityStatus[encrypted=" + this.encrypted + ", key=" + this.key + ", previousKey=" + this.previousKey
				+ ", acceptPlaintext=" + this.acceptPlaintext + ", lacking=" + this.lacking + ", sessions="
				+ this.sessions + "]";
	}

}
