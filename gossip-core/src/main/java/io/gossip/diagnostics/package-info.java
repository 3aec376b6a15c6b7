/**
 * What a node reports about itself: the data behind health checks, metrics and the
 * actuator endpoint.
 * <p>
 * The records in this package are snapshots for display, and may change in any release.
 */
@NullMarked
package io.gossip.diagnostics;

import org.jspecify.annotations.NullMarked;
