/**
 * The classes that applications import, and those that connect a node to an application
 * context: its lifecycle and its events. Uses {@code io.gossip},
 * {@code io.gossip.internal.runtime} and Spring's context.
 */
@NullMarked
package io.gossip.boot;

import org.jspecify.annotations.NullMarked;
