/** The queues of updates and broadcasts that wait to be sent. Uses the JDK only. */
@NullMarked
package io.gossip.internal.protocol.rumor;

import org.jspecify.annotations.NullMarked;
