/**
 * Micrometer meters for a node: bind a {@link io.gossip.micrometer.GossipMetrics} to a
 * registry. No other package needs Micrometer, which is an optional dependency.
 */
@NullMarked
package io.gossip.micrometer;

import org.jspecify.annotations.NullMarked;
