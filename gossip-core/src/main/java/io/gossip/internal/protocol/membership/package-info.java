/**
 * What this node knows about all members: the member table, the rules for which version
 * is newer, this node's own versions, and the view hash.
 */
@NullMarked
package io.gossip.internal.protocol.membership;

import org.jspecify.annotations.NullMarked;
