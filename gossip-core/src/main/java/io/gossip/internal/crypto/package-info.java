/**
 * The cryptography of a shared key: the key of a cluster, encrypted datagrams and
 * encrypted connections. Everything that is encrypted is also authenticated. This package
 * uses only the JDK. Its callers pass the time, the source of random bytes and the
 * buffers.
 */
@NullMarked
package io.gossip.internal.crypto;

import org.jspecify.annotations.NullMarked;
