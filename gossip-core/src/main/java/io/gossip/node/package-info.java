/**
 * Creates, starts and stops a node in plain Java. Start at
 * {@link io.gossip.node.GossipNode}.
 */
@NullMarked
package io.gossip.node;

import org.jspecify.annotations.NullMarked;
