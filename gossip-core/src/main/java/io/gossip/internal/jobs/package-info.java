/**
 * Scheduled jobs: their schedules, what the cluster remembers of each, and their
 * execution. Which instance may run a job is left to the
 * {@link io.gossip.internal.jobs.JobHost}. Not part of the API.
 */
@NullMarked
package io.gossip.internal.jobs;

import org.jspecify.annotations.NullMarked;
