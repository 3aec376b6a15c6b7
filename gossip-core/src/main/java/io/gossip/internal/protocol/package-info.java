/**
 * The contract between the engine, which does no I/O itself, and the drivers that run it
 * in real or simulated time.
 *
 * <p>
 * These rules hold in this package and in its subpackages:
 * <ol>
 * <li>The engine handles one input completely before the next one. Listeners run only
 * after that.</li>
 * <li>Buffers are borrowed in both directions. Neither side keeps a reference after the
 * call.</li>
 * <li>A packet is validated completely before it is applied. An invalid packet changes
 * nothing and counts as one {@link io.gossip.internal.counters.DropReason}.</li>
 * <li>Time is {@code long nowNanos}. It is monotonic and compared by subtraction. Packets
 * carry ages and versions, never wall-clock times.</li>
 * <li>The work for each input is bounded. If some work is left, a timer that is due at
 * once continues it.</li>
 * <li>The order of all work is deterministic. It follows slots, arrays, sorted keys or
 * heaps of (deadline, sequence). No code iterates over a hash collection.</li>
 * <li>The driver provides the source of randomness, so that a simulation can be
 * repeated.</li>
 * </ol>
 */
@NullMarked
package io.gossip.internal.protocol;

import org.jspecify.annotations.NullMarked;
