/**
 * Scheduled jobs: their schedules, what the cluster remembers of each, their execution,
 * pauses, requests and status. Which instance may run a job is left to the
 * {@link io.gossip.internal.feature.jobs.JobHost} and
 * {@link io.gossip.internal.feature.jobs.JobOwners}. Not part of the API.
 */
@NullMarked
package io.gossip.internal.feature.jobs;

import org.jspecify.annotations.NullMarked;
