/**
 * The network model: hosts, links, partitions, datagrams and connections, together with
 * the queue of future events, the clocks and the random numbers on which it is built.
 */
@NullMarked
package io.gossip.simulator.internal.network;

import org.jspecify.annotations.NullMarked;
