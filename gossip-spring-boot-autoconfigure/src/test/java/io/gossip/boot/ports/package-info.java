/** Tests of the {@code ports} package. */
@NullMarked
package io.gossip.boot.ports;

import org.jspecify.annotations.NullMarked;
