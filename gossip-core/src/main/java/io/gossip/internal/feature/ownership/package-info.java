/**
 * Key ownership: which instance of a service may work on a key or a job, and how it hands
 * that over. {@link io.gossip.internal.feature.ownership.OwnershipCoordinator} is the
 * place to begin. Not part of the API.
 */
@NullMarked
package io.gossip.internal.feature.ownership;

import org.jspecify.annotations.NullMarked;
