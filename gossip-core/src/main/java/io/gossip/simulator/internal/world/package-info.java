/**
 * The event loop of a simulation, and the nodes to which it delivers packets and timers.
 */
@NullMarked
package io.gossip.simulator.internal.world;

import org.jspecify.annotations.NullMarked;
