/**
 * Scheduled jobs: their schedules, what the cluster remembers of each, their execution,
 * pauses, requests and status. Which instance may run a job is left to the
 * {@link io.gossip.internal.jobs.JobHost} and {@link io.gossip.internal.jobs.JobOwners}.
 * Not part of the API.
 */
@NullMarked
package io.gossip.internal.jobs;

import org.jspecify.annotations.NullMarked;
