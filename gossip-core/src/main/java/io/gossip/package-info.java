/**
 * The API that application code uses. Start at {@link io.gossip.GossipCluster}, which
 * Spring Boot injects, {@code io.gossip.node.GossipNode} provides in plain Java, and
 * {@code io.gossip.simulator.SimulatedNode} provides in tests.
 *
 * <h2>Errors</h2>
 * <ul>
 * <li>A bad argument throws {@link java.lang.IllegalArgumentException}, or
 * {@link java.lang.NullPointerException} if it is null.</li>
 * <li>A call at the wrong time, such as a write before the node has joined, throws
 * {@link java.lang.IllegalStateException}.</li>
 * <li>{@link io.gossip.GossipException} reports conditions that the caller could not have
 * prevented, such as a rate limit or an unreachable member.</li>
 * </ul>
 * A blocking method returns once the local node has applied the change. Its {@code Async}
 * variant throws only for bad arguments, and reports all other failures through the
 * returned stage. Registering a listener and changing metadata are never at the wrong
 * time: they take effect whenever the node runs, and not at all once it is closed.
 *
 * <h2>Threads</h2>
 * <p>
 * All types are thread-safe. Cluster events, cluster values, each watch and each topic
 * have a queue of their own, whose listeners are called in order, one at a time, on a
 * background thread of the node. A listener may block and may call the cluster. A slow
 * one delays only the listeners of the same queue, and never the protocol. An exception
 * from a listener is logged and has no other effect. Subscriptions survive a restart of
 * the node, and end when it is closed.
 *
 * <p>
 * The stages of {@code Async} methods complete on a few background threads. If
 * continuations block them all, another one is added every 100 ms. The library never uses
 * the JDK's common pool. Each {@linkplain io.gossip.Topic#publishAsync topic} limits the
 * messages that wait for the node, and 4,096 calls of the other {@code Async} methods may
 * wait. Beyond that, the stage fails with a
 * {@link io.gossip.GossipException.LimitReached}.
 */
@NullMarked
package io.gossip;

import org.jspecify.annotations.NullMarked;
