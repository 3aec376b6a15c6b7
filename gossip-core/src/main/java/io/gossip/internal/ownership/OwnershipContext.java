package io.gossip.internal.ownership;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

import io.gossip.ClusterView;
import io.gossip.config.GossipConfig;
import io.gossip.diagnostics.JobStatus;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.events.Callbacks;
import io.gossip.internal.jobs.JobRecord;
import io.gossip.internal.jobs.NodeJobs;
import io.gossip.internal.support.Scheduler;
import io.gossip.internal.support.Warnings;
import org.jspecify.annotations.Nullable;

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
public record OwnershipContext(GossipConfig config, Scheduler scheduler, Warnings warnings, Counters counters,
		RunningWork work, NodeOwnership keys, NodeJobs jobs) {

	/** Creates the parts that only ownership needs. */
	public static OwnershipContext of(GossipConfig config, Scheduler scheduler, Callbacks callbacks, Warnings warnings,
			Counters counters, Supplier<ClusterView> view) {
		RunningWork work = new RunningWork(scheduler);
		return new OwnershipContext(config, scheduler, warnings, counters, work,
				new NodeOwnership(scheduler, callbacks, work, view),
				new NodeJobs(scheduler, callbacks, counters, work::changed));
	}

	List<Key> jobKeys() {
		return this.jobs.names().stream().map(Key::ofJob).toList();
	}

	/** Returns the jobs that any instance of this node's service declares. */
	public List<JobStatus> jobStatus() {
		Assignment assignment = this.work.assignment();
		Set<Key> declared = new TreeSet<>(jobKeys());
		if (assignment != null) {
			assignment.rivals().forEach((rival) -> declared.addAll(rival.statement().scopes()));
		}
		return declared.stream().filter(Key::isJob).map((job) -> statusOf(job, assignment)).toList();
	}

	private JobStatus statusOf(Key job, @Nullable Assignment assignment) {
		RunningWork.Coordinator coordinator = this.work.coordinator();
		JobRecord record = (coordinator != null) ? coordinator.recordOf(job.name()) : null;
		if (record == null || assignment == null) {
			return new JobStatus(job.name(), null, null, null, Duration.ZERO);
		}
		return record.toStatus(assignment.ownerOf(job), assignment.isRunning(record), this.scheduler.now());
	}

}
