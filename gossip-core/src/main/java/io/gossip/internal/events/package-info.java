/**
 * Hands events, messages and changes of cluster values to the listeners of the
 * application, and logs membership changes. Uses {@code io.gossip} and SLF4J.
 */
@NullMarked
package io.gossip.internal.events;

import org.jspecify.annotations.NullMarked;
