package io.gossip;

/**
 * An event observed by this node: either a {@link MemberEvent} about another member, or a
 * {@link NodeEvent} about itself. Two nodes may observe the same change at different
 * times.
 *
 * @see GossipCluster#subscribe(java.util.function.Consumer)
 */
public sealed interface ClusterEvent permits MemberEvent, NodeEvent {

}
