package io.gossip.internal.feature.jobs;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

import io.gossip.ClusterJobs;
import io.gossip.GossipException;
import io.gossip.Member;
import io.gossip.Topic;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.feature.jobs.RequestChannel.Verdict;
import io.gossip.internal.support.Scheduler;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Delivers requests to run a job by hand, and queues them until the job can run. The
 * <em>assignee</em> is the instance that is to own the job. During a handover, that is
 * the <em>successor</em>, although the previous owner may still be running the job. A
 * request is in one of these states:
 * <ul>
 * <li><b>Being sent:</b> the sender asks the instance that it believes to own the job.
 * Only the assignee accepts. Any other instance answers that the job has moved, and the
 * sender tries again, up to {@code MAX_ATTEMPTS} attempts in all. The request fails if
 * the job is paused or has no owner, if the queue is full, or if no answer arrives.
 * <li><b>Waiting:</b> the request is in the job's queue, in the order of arrival.
 * Requests for the same time are merged. The request leaves the queue when
 * {@link JobRunner} has begun its run, and is dropped if the job is paused.
 * <li><b>Held:</b> the job has no assignee. The request stays while the job runs here, or
 * while this node waits for its peers' answers in order to become a candidate.
 * <li><b>Being forwarded:</b> the job is no longer assigned to this instance, which
 * therefore sends each waiting request to the successor, as if it were new. If the
 * successor does not confirm a request, this instance logs a warning and forgets it.
 * </ul>
 *
 * <p>
 * The queues are only in memory, so a crash loses them. Only the node thread calls the
 * methods.
 */
public final class JobRequests {

	private static final Logger LOGGER = LoggerFactory.getLogger("io.gossip.ownership");

	private static final String REMEDY = ". Ask while the application is in service, and not during its startup";

	/** How many requests can wait for each job. */
	private static final int MAX_WAITING = 100;

	/**
	 * The delay between attempts. During a handover, the instances disagree on the owner
	 * for a moment.
	 */
	private static final Duration RETRY_INTERVAL = Duration.ofMillis(50);

	/**
	 * How often a request is attempted. The delays between all attempts add up to less
	 * than the time for which a leaving node waits for its last messages.
	 */
	private static final int MAX_ATTEMPTS = 36;

	private final Scheduler scheduler;

	private final JobOwners owners;

	private final JobOverview overview;

	private final RequestChannel channel;

	/** The requests of each job, the oldest first. No set is empty. */
	private final Map<String, Set<JobRequest>> waiting = new TreeMap<>();

	/** How many requests are on their way to a successor. */
	private int passing;

	public JobRequests(Counters counters, JobOverview overview, Topic<String> topic) {
		this.scheduler = overview.scheduler();
		this.owners = overview.owners();
		this.overview = overview;
		this.channel = new RequestChannel(this.scheduler, counters, topic, this::receive);
	}

	void send(JobRequest request, CompletableFuture<ClusterJobs.Receipt> accepted) {
		checkTime(request, this.scheduler.now());
		attempt(request, accepted, 1);
	}

	private static void checkTime(JobRequest request, Instant latest) {
		Instant time = request.time();
		if (time != null && (time.isAfter(latest) || time.isBefore(Instant.EPOCH))) {
			throw new IllegalArgumentException("Cannot run " + request + ", because that is "
					+ (time.isAfter(latest) ? "in the future" : "before 1970") + ". Name a time that has passed");
		}
	}

	private void attempt(JobRequest request, CompletableFuture<ClusterJobs.Receipt> accepted, int attempt) {
		try {
			JobOwners.Placement placement = this.owners.placementOf(request.job());
			if (placement == null) {
				throw new IllegalStateException(
						"Cannot run " + request + ", because the node has not joined, or has left" + REMEDY);
			}
			Member owner = findOwner(request, placement);
			ClusterJobs.Receipt receipt = new Accepted(owner, this.overview.isRunning(request.job()));
			CompletableFuture<Verdict> verdict = owner.equals(placement.self())
					? CompletableFuture.completedFuture(receive(request, owner)) : this.channel.ask(owner, request);
			var _ = verdict.thenAccept((result) -> {
				if (result == Verdict.ACCEPTED) {
					accepted.complete(receipt);
				}
				else if (result == Verdict.MOVED && attempt < MAX_ATTEMPTS) {
					this.scheduler.schedule(RETRY_INTERVAL.toNanos(), () -> attempt(request, accepted, attempt + 1));
				}
				else {
					accepted.completeExceptionally(refusal(request, owner, result));
				}
			});
		}
		catch (IllegalStateException | GossipException ex) {
			accepted.completeExceptionally(ex);
		}
	}

	/**
	 * Returns the instance to ask, or throws if the job is paused or has no owner. If
	 * this instance is the successor, it asks itself, even while it waits for the
	 * previous owner.
	 */
	private Member findOwner(JobRequest request, JobOwners.Placement placement) {
		String job = request.job();
		JobPause pause = this.overview.pauses().of(job);
		if (pause.isActive()) {
			throw new IllegalStateException("Cannot run " + request + ", because it is paused "
					+ JobPauses.describe(pause) + ". Resume it first");
		}
		Member owner = placement.isAssignedHere() ? placement.self() : placement.owner();
		if (owner == null) {
			throw new GossipException(
					"Cannot run " + request + ", which has no owner. This instance cannot own it, because "
							+ Objects.requireNonNullElse(placement.ineligibleReason(),
									"its initial delay has not passed, or it waits for the cluster values")
							+ REMEDY);
		}
		return owner;
	}

