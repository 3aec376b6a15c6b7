/**
 * Broadcasts whose receivers notice when they have missed some.
 * {@link io.gossip.internal.topics.Topic} is the class to begin with. Uses only
 * {@code io.gossip}.
 */
@NullMarked
package io.gossip.internal.topics;

import org.jspecify.annotations.NullMarked;
