/**
 * Finds out which other zones are unreachable, and when they are reachable again. Uses
 * the package {@code claim} and all layers below it (see ARCHITECTURE.md).
 */
@NullMarked
package io.gossip.internal.protocol.zone;

import org.jspecify.annotations.NullMarked;
