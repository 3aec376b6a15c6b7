/**
 * The vocabulary in which the engine reports its activity to counters, meters and the
 * log.
 */
@NullMarked
package io.gossip.internal.observer;

import org.jspecify.annotations.NullMarked;
