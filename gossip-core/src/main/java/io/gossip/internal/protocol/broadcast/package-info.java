/**
 * The messages of the application: broadcasts and direct messages.
 */
@NullMarked
package io.gossip.internal.protocol.broadcast;

import org.jspecify.annotations.NullMarked;
