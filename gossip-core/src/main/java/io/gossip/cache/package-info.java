/**
 * Keeps old values out of the caches of all nodes: if one node evicts a key, the other
 * nodes evict it as well. Uses {@code io.gossip} and {@code io.gossip.internal.topics}.
 */
@NullMarked
package io.gossip.cache;

import org.jspecify.annotations.NullMarked;
