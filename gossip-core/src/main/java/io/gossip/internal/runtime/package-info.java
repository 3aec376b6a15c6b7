/**
 * Runs the protocol engine on real sockets and in real time. Uses Netty,
 * {@code io.gossip}, {@code io.gossip.internal.crypto} and
 * {@code io.gossip.internal.protocol} with its subpackages, and the JDK's JNDI for SRV
 * records. Logs through SLF4J.
 *
 * <p>
 * One event loop owns a node: only its thread uses the engine, the streams and the fields
 * of the {@code EventLoopDriver}. Other threads read copies of the state in volatile
 * fields. Work that may block never runs on the event loop. The {@code EventDispatcher},
 * the {@code MessageDispatcher} and the {@code ValueDispatcher} call listeners, the
 * {@code SeedResolver} looks up names, and the {@code StateKeeper} writes to the state
 * directory. Each of them has a thread of its own.
 */
@NullMarked
package io.gossip.internal.runtime;

import org.jspecify.annotations.NullMarked;
