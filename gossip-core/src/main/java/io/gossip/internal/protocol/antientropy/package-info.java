/**
 * Anti-entropy: finds and repairs differences between the member tables of two nodes.
 */
@NullMarked
package io.gossip.internal.protocol.antientropy;

import org.jspecify.annotations.NullMarked;
