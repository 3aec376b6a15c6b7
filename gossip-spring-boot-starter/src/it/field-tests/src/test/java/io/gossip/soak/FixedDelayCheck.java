package io.gossip.soak;

import java.util.List;
import java.util.function.Predicate;

import io.gossip.soak.Event.DelayedRun;
import io.gossip.soak.Event.Fault;

/**
 * A run is due when the delay has passed since the end of the last run on any instance.
 * It must begin by the deadline of that time, and may begin before it, which includes an
 * overlap, only around a fault in its service.
 */
final class FixedDelayCheck extends Check {

	private final Delays lateness = new Delays();

	private int early;

	FixedDelayCheck(History history) {
		super("A fixed delay counts from the end of the last run on any instance", history);
	}

	@Override
	String inspect() {
		List<DelayedRun> all = this.history.all(DelayedRun.class);
		for (String service : Platform.SERVICES) {
			List<DelayedRun> runs = all.stream()
				.filter((run) -> History.serviceOf(run.instance()).equals(service))
				.toList();
			if (runs.isEmpty()) {
				violation("The job never ran", service);
			}
			else {
				inspectRuns(runs);
			}
		}
		return format("%,d runs; %,d began early; late by %s", all.size(), this.early, this.lateness);
	}

	private void inspectRuns(List<DelayedRun> runs) {
		Predicate<Fault> isRelevant = this.history.splitsServiceOf(runs.get(0).instance());
		long ended = runs.get(0).end();
		for (DelayedRun run : runs.subList(1, runs.size())) {
			long due = ended + Workload.JOB_DELAY_MILLIS;
			long deadline = this.history.deadline(due, isRelevant);
			this.lateness.add(due, deadline, run.time());
			if (run.time() > deadline) {
				violation("The job stalled before a run", run);
			}
			else if (run.time() < due) {
				this.early++;
				if (!this.history.isNearFault(Math.min(ended, run.time()), run.end(), isRelevant)) {
					violation("A run began " + (due - run.time()) + " ms early without a fault", run);
				}
			}
			ended = Math.max(ended, run.end());
		}
		// A run is recorded only when it has finished.
		if (this.history.deadline(ended + Workload.JOB_DELAY_MILLIS, isRelevant) + History.BOUND_MILLIS < this.history
			.end()) {
			violation("The job stalled after a run", runs.get(runs.size() - 1));
		}
	}

}
