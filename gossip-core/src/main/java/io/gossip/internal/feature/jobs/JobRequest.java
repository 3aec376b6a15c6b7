package io.gossip.internal.feature.jobs;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * A request for an extra run. Equal requests share one run while they wait.
 *
 * @param job the name of the job
 * @param time the time that the job receives, or null for that at which the run begins
 */
public record JobRequest(String job, @Nullable Instant time) {

	@Override
	public String toString() {
		return "job '" + this.job + "'" + ((this.time != null) ? " for " + this.time : "");
	}

}
