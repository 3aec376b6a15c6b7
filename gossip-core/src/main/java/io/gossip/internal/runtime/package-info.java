/**
 * The one implementation of a node. It drives the protocol engine and reaches the outside
 * world through two ports: {@link io.gossip.internal.support.Scheduler} for time and
 * threads, and {@link io.gossip.internal.runtime.Transport} for packets. Production, the
 * simulator and a standalone node differ only in those. Not part of the API.
 *
 * <p>
 * Only the node thread touches the engine. Other threads read the copies in
 * {@code PublishedState}, and hand their calls to the node thread.
 */
@NullMarked
package io.gossip.internal.runtime;

import org.jspecify.annotations.NullMarked;
