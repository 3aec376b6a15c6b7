/** Tests of the {@code loadbalancer} package. */
@NullMarked
package io.gossip.boot.loadbalancer;

import org.jspecify.annotations.NullMarked;
