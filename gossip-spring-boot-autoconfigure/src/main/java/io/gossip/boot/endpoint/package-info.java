/**
 * The {@code /actuator/gossip} and {@code /actuator/gossipvalues} endpoints. Uses
 * {@code io.gossip}, {@code io.gossip.internal.runtime}, the observations of
 * {@code io.gossip.internal.protocol}, {@code io.gossip.boot} and Spring Boot's actuator,
 * which is optional.
 */
@NullMarked
package io.gossip.boot.endpoint;

import org.jspecify.annotations.NullMarked;
