/** Fixtures that the tests of several packages share. */
@NullMarked
package io.gossip.testing;

import org.jspecify.annotations.NullMarked;
