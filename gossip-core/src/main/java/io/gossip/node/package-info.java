/**
 * Creates, starts and stops a node in plain Java. The entry point is
 * {@link io.gossip.node.GossipNode}.
 */
@NullMarked
package io.gossip.node;

import org.jspecify.annotations.NullMarked;
