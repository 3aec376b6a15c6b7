/**
 * Invalidation of Spring caches across instances. "Caches and topics" in
 * {@code gossip-core/ARCHITECTURE.md} follows an eviction through these classes.
 */
@NullMarked
package io.gossip.boot.cache;

import org.jspecify.annotations.NullMarked;
