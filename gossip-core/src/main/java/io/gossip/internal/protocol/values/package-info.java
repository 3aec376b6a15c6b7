/**
 * The values of the cluster: a small map that all members share.
 */
@NullMarked
package io.gossip.internal.protocol.values;

import org.jspecify.annotations.NullMarked;
