/**
 * Shared gauges: each member measures values such as the length of a queue. Other members
 * keep its last readings for up to a minute.
 */
@NullMarked
package io.gossip.internal.protocol.gauges;

import org.jspecify.annotations.NullMarked;
