/**
 * The auto-configuration of a gossip node: the settings from {@code gossip.*}, the node
 * itself, and the customizers of both. Uses {@code io.gossip},
 * {@code io.gossip.internal.runtime}, the observer of {@code io.gossip.internal.protocol}
 * and {@code io.gossip.boot}.
 */
@NullMarked
package io.gossip.boot.autoconfigure;

import org.jspecify.annotations.NullMarked;
