/**
 * Compares this node's view with those of other members, continuously with sentinels and
 * member by member on request. Not part of the API.
 */
@NullMarked
package io.gossip.internal.feature.comparison;

import org.jspecify.annotations.NullMarked;
