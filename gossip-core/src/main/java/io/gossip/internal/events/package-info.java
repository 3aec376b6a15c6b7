/**
 * Delivers events: to features and monitors on the node thread, through
 * {@link io.gossip.internal.events.NodeListener}, and to the application through bounded
 * queues. Not part of the API.
 */
@NullMarked
package io.gossip.internal.events;

import org.jspecify.annotations.NullMarked;
