/**
 * A randomized test of the guarantees that the guides state, in the manner of Jepsen. An
 * {@code Experiment} runs applications on simulated nodes through deployments and faults,
 * and each {@code Guarantee} checks what they see against the history of the run.
 */
@NullMarked
package io.gossip.guarantees;

import org.jspecify.annotations.NullMarked;
