/**
 * Key ownership and scheduled jobs: which instance of a service may work on a key, how it
 * hands the key over, and what the cluster remembers of each job. Not part of the API.
 */
@NullMarked
package io.gossip.internal.ownership;

import org.jspecify.annotations.NullMarked;
