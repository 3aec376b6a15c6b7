/** Registers the node's meters, and shares the application's with other members. */
@NullMarked
package io.gossip.boot.metrics;

import org.jspecify.annotations.NullMarked;
