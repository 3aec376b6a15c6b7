package io.gossip.soak;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.gossip.soak.Event.Fault;
import io.gossip.soak.Event.JobRun;

/**
 * By the deadline of each scheduled time, a run for it or for a later time must have
 * begun. A time may be left to a later run only around a fault or a deployment, and runs
 * may repeat or overlap only around a fault. Faults in the other service do not count.
 */
final class JobsCheck extends Check {

	private static final long PERIOD_MILLIS = Workload.JOB_PERIOD_SECONDS * 1000L;

	/** Both services have two jobs. */
	private static final int JOBS = 4;

	private final Delays lateness = new Delays();

	private int due;

	private int madeUp;

	private int repeated;

	JobsCheck(History history) {
		super("Every scheduled time is run or made up, and twice only around a fault", history);
	}

	@Override
	String inspect() {
		Map<String, List<JobRun>> jobs = this.history.all(JobRun.class)
			.stream()
			.collect(Collectors.groupingBy(JobRun::job, TreeMap::new, Collectors.toList()));
		if (jobs.size() < JOBS) {
			violation("Some job never ran", jobs.keySet());
		}
		for (List<JobRun> runs : jobs.values()) {
			inspectCoverage(runs);
			inspectExclusion(runs);
		}
		return format("%,d times; %,d made up by a later run and %,d repeated; late by %s", this.due, this.madeUp,
				this.repeated, this.lateness);
	}

	private void inspectCoverage(List<JobRun> runs) {
		Predicate<Fault> isRelevant = this.history.splitsServiceOf(runs.get(0).instance());
		for (long next = runs.get(0).scheduled() + PERIOD_MILLIS;; next += PERIOD_MILLIS) {
			long time = next;
			long deadline = this.history.deadline(time, isRelevant);
			// A run is recorded only when it has finished.
			if (deadline + PERIOD_MILLIS > this.history.end()) {
				return;
			}
			this.due++;
			Optional<JobRun> first = runs.stream().filter((run) -> run.scheduled() >= time).findFirst();
			if (first.isEmpty() || first.get().time() > deadline) {
				violation("A scheduled time was neither run nor made up in time", runs.get(0).job() + " at " + time);
			}
			else {
				this.lateness.add(time, deadline, first.get().time());
				if (first.get().scheduled() > time) {
					this.madeUp++;
					if (!this.history.isNearFault(time, first.get().time(), isRelevant) && !isNearStartOrStop(time)) {
						violation("A scheduled time was skipped although nothing happened", first.get());
					}
				}
			}
		}
	}

	private boolean isNearStartOrStop(long time) {
		return this.history.uptimes()
			.stream()
			.anyMatch((uptime) -> Math.min(Math.abs(uptime.from() - time),
					Math.abs(uptime.to() - time)) <= History.BOUND_MILLIS);
	}

	private void inspectExclusion(List<JobRun> runs) {
		Set<Long> times = new HashSet<>();
		long busyUntil = 0;
		for (JobRun run : runs) {
			boolean isRepeated = !times.add(run.scheduled());
			this.repeated += isRepeated ? 1 : 0;
			if ((isRepeated || run.time() < busyUntil)
					&& !this.history.isNearFault(run.time(), run.end(), this.history.splitsServiceOf(run.instance()))) {
				violation("A run repeats or overlaps another without a fault", run);
			}
			busyUntil = Math.max(busyUntil, run.end());
		}
	}

}
