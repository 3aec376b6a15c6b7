/**
 * Writes and sends the packets of a node, spreads updates, and limits the bytes and rates
 * of what it sends. Uses {@code io.gossip}, {@code io.gossip.internal.protocol} and its
 * packages {@code wire}, {@code membership}, {@code peer} and {@code rumor}.
 */
@NullMarked
package io.gossip.internal.protocol.send;

import org.jspecify.annotations.NullMarked;
