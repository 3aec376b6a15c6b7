/**
 * Cluster values as the application sees them. The engine replicates them. Not part of
 * the API.
 */
@NullMarked
package io.gossip.internal.values;

import org.jspecify.annotations.NullMarked;
