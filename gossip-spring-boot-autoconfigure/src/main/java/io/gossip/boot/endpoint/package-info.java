/**
 * The {@code /actuator/gossip} endpoint with its web page, and
 * {@code /actuator/gossipvalues}.
 */
@NullMarked
package io.gossip.boot.endpoint;

import org.jspecify.annotations.NullMarked;
