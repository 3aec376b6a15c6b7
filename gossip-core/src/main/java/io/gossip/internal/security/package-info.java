/**
 * The keys and the certificate of a running node, and the log of peers whose keys or
 * certificates do not match. Uses {@code io.gossip}, {@code io.gossip.internal.crypto},
 * and the drop reasons and packet headers of the protocol.
 */
@NullMarked
package io.gossip.internal.security;

import org.jspecify.annotations.NullMarked;
