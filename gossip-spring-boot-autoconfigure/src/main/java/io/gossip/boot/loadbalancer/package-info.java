/**
 * Extends Spring Cloud LoadBalancer with prompt cache invalidation, outlier detection,
 * call filters and latency-aware balancing.
 */
@NullMarked
package io.gossip.boot.loadbalancer;

import org.jspecify.annotations.NullMarked;
