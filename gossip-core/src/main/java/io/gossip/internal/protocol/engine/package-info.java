/**
 * Puts together one node from all parts of the protocol. Uses every other package of the
 * protocol. A driver, which has the thread, the clock and the sockets, calls this
 * package.
 */
@NullMarked
package io.gossip.internal.protocol.engine;

import org.jspecify.annotations.NullMarked;
