/**
 * Decides how long a member is suspected, which members are asked about it, and when it
 * is declared failed.
 */
@NullMarked
package io.gossip.internal.protocol.suspicion;

import org.jspecify.annotations.NullMarked;
