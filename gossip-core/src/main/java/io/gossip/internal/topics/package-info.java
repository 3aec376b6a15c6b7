/**
 * Topics: typed messages whose subscribers learn when they have missed some. Not part of
 * the API.
 */
@NullMarked
package io.gossip.internal.topics;

import org.jspecify.annotations.NullMarked;
