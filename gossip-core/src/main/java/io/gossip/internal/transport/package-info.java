/**
 * The production side of the two ports: UDP, TCP and TLS on Netty, and the threads of a
 * node. It is the only package that uses Netty or creates threads. Not part of the API.
 */
@NullMarked
package io.gossip.internal.transport;

import org.jspecify.annotations.NullMarked;
