/**
 * Decides how long a member is suspected, which members are asked about it, and when it
 * is declared failed. Uses {@code io.gossip}, {@code io.gossip.internal.protocol} and its
 * packages {@code membership}, {@code peer}, {@code probe} and {@code send}.
 */
@NullMarked
package io.gossip.internal.protocol.suspicion;

import org.jspecify.annotations.NullMarked;
