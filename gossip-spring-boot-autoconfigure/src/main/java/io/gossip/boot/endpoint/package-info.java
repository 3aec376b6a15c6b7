/**
 * The actuator endpoints {@code gossip} (with its web page), {@code gossipvalues} and
 * {@code gossiptargets}.
 */
@NullMarked
package io.gossip.boot.endpoint;

import org.jspecify.annotations.NullMarked;
