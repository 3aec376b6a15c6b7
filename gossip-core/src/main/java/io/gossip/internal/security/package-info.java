/**
 * The keys and the certificate of a running node, and the log of peers whose keys or
 * certificates do not match.
 */
@NullMarked
package io.gossip.internal.security;

import org.jspecify.annotations.NullMarked;
