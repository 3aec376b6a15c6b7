/**
 * The basic parts of a simulation: the queue of future events, packets on their way,
 * clocks and random numbers. Uses the JDK only.
 */
@NullMarked
package io.gossip.simulator.internal.network;

import org.jspecify.annotations.NullMarked;
