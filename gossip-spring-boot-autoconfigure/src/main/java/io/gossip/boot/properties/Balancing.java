package io.gossip.boot.properties;

import io.gossip.Internal;

/**
 * How the load balancer chooses an instance of a service.
 *
 * @hidden
 */
@Internal
public enum Balancing {

	/** Spring Cloud's default, which the application can replace. */
	ROUND_ROBIN,

	/** Prefer instances that answer quickly and have few open calls. */
	LATENCY

}
