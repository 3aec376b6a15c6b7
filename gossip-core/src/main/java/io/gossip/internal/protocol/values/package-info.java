/**
 * The values of the cluster: a small map that all members share. Uses {@code io.gossip},
 * {@code io.gossip.internal.protocol} and its packages {@code wire}, {@code membership},
 * {@code
 * rumor} and {@code send}.
 */
@NullMarked
package io.gossip.internal.protocol.values;

import org.jspecify.annotations.NullMarked;
