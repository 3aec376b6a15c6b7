/**
 * Calls the application's listeners: ordering, bounded queues, error handling and
 * shutdown. It also logs membership changes. Not part of the API.
 */
@NullMarked
package io.gossip.internal.events;

import org.jspecify.annotations.NullMarked;
