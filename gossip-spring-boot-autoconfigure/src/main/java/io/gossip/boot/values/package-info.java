/** Typed configuration on top of the cluster values, and their table in the database. */
@NullMarked
package io.gossip.boot.values;

import org.jspecify.annotations.NullMarked;
