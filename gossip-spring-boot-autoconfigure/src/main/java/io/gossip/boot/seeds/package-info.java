/**
 * Seeds from a table in the application's database.
 */
@NullMarked
package io.gossip.boot.seeds;

import org.jspecify.annotations.NullMarked;
