/**
 * Feature flags: the wait for the cluster values at the start, typed configuration on top
 * of them, and their table in the database.
 */
@NullMarked
package io.gossip.boot.values;

import org.jspecify.annotations.NullMarked;
