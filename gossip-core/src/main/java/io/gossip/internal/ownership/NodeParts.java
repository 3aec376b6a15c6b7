package io.gossip.internal.ownership;

import java.util.function.Supplier;

import io.gossip.ClusterView;
import io.gossip.config.GossipConfig;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.events.Callbacks;
import io.gossip.internal.support.Scheduler;
import io.gossip.internal.support.Warnings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The parts of a node that ownership uses, and that outlive its runs.
 *
 * @param config the settings
 * @param scheduler time and threads
 * @param warnings the store of warnings
 * @param counters the counters
 * @param work what is running in this process
 * @param keys the application's side of ownership
 * @param jobs the jobs that the application has declared
 */
public record NodeParts(GossipConfig config, Scheduler scheduler, Warnings warnings, Counters counters, Work work,
		NodeOwnership keys, NodeJobs jobs) {

	static final Logger LOGGER = LoggerFactory.getLogger("io.gossip.ownership");

	/** Creates the parts that only ownership needs. */
	public static NodeParts of(GossipConfig config, Scheduler scheduler, Callbacks callbacks, Warnings warnings,
			Counters counters, Supplier<ClusterView> view) {
		Work work = new Work(scheduler);
		return new NodeParts(config, scheduler, warnings, counters, work,
				new NodeOwnership(scheduler, callbacks, work, view),
				new NodeJobs(scheduler, callbacks, counters, work));
	}

}
