package io.gossip.internal.runtime;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

import io.gossip.config.GossipConfig;
import io.gossip.config.SeedProvider;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.events.Callbacks;
import io.gossip.internal.events.ClusterEvents;
import io.gossip.internal.feature.comparison.Sentinels;
import io.gossip.internal.feature.gauges.NodeGauges;
import io.gossip.internal.feature.ownership.OwnershipContext;
import io.gossip.internal.feature.topics.NodeTopics;
import io.gossip.internal.feature.values.NodeValues;
import io.gossip.internal.feature.values.ValueStoreLocations;
import io.gossip.internal.monitor.SuspicionRate;
import io.gossip.internal.protocol.engine.EngineSetup;
import io.gossip.internal.protocol.engine.GossipEngine;
import io.gossip.internal.support.NodeCalls;
import io.gossip.internal.support.Scheduler;
import io.gossip.internal.support.Warnings;
import org.jspecify.annotations.Nullable;

/**
 * The parts of a node that outlive a restart. {@link NodeRuntime} creates them once, and
 * each {@link RunningNode} connects them to its engine.
 */
record NodeComponents(GossipConfig config, Scheduler scheduler, @Nullable SeedProvider seeds,
		ValueStoreLocations valueStoreLocations, Function<EngineSetup, GossipEngine> engines, Counters counters,
		Warnings warnings, Callbacks callbacks, NodeCalls calls, NodeMetadata metadata,
		AtomicReference<RefusedCertificates> refused, SuspicionRate suspicionRate, ClusterEvents events,
		NodeTopics topics, Sentinels sentinels, NodeValues values, NodeGauges gauges, OwnershipContext ownership) {

}
