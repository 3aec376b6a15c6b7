package io.gossip.simulator;

import org.jspecify.annotations.Nullable;

/**
 * A rule that must hold when all faults have ended and all updates have spread, such as
 * that all nodes have the same view.
 */
@FunctionalInterface
public interface Validation {

	/**
	 * Checks the rule.
	 * @param simulation the simulation
	 * @return a description of the violation, or null if the rule holds
	 */
	@Nullable String check(Simulation simulation);

}
