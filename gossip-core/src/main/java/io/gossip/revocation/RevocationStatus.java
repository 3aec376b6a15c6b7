package io.gossip.revocation;

import java.time.Duration;
import java.util.List;

import io.gossip.config.WhenUnconfirmed;
import org.jspecify.annotations.Nullable;

/**
 * What a node knows of the revocations, for health checks and metrics.
 *
 * @param list the revocation list that it enforces
 * @param confirmed whether it has read the list within {@code max-age}
 * @param age the time since the last successful read began, null if there was none
 * @param refusing whether this node must not serve, because it is revoked, or the list is
 * unconfirmed and the settings say {@link WhenUnconfirmed#REFUSE}
 * @param lost the names of revoked nodes that the store has forgotten, until the next
 * change
 * @param reads the number of reads since the {@link Revocations} object was created
 * @param failedReads how many of them failed
 * @param failure why the last read failed, null if it succeeded
 */
public record RevocationStatus(RevocationList list, boolean confirmed, @Nullable Duration age, boolean refusing,
		List<String> lost, long reads, long failedReads, @Nullable String failure) {
}
