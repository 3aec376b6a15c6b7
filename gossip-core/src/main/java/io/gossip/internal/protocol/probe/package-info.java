/**
 * Detects members that do not answer: probes, help with the probes of other nodes, and
 * local health (SWIM, section 3; Lifeguard, section IV.A).
 */
@NullMarked
package io.gossip.internal.protocol.probe;

import org.jspecify.annotations.NullMarked;
