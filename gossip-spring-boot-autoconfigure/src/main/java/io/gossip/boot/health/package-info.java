/**
 * The health of a node. Uses {@code io.gossip}, {@code io.gossip.internal.runtime},
 * {@code io.gossip.boot} and Spring Boot's health module, which is optional.
 */
@NullMarked
package io.gossip.boot.health;

import org.jspecify.annotations.NullMarked;
