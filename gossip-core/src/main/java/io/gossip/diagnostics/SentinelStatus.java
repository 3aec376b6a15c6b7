package io.gossip.diagnostics;

import java.time.Duration;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.gossip.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The state of a sentinel, which is a member whose view this node compares with its own.
 */
public final class SentinelStatus {

	private final String name;

	private final @Nullable Long viewHash;

	private final @Nullable Duration heardAgo;

	private final @Nullable Duration matchedAgo;

	private final boolean divergent;

	/**
	 * Only the library creates this type.
	 * @hidden
	 */
	@Internal
	public SentinelStatus(String name, @Nullable Long viewHash, @Nullable Duration heardAgo,
			@Nullable Duration matchedAgo, boolean divergent) {
		this.name = name;
		this.viewHash = viewHash;
		this.heardAgo = heardAgo;
		this.matchedAgo = matchedAgo;
		this.divergent = divergent;
	}

	/** Returns the name of the sentinel. */
	@JsonProperty
	public String name() {
		return this.name;
	}

	/**
	 * Returns the latest view hash received from the sentinel, or null if it never sent
	 * one.
	 */
	@JsonProperty
	public @Nullable Long viewHash() {
		return this.viewHash;
	}

	/**
	 * Returns how long ago this view hash arrived, or null if the sentinel never sent
	 * one.
	 */
	@JsonProperty
	public @Nullable Duration heardAgo() {
		return this.heardAgo;
	}

	/**
	 * Returns how long ago the sentinel and this node last had the same view hash: zero
	 * if they agree now, or null if they never have.
	 */
	@JsonProperty
	public @Nullable Duration matchedAgo() {
		return this.matchedAgo;
	}

	/**
	 * Returns whether the view hash of the sentinel differs from that of this node or is
	 * unknown. It becomes true only two seconds after the hashes last matched, because
	 * updates take time to spread. Suspicions do not change a view hash.
	 */
	@JsonProperty
	public boolean divergent() {
		return this.divergent;
	}

	@Override
	public String toString() {
		return "SentinelStatus[name=" + this.name + ", viewHash=" + this.viewHash + ", heardAgo=" + this.heardAgo
				+ ", matchedAgo=" + this.matchedAgo + ", divergent=" + this.divergent + "]";
	}

}
