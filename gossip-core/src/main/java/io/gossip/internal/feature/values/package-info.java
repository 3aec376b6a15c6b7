/**
 * Cluster values: how the application sees them, where and when they are saved, and when
 * a starting node has them. The engine replicates them. Not part of the API.
 */
@NullMarked
package io.gossip.internal.feature.values;

import org.jspecify.annotations.NullMarked;
