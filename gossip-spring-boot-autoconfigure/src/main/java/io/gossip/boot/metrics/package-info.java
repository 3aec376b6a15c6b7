/**
 * Registers the node's meters, and shares selected application meters with other members.
 */
@NullMarked
package io.gossip.boot.metrics;

import org.jspecify.annotations.NullMarked;
