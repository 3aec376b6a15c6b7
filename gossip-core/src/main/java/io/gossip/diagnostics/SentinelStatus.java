package io.gossip.diagnostics;

import java.time.Duration;

import org.jspecify.annotations.Nullable;

/**
 * The state of a sentinel, which is a member whose view this node compares with its own.
 *
 * @param name the name of the sentinel
 * @param viewHash the latest view hash received from the sentinel, or null if it never
 * sent one
 * @param heardAgo how long ago this view hash arrived, or null if the sentinel never sent
 * one
 * @param matchedAgo how long ago the sentinel and this node last had the same view hash:
 * zero if they agree now, or null if they never have
 * @param divergent whether the view hash of the sentinel differs from that of this node
 * or is unknown. It becomes true only two seconds after the hashes last matched, because
 * updates take time to spread. Suspicions do not change a view hash.
 */
public record SentinelStatus(String name, @Nullable Long viewHash, @Nullable Duration heardAgo,
		@Nullable Duration matchedAgo, boolean divergent) {
}
