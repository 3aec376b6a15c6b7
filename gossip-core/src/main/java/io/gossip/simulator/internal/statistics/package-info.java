/**
 * Counts the traffic, events and false positives of the nodes.
 */
@NullMarked
package io.gossip.simulator.internal.statistics;

import org.jspecify.annotations.NullMarked;
