/**
 * Chooses the members that this node probes, the random members that it sends to, and its
 * neighbours in the rings. Uses {@code io.gossip}, {@code io.gossip.internal.protocol}
 * and its package {@code membership}.
 */
@NullMarked
package io.gossip.internal.protocol.peer;

import org.jspecify.annotations.NullMarked;
