/**
 * Divides work among members by keys: which member owns a key, and when it may begin.
 * {@link io.gossip.internal.ownership.Owners} is the class to begin with. Uses only
 * {@code io.gossip}.
 */
@NullMarked
package io.gossip.internal.ownership;

import org.jspecify.annotations.NullMarked;
