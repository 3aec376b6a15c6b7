package io.gossip.internal.feature.ownership;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import io.gossip.ClusterView;
import io.gossip.Topic;
import io.gossip.config.GossipConfig;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.events.Callbacks;
import io.gossip.internal.feature.jobs.JobDeclarations;
import io.gossip.internal.feature.jobs.JobOverview;
import io.gossip.internal.feature.jobs.JobOwners;
import io.gossip.internal.feature.jobs.JobPauses;
import io.gossip.internal.feature.jobs.JobRequests;
import io.gossip.internal.feature.jobs.NodeJobs;
import io.gossip.internal.support.NodeCalls;
import io.gossip.internal.support.Scheduler;
import io.gossip.internal.support.Warnings;

/**
 * The parts of a node that ownership uses, and that outlive a restart.
 *
 * @param config the settings
 * @param scheduler time and threads
 * @param warnings the store of warnings
 * @param counters the counters
 * @param permits what is running in this process
 * @param keys the application's side of ownership
 * @param jobs the jobs that the application has declared
 * @param requests the requests for extra runs of jobs
 * @param overview the status of the jobs
 * @param api the application's side of jobs
 */
public record OwnershipContext(GossipConfig config, Scheduler scheduler, Warnings warnings, Counters counters,
		WorkPermits permits, NodeOwnership keys, JobDeclarations jobs, JobRequests requests, JobOverview overview,
		NodeJobs api) {

	/** Creates the parts that only ownership needs. */
	public static OwnershipContext of(GossipConfig config, Scheduler scheduler, Callbacks callbacks, Warnings warnings,
			Counters counters, Supplier<ClusterView> view, BooleanSupplier isUnready, NodeCalls calls,
			Topic<String> requestTopic, JobPauses.Store store) {
		WorkPermits permits = new WorkPermits(scheduler);
		JobDeclarations jobs = new JobDeclarations(scheduler, callbacks, counters, permits::changed);
		JobOwners owners = new JobPlacements(permits);
		JobPauses pauses = new JobPauses(config, scheduler, calls, owners, jobs, store);
		JobOverview overview = new JobOverview(scheduler, owners, jobs, pauses);
		JobRequests requests = new JobRequests(counters, overview, requestTopic);
		return new OwnershipContext(config, scheduler, warnings, counters, permits,
				new NodeOwnership(scheduler, callbacks, permits, view, isUnready), jobs, requests, overview,
				new NodeJobs(jobs, calls, requests, pauses, null));
	}

	List<Key> jobKeys() {
		return this.jobs.names().stream().map(Key::ofJob).toList();
	}

}
