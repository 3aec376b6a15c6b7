package io.gossip.guarantees;

import org.jspecify.annotations.Nullable;

/** A promise of the guides, which is checked throughout an experiment. */
interface Guarantee {

	/** Begins to observe an instance, before its first start. */
	default void observe(Instance instance) {
	}

	/** Returns how the guarantee is broken at this moment, or null if it holds. */
	@Nullable String violation();

}
