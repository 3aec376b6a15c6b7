/**
 * The messages of the application: broadcasts and direct messages. Uses {@code
 * io.gossip}, {@code io.gossip.internal.protocol} and its packages {@code wire}, {@code
 * membership}, {@code rumor} and {@code send}.
 */
@NullMarked
package io.gossip.internal.protocol.broadcast;

import org.jspecify.annotations.NullMarked;
