package io.gossip.simulator.internal.world;

import java.time.Duration;

import io.gossip.ClusterEvent;

/**
 * A membership event that a node emitted.
 *
 * @param at the virtual time at which the node emitted the event
 * @param event the event
 */
public record RecordedEvent(Duration at, ClusterEvent event) {
}
