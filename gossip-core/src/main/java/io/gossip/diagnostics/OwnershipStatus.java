package io.gossip.diagnostics;

import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

import io.gossip.Member;
import io.gossip.OwnerChanged;
import io.gossip.Ownership;
import org.jspecify.annotations.Nullable;

/**
 * The owners of the keys that the application uses, as this node sees it.
 *
 * @param ineligibleReason why this node currently cannot own any key, such as "it is
 * shutting down", or null if it can own keys. The text is intended for display and may
 * change.
 * @param eligibleInstances how many instances of this node's service can own keys or
 * jobs, this one included, or null if the application uses neither. While it is 0, no job
 * runs.
 * @param owners the owner of each watched key, and of the first 100 keys passed to
 * {@link Ownership#runIfOwner}. An owner is empty if there is none or this node does not
 * know it, as in {@link OwnerChanged#owner()}.
 */
public record OwnershipStatus(@Nullable String ineligibleReason, @Nullable Integer eligibleInstances,
		SortedMap<String, Optional<Member>> owners) {

	public OwnershipStatus {
		owners = Collections.unmodifiableSortedMap(new TreeMap<>(owners));
	}

}
