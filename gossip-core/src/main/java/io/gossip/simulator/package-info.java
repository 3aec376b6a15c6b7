/**
 * The simulator: runs many real protocol engines in virtual time, with a simulated
 * network, simulated processes and simulated clocks. Uses {@code io.gossip},
 * {@code io.gossip.internal.ownership}, {@code io.gossip.internal.crypto},
 * {@code io.gossip.internal.protocol} with its subpackages, and the JDK only.
 *
 * <p>
 * Tests, also those of applications, start with {@link io.gossip.simulator.Simulation}.
 * They inject faults through {@link io.gossip.simulator.SimulatedNode},
 * {@link io.gossip.simulator.Partition} and {@link io.gossip.simulator.LinkProfile}. The
 * command line starts with {@link io.gossip.simulator.Simulate}.
 *
 * <p>
 * A run depends only on its random seed and on the calls of the test or scenario. So a
 * run must stay on one thread and must not read the real time. It must not iterate over
 * hash collections either, because their order may change.
 */
@NullMarked
package io.gossip.simulator;

import org.jspecify.annotations.NullMarked;
