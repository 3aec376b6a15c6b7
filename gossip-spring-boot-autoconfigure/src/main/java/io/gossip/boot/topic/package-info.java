/**
 * Messages of the application's own topics as application events. Uses {@code
 * io.gossip.internal.topics} and {@code io.gossip.boot}.
 */
@NullMarked
package io.gossip.boot.topic;

import org.jspecify.annotations.NullMarked;
