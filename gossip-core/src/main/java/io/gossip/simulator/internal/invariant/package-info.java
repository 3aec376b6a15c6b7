/**
 * The rules that are checked after every step, and those that must hold once all faults
 * have ended.
 */
@NullMarked
package io.gossip.simulator.internal.invariant;

import org.jspecify.annotations.NullMarked;
