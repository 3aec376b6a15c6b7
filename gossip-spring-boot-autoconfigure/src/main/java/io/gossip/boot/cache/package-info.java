/** Invalidation of Spring caches across instances. */
@NullMarked
package io.gossip.boot.cache;

import org.jspecify.annotations.NullMarked;
