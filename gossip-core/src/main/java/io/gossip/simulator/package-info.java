/**
 * A deterministic simulator that runs real nodes in virtual time, with a simulated
 * network, processes and clocks. Tests start at {@link io.gossip.simulator.Simulation},
 * attach application code to {@link io.gossip.simulator.SimulatedNode#cluster()}, and
 * inject faults through the node, a {@link io.gossip.simulator.Partition} or a
 * {@link io.gossip.simulator.LinkProfile}. This package is in the jar of
 * {@code gossip-core} with the classifier {@code simulator}, which applications add with
 * test scope.
 *
 * <p>
 * A run depends only on its random seed and on the calls of the test, provided that the
 * test stays on one thread, does not read the real time, and does not depend on the order
 * of hash collections.
 */
@NullMarked
package io.gossip.simulator;

import org.jspecify.annotations.NullMarked;
