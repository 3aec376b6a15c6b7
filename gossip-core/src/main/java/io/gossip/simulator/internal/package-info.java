/**
 * The implementation of the test kit.
 * {@link io.gossip.simulator.internal.SimulatedCluster} assembles a world and its
 * invariants, and offers every fault and measurement that the command line and the tests
 * of the protocol need.
 */
@NullMarked
package io.gossip.simulator.internal;

import org.jspecify.annotations.NullMarked;
