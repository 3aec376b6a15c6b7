package io.gossip.config;

/**
 * The status that an operator gives an instance, with the names that Eureka and Spring
 * Cloud use. Only an instance that is {@link #UP} gets calls and owns keys, but it
 * remains a member of the cluster with any status.
 */
public enum InstanceStatus {

	/** The instance is in service. */
	UP,

	/** The instance has been taken out of service on purpose. */
	OUT_OF_SERVICE,

	/** The instance is not working. */
	DOWN,

	/** The instance is still being prepared. */
	STARTING,

	/** It is not known whether the instance works. */
	UNKNOWN

}
