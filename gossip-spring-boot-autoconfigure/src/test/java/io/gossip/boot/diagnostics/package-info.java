/** Tests of the {@code diagnostics} package. */
@NullMarked
package io.gossip.boot.diagnostics;

import org.jspecify.annotations.NullMarked;
