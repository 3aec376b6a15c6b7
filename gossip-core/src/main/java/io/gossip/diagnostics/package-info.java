/**
 * What a node reports about itself: the data behind health checks, metrics and the
 * actuator endpoint.
 */
@NullMarked
package io.gossip.diagnostics;

import org.jspecify.annotations.NullMarked;
