/**
 * Detects members that do not answer: probes, help with the probes of other nodes, and
 * local health (SWIM, section 3; Lifeguard, section IV.A). Uses {@code io.gossip}, {@code
 * io.gossip.internal.protocol} and its packages {@code membership}, {@code peer} and
 * {@code send}.
 */
@NullMarked
package io.gossip.internal.protocol.probe;

import org.jspecify.annotations.NullMarked;
