/** A revocation store in a relational database. */
@NullMarked
package io.gossip.boot.revocation.jdbc;

import org.jspecify.annotations.NullMarked;
