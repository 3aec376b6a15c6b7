/** Tests of the {@code discovery} package. */
@NullMarked
package io.gossip.boot.discovery;

import org.jspecify.annotations.NullMarked;
