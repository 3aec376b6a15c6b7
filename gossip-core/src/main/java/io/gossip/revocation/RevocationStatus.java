package io.gossip.revocation;

import java.time.Duration;
import java.util.List;

import io.gossip.config.WhenUnconfirmed;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of a node's revocation state, for health checks and metrics.
 * <p>
 * This record may change in any release.
 *
 * @param list the revocation list that the node enforces
 * @param confirmed whether the node has read the list within {@code max-age}
 * @param age the time since the last successful read began, or null if there was none
 * @param refusing whether the node must refuse requests, either because it is revoked or
 * because the list is unconfirmed and the policy is {@link WhenUnconfirmed#REFUSE}
 * @param lost the names of revoked nodes whose entries the store has lost, reported until
 * they are revoked again or this node restarts
 * @param reads the number of reads since the {@link Revocations} object was created
 * @param failedReads how many of those reads failed
 * @param failure why the last read failed, or null if it succeeded
 */
public record RevocationStatus(RevocationList list, boolean confirmed, @Nullable Duration age, boolean refusing,
		List<String> lost, long reads, long failedReads, @Nullable String failure) {
}
