package io.gossip.boot.lifecycle;

import io.gossip.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The way in which a feature takes part in the lifecycle of the node. A bean of this type
 * exists before the node joins, even if that happens {@linkplain NodeStarter early}, so
 * it must not depend on beans of the application. A participant that is no bean, or that
 * belongs to a child context, is {@linkplain NodeStarter#add added} instead.
 *
 * @hidden
 */
@Internal
public interface NodeParticipant {

	/** Runs after each normal start of the node. */
	default void afterStart() {
	}

	/** Says what goes wrong if this instance cannot find its replicas, if anything. */
	default @Nullable String findHarmOfBeingAlone() {
		return null;
	}

	/** Returns whether a refusal by a seed fails the start even without a key. */
	default boolean needsItsCluster() {
		return false;
	}

	/** Sends what is still waiting, because the node is about to leave. */
	default void beforeLeave() {
	}

}
