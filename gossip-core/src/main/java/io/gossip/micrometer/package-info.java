/**
 * The meters of a node. Uses Micrometer, {@code io.gossip},
 * {@code io.gossip.internal.protocol} and {@code io.gossip.internal.runtime}. No other
 * package of this module needs Micrometer, so an application can run without it.
 */
@NullMarked
package io.gossip.micrometer;

import org.jspecify.annotations.NullMarked;
