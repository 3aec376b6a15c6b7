/**
 * Finds the addresses of the seeds, which the settings give as hosts, SRV records or
 * files. Uses {@code io.gossip}, {@code io.gossip.internal.transport}, Netty's thread
 * factory, the JDK's JNDI and SLF4J.
 */
@NullMarked
package io.gossip.internal.seeds;

import org.jspecify.annotations.NullMarked;
