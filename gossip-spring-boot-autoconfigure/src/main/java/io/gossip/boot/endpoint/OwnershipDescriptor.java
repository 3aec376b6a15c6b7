package io.gossip.boot.endpoint;

import java.util.List;

import io.gossip.Member;
import io.gossip.diagnostics.OwnershipStatus;
import org.jspecify.annotations.Nullable;

/**
 * The owners of the keys that this application watches or runs jobs for.
 *
 * @param ineligibleReason why this instance owns no key at the moment, or null if it can
 * own keys
 * @param eligibleInstances how many instances of this service can own keys, or null if
 * the application has not used ownership
 * @param keys the keys, sorted
 */
record OwnershipDescriptor(@Nullable String ineligibleReason, @Nullable Integer eligibleInstances, List<Key> keys) {

	static OwnershipDescriptor of(OwnershipStatus status) {
		return new OwnershipDescriptor(status.ineligibleReason(), status.eligibleInstances(),
				status.owners()
					.entrySet()
					.stream()
					.map((entry) -> new Key(entry.getKey(), entry.getValue().map(Member::name).orElse(null)))
					.toList());
	}

	/**
	 * A key and its owner.
	 *
	 * @param key the key
	 * @param owner the name of the owner, or null if this node knows of none
	 */
	record Key(String key, @Nullable String owner) {
	}

}
