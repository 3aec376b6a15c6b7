/**
 * The table of counters that each node owns, and the names of its entries.
 */
@NullMarked
package io.gossip.internal.counters;

import org.jspecify.annotations.NullMarked;
