/**
 * Compares the view of this node with the views of chosen members, the sentinels. Uses
 * {@code io.gossip}, {@code io.gossip.internal.protocol} and its packages
 * {@code broadcast}, {@code membership}, {@code send} and {@code suspicion}.
 */
@NullMarked
package io.gossip.internal.protocol.sentinel;

import org.jspecify.annotations.NullMarked;