	private static RuntimeException refusal(JobRequest request, Member owner, Verdict verdict) {
		return switch (verdict) {
			case PAUSED ->
				new IllegalStateException("Cannot run " + request + ", because it is paused. Resume it first");
			case FULL -> new GossipException.LimitReached("job requests", "Cannot run " + request + ", because "
					+ MAX_WAITING + " requests for it are waiting, which is the limit. Ask again when some have run");
			case MOVED -> new GossipException("Cannot run " + request + ", because " + owner.name()
					+ " does not agree that it is the owner. Ask again");
			case ACCEPTED,
					SILENT ->
				new GossipException("The owner of " + request + ", " + owner.name()
						+ ", has not confirmed the request. It may still run the job, so check its log before you"
						+ " ask again");
		};
	}

	private Verdict receive(JobRequest request, Member sender) {
		checkTime(request, JobRecord.MAX_TIME);
		String job = request.job();
		if (!isAssignedHere(job)) {
			return Verdict.MOVED;
		}
		if (this.overview.pauses().of(job).isActive()) {
			return Verdict.PAUSED;
		}
		Set<JobRequest> requests = this.waiting.computeIfAbsent(job, (absent) -> new LinkedHashSet<>());
		if (requests.size() >= MAX_WAITING && !requests.contains(request)) {
			return Verdict.FULL;
		}
		if (requests.add(request)) {
			LOGGER.info("{} has requested an extra run of {}", sender.name(), request);
			this.owners.changed();
		}
		return Verdict.ACCEPTED;
	}

	private boolean isAssignedHere(String job) {
		JobOwners.Placement placement = this.owners.placementOf(job);
		return placement != null && placement.isAssignedHere();
	}

	/** Returns the oldest waiting request of a job, or null. */
	public @Nullable JobRequest oldest(String job) {
		Set<JobRequest> requests = this.waiting.get(job);
		return (requests != null) ? requests.iterator().next() : null;
	}

	/** Removes a waiting request. */
	public void remove(JobRequest request) {
		Set<JobRequest> requests = Objects.requireNonNull(this.waiting.get(request.job()));
		requests.remove(request);
		if (requests.isEmpty()) {
			this.waiting.remove(request.job());
		}
	}

	/**
	 * Drops the waiting requests of paused jobs, and forwards those of jobs that are no
	 * longer assigned here. If such a request stayed in the queue, it would run at a
	 * surprising time.
	 */
	public void review() {
		for (String job : List.copyOf(this.waiting.keySet())) {
			if (this.overview.pauses().of(job).isActive()) {
				Objects.requireNonNull(this.waiting.remove(job))
					.forEach((request) -> LOGGER.warn("Dropping the request to run {}, because the job is paused",
							request));
			}
			else if (!isAssignedHere(job) && !awaitsSuccessor(job)) {
				Objects.requireNonNull(this.waiting.remove(job)).forEach(this::passOn);
			}
		}
	}

	/**
	 * Returns whether the requests of a job without an assignee stay here for now. They
	 * stay during a run on this instance, and while this node is about to become a
	 * candidate, for example after a stall. Nobody could serve them yet.
	 */
	private boolean awaitsSuccessor(String job) {
		JobOwners.Placement placement = this.owners.placementOf(job);
		return placement != null && placement.assignee() == null
				&& (this.owners.isRunning(job) || placement.awaitsPeers());
	}

	private void passOn(JobRequest request) {
		CompletableFuture<ClusterJobs.Receipt> accepted = new CompletableFuture<>();
		this.passing++;
		var _ = accepted.whenComplete((receipt, failure) -> {
			this.passing--;
			this.owners.changed();
			if (failure != null) {
				LOGGER
					.warn("The request to run {} was still waiting when this instance gave the job up, and no successor"
							+ " has confirmed it. Check whether it has run, and if not, ask again", request);
			}
		});
		attemptOnceAssigned(request, accepted, 1);
	}

	/**
	 * Forwards a request once its job has an assignee, or the attempts are used up. A
	 * successor that has just started needs a moment to become a candidate.
	 */
	private void attemptOnceAssigned(JobRequest request, CompletableFuture<ClusterJobs.Receipt> accepted, int attempt) {
		JobOwners.Placement placement = this.owners.placementOf(request.job());
		if (placement != null && placement.assignee() == null && attempt < MAX_ATTEMPTS) {
			this.scheduler.schedule(RETRY_INTERVAL.toNanos(),
					() -> attemptOnceAssigned(request, accepted, attempt + 1));
		}
		else {
			attempt(request, accepted, attempt);
		}
	}

	/** Returns whether no request is on its way to a successor. */
	public boolean arePassedOn() {
		return this.passing == 0;
	}

	private record Accepted(Member owner, boolean mustWait) implements ClusterJobs.Receipt {
	}

}
