/** Tests of the {@code test} package. */
@NullMarked
package io.gossip.boot.test;

import org.jspecify.annotations.NullMarked;
