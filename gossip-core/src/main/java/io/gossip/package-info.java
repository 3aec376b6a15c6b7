/**
 * The public API: the types that applications import, without the implementation of
 * gossip. It uses only the JDK, annotations of Jackson and JSpecify, and
 * {@code io.gossip.internal.crypto} to check keys. Every package but that one may use it.
 */
@NullMarked
package io.gossip;

import org.jspecify.annotations.NullMarked;
