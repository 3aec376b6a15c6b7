/**
 * Lets a node join and leave a cluster, and unites a cluster after a partition. Uses the
 * package {@code claim} and all layers below it (see ARCHITECTURE.md).
 */
@NullMarked
package io.gossip.internal.protocol.join;

import org.jspecify.annotations.NullMarked;
