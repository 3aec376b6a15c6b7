/**
 * Topics: typed messages whose subscribers learn when they have missed some. Not part of
 * the API. "Caches and topics" in ARCHITECTURE.md follows a delivered and a lost message
 * through these classes.
 */
@NullMarked
package io.gossip.internal.feature.topics;

import org.jspecify.annotations.NullMarked;
