/**
 * What the features that keep a table in the application's database have in common.
 */
@NullMarked
package io.gossip.boot.jdbc;

import org.jspecify.annotations.NullMarked;
