package io.gossip.boot.endpoint;

import io.gossip.diagnostics.SentinelStatus;
import io.gossip.spi.Formats;
import org.jspecify.annotations.Nullable;

/**
 * A sentinel: an important member, such as a load balancer, whose view this node compares
 * with its own.
 *
 * @param name the name of the sentinel
 * @param viewHash the last view hash that the sentinel has sent, or null if it has sent
 * none
 * @param equal whether this node has the same view hash now
 * @param divergent whether the view of the sentinel has differed from that of this node
 * for more than two seconds, or is unknown. The metric {@code gossip.sentinels.divergent}
 * counts these sentinels
 * @param heardMillisAgo the time since this view hash arrived, or null if the sentinel
 * has sent none
 * @param matchedMillisAgo the time since the sentinel and this node last had the same
 * view hash: 0 if they have it now, or null if they never had
 */
record SentinelDescriptor(String name, @Nullable String viewHash, boolean equal, boolean divergent,
		@Nullable Long heardMillisAgo, @Nullable Long matchedMillisAgo) {

	static SentinelDescriptor of(SentinelStatus status, long ownHash) {
		Long hash = status.viewHash();
		return new SentinelDescriptor(status.name(), (hash != null) ? Formats.viewHash(hash) : null,
				hash != null && hash == ownHash, status.divergent(),
				(status.heardAgo() != null) ? status.heardAgo().toMillis() : null,
				(status.matchedAgo() != null) ? status.matchedAgo().toMillis() : null);
	}

}
