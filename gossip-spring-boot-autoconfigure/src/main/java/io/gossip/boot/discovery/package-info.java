/**
 * Service discovery with Spring Cloud: discovery clients that return the members as
 * service instances, and a service registry for this node.
 */
@NullMarked
package io.gossip.boot.discovery;

import org.jspecify.annotations.NullMarked;
