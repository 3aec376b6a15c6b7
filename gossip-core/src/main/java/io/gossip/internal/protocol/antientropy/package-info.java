/**
 * Anti-entropy: finds and repairs differences between the member tables of two nodes.
 * Uses {@code io.gossip}, {@code io.gossip.internal.protocol} and its packages
 * {@code wire}, {@code membership}, {@code peer} and {@code send}.
 */
@NullMarked
package io.gossip.internal.protocol.antientropy;

import org.jspecify.annotations.NullMarked;
