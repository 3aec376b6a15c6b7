/**
 * Writes and sends the packets of a node, spreads updates, and limits the bytes and rates
 * of what it sends.
 */
@NullMarked
package io.gossip.internal.protocol.send;

import org.jspecify.annotations.NullMarked;
