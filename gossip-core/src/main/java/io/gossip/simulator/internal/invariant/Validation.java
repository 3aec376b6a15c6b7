package io.gossip.simulator.internal.invariant;

import io.gossip.simulator.internal.world.World;
import org.jspecify.annotations.Nullable;

/**
 * A rule that must hold when all faults have ended and all updates have spread, such as
 * that all nodes have the same view.
 */
@FunctionalInterface
public interface Validation {

	/**
	 * Checks the rule.
	 * @param world the simulated world
	 * @return a description of the violation, or null if the rule holds
	 */
	@Nullable String check(World world);

}
