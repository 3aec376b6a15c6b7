/**
 * The auto-configuration for Spring Cloud: service discovery, service registration, and a
 * load balancer that stops calling failed members at once. Uses {@code io.gossip}, its
 * interface {@code ProtocolObserver}, {@code io.gossip.boot} and Spring Cloud Commons,
 * which is optional, as is its load balancer.
 */
@NullMarked
package io.gossip.boot.autoconfigure.cloud;

import org.jspecify.annotations.NullMarked;
