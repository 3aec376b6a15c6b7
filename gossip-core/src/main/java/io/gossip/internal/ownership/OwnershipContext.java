package io.gossip.internal.ownership;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

import io.gossip.ClusterView;
import io.gossip.Topic;
import io.gossip.config.GossipConfig;
import io.gossip.diagnostics.JobStatus;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.events.Callbacks;
import io.gossip.internal.jobs.JobRecord;
import io.gossip.internal.jobs.NodeJobs;
import io.gossip.internal.support.NodeCalls;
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
 * @param requests the requests for extra runs of jobs
 */
public record OwnershipContext(GossipConfig config, Scheduler scheduler, Warnings warnings, Counters counters,
		RunningWork work, NodeOwnership keys, NodeJobs jobs, JobRequests requests) {

	/** Creates the parts that only ownership needs. */
	public static OwnershipContext of(GossipConfig config, Scheduler scheduler, Callbacks callbacks, Warnings warnings,
			Counters counters, Supplier<ClusterView> view, NodeCalls calls, Topic<String> requestTopic) {
		RunningWork work = new RunningWork(scheduler);
		JobRequests requests = new JobRequests(scheduler, work, requestTopic);
		NodeJobs jobs = new NodeJobs(scheduler, callbacks, counters, calls,
				(job) -> (received) -> requests.send(Key.ofJob(job), received), work::changed);
		return new OwnershipContext(config, scheduler, warnings, counters, work,
				new NodeOwnership(scheduler, callbacks, work, view), jobs, requests);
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
		JobRecord scheduled = recordOf(job.name());
		if (scheduled == null || assignment == null) {
			return new JobStatus(job.name(), null, false, null, null, Duration.ZERO);
		}
		JobRecord last = lastRun(scheduled);
		boolean isDelayed = assignment.awaitsInitialDelay(job);
		Instant now = this.scheduler.now();
		Instant deadline = deadlineOf(scheduled, assignment);
		return new JobStatus(job.name(), assignment.ownerOf(job), isDelayed, last.toRun(assignment.isRunning(last)),
				scheduled.dueTime(assignment.isRunning(scheduled)),
				(deadline != null && deadline.isBefore(now)) ? Duration.between(deadline, now) : Duration.ZERO);
	}

	@Nullable JobRecord recordOf(String id) {
		RunningWork.Coordinator coordinator = this.work.coordinator();
		return (coordinator != null) ? coordinator.recordOf(id) : null;
	}

	/** Returns the record of the run that began last, which may have been requested. */
	JobRecord lastRun(JobRecord scheduled) {
		JobRecord requested = recordOf(JobRecord.requestId(scheduled.job()));
		return (requested != null && !requested.started().isBefore(scheduled.started())) ? requested : scheduled;
	}

	/** Returns from when a job is overdue, or null if no run is expected. */
	@Nullable Instant deadlineOf(JobRecord scheduled, Assignment assignment) {
		if (assignment.awaitsInitialDelay(Key.ofJob(scheduled.job()))) {
			return null;
		}
		Instant due = scheduled.dueTime(assignment.isRunning(scheduled));
		JobRecord last = lastRun(scheduled);
		return assignment.isRunning(last) ? this.jobs.deadlineOf(last, due) : due;
	}

}
