/**
 * Key ownership: when this node may act as the owner of a key, and the events that tell
 * it. Not part of the API.
 */
@NullMarked
package io.gossip.internal.ownership;

import org.jspecify.annotations.NullMarked;
