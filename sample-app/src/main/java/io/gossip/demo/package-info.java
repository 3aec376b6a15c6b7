/**
 * A scripted demo that runs three instances of the sample application in one JVM and
 * injects failures. None of this is meant to be copied: it halts and pauses nodes on
 * purpose, and uses the library's internal classes to forge packets.
 *
 * <p>
 * The demo depends on {@code io.gossip.sample}, never the other way round, and lies
 * outside that application's component scan.
 */
@NullMarked
package io.gossip.demo;

import org.jspecify.annotations.NullMarked;
