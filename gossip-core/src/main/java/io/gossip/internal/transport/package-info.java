/**
 * The sockets of a node: a UDP socket for datagrams, and TCP connections (streams) for
 * frames. Uses the protocol, {@code io.gossip.internal.security} and
 * {@code io.gossip.internal.crypto} for the seal of streams, Netty and SLF4J.
 */
@NullMarked
package io.gossip.internal.transport;

import org.jspecify.annotations.NullMarked;
