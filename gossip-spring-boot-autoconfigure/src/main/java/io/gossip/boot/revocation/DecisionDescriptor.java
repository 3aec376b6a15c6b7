package io.gossip.boot.revocation;

import org.jspecify.annotations.Nullable;

/**
 * The answer to a request that revokes or reinstates a node.
 *
 * @param node the name of the node
 * @param revoked whether it is revoked now, as far as this node knows
 * @param member whether there is a member with this name. If not, the name may be wrong
 * @param problem why the node may not have been revoked or reinstated, or null if the
 * request succeeded
 */
record DecisionDescriptor(String node, boolean revoked, boolean member, @Nullable String problem) {
}
