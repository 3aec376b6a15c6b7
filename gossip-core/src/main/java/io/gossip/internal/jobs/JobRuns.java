package io.gossip.internal.jobs;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

import io.gossip.internal.counters.Counters;
import io.gossip.internal.jobs.JobDeclarations.Declaration;
import io.gossip.internal.support.Scheduler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the runs of jobs from their beginning to their end. The node thread keeps their
 * records, and each job's lane runs it.
 */
final class JobRuns {

	private static final Logger LOGGER = LoggerFactory.getLogger("io.gossip.ownership");

	/** How long a run waits for its record to reach the peers and the disk. */
	private static final Duration RECORD_TIMEOUT = Duration.ofSeconds(1);

	/** A run that begins later than this is logged as made up. */
	private static final Duration PUNCTUAL = Duration.ofSeconds(1);

	private final JobHost host;

	private final Scheduler scheduler;

	private final Counters counters;

	/** The records of the runs that are going on here. */
	private final List<JobRecord> unfinished = new ArrayList<>();

	JobRuns(JobHost host, Scheduler scheduler, Counters counters) {
		this.host = host;
		this.scheduler = scheduler;
		this.counters = counters;
	}

	/**
	 * Records that an interruption of the current runs is not a crash. That cannot wait
	 * for the interruption, because the process may be killed when its grace period ends.
	 */
	void onStopRequested() {
		this.unfinished.stream()
			.filter((running) -> !running.isRequested())
			.forEach((running) -> this.host.write(running.stopping()));
	}

	/** The record is written first, because the job may end this process at once. */
	void begin(Declaration job, JobRecord last, JobRecord running) {
		JobHost.Permit permit = this.host.tryBegin(job.name());
		if (permit == null) {
			return;
		}
		this.counters.countJobRun(job.name(), running.isRequested() ? 0 : logLateness(job, last, running));
		this.unfinished.add(running);
		var unused = this.host.writeDurably(running, RECORD_TIMEOUT).thenRun(() -> {
			if (this.host.isMember() && !permit.isInterrupted()) {
				job.lane().execute(() -> execute(job, running, permit));
			}
			else {
				finish(running, null, permit);
			}
		});
	}

	/**
	 * Returns by how many nanoseconds a run is late, counted from the first time owed.
	 */
	private long logLateness(Declaration job, JobRecord last, JobRecord running) {
		boolean isRepeated = last.stage() == JobRecord.Stage.RUNNING;
		Instant owed = isRepeated ? last.time() : last.next();
		if (owed == null || owed.isAfter(running.time()) || job.timetable().isFirstAtOnce(last)) {
			owed = running.time();
		}
		Duration lateness = Duration.between(owed, running.started());
		String later = owed.equals(running.time()) ? "" : ", together with all runs up to " + running.time();
		Instant time = owed.truncatedTo(ChronoUnit.MILLIS);
		if (isRepeated) {
			LOGGER.info("Repeating the run of {} for {}, which {} did not finish{}", job, time, last.runner(), later);
		}
		else if (lateness.compareTo(PUNCTUAL) > 0 || !later.isEmpty()) {
			LOGGER.info("Making up the run of {} for {}, {} ms late{}", job, time, lateness.toMillis(), later);
		}
		return TimeUnit.NANOSECONDS.convert(lateness);
	}

	/** Runs in the job's lane. */
	private void execute(Declaration job, JobRecord running, JobHost.Permit permit) {
		long startNanos = this.scheduler.nanoTime();
		CompletionStage<?> stage;
		try {
			stage = permit.run(() -> job.task().apply(running.time()));
		}
		catch (Throwable ex) {
			stage = CompletableFuture.failedStage(ex);
		}
		var unused = stage.whenComplete((result, failure) -> {
			Duration duration = Duration.ofNanos(this.scheduler.nanoTime() - startNanos);
			// An interrupted run stays unfinished in the record, so that it is repeated.
			boolean isFinished = !permit.isInterrupted();
			JobRecord ended = running.ended((failure != null) ? JobRecord.Stage.FAILED : JobRecord.Stage.SUCCEEDED,
					this.scheduler.now(), duration.truncatedTo(ChronoUnit.MILLIS));
			JobRecord complete = running.isRequested() ? ended : job.timetable().onEnded(ended);
			this.scheduler.execute(() -> finish(running, isFinished ? complete : null, permit));
			if (failure != null && isFinished) {
				LOGGER.error("The run of {} for {} has failed. The job runs again at its next time", job,
						running.time(), failure);
			}
			else if (running.isRequested() && isFinished) {
				LOGGER.info("The requested run of {} has succeeded after {} ms", job, duration.toMillis());
			}
		});
	}

	private void finish(JobRecord running, @Nullable JobRecord ended, JobHost.Permit permit) {
		this.unfinished.remove(running);
		if (ended != null && this.host.isMember()) {
			this.host.write(ended);
		}
		if (ended != null && ended.stage() == JobRecord.Stage.FAILED) {
			this.counters.countJobFailure(ended.job());
		}
		permit.end();
	}

}
