/**
 * Chooses the members that this node probes, the random members that it sends to, and its
 * neighbors in the rings.
 */
@NullMarked
package io.gossip.internal.protocol.peer;

import org.jspecify.annotations.NullMarked;
