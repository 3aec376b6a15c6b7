/** Declares the methods with {@link io.gossip.boot.ClusterScheduled} as jobs. */
@NullMarked
package io.gossip.boot.jobs;

import org.jspecify.annotations.NullMarked;
