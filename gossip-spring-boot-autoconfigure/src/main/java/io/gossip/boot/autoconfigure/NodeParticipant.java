package io.gossip.boot.autoconfigure;

import io.gossip.Internal;

/**
 * A bean of the library that must exist before the node joins, even if that happens
 * {@linkplain NodeStarter early}. It must therefore not depend on beans of the
 * application.
 *
 * @hidden
 */
@Internal
public interface NodeParticipant {

	/** Sends what is still waiting, because the node is about to leave. */
	default void beforeLeave() {
	}

}
