package io.gossip.diagnostics;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.gossip.Internal;
import io.gossip.Member;
import io.gossip.OwnerChanged;
import io.gossip.Ownership;
import org.jspecify.annotations.Nullable;

/**
 * The owners of the keys that the application uses, as this node sees it.
 */
public final class OwnershipStatus {

	private final @Nullable String ineligibleReason;

	private final @Nullable Integer eligibleInstances;

	private final SortedMap<String, Optional<Member>> owners;

	/**
	 * Only the library creates this type.
	 * @hidden
	 */
	@Internal
	public OwnershipStatus(@Nullable String ineligibleReason, @Nullable Integer eligibleInstances,
			SortedMap<String, Optional<Member>> owners) {
		this.eligibleInstances = eligibleInstances;
		this.ineligibleReason = ineligibleReason;
		this.owners = Collections.unmodifiableSortedMap(new TreeMap<>(owners));
	}

	/**
	 * Returns why this node currently cannot own any key, such as "it is shutting down",
	 * or null if it can own keys. The text is intended for display and may change.
	 */
	@JsonProperty
	public @Nullable String ineligibleReason() {
		return this.ineligibleReason;
	}

	/**
	 * Returns how many instances of this node's service can own keys or jobs, this one
	 * included, or null if the application uses neither. While it is 0, no job runs.
	 */
	@JsonProperty
	public @Nullable Integer eligibleInstances() {
		return this.eligibleInstances;
	}

	/**
	 * Returns the owner of each watched key, and of the first 100 keys passed to
	 * {@link Ownership#runIfOwner}. An owner is empty if there is none or this node does
	 * not know it, as in {@link OwnerChanged#owner()}.
	 */
	@JsonProperty
	public SortedMap<String, Optional<Member>> owners() {
		return this.owners;
	}

	@Override
	public String toString() {
		return "OwnershipStatus[ineligibleReason=" + this.ineligibleReason + ", eligibleInstances="
				+ this.eligibleInstances + ", owners=" + this.owners + "]";
	}

}
