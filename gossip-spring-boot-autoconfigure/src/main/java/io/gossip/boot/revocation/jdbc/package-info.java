/**
 * A database as the store of the revocations. Uses {@code io.gossip.revocation} and JDBC.
 */
@NullMarked
package io.gossip.boot.revocation.jdbc;

import org.jspecify.annotations.NullMarked;
