/** Tests of the {@code metrics} package. */
@NullMarked
package io.gossip.boot.metrics;

import org.jspecify.annotations.NullMarked;
