/** Typed configuration on top of the cluster values. */
@NullMarked
package io.gossip.boot.values;

import org.jspecify.annotations.NullMarked;
