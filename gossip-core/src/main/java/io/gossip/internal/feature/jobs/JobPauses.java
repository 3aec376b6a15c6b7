package io.gossip.internal.feature.jobs;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.gossip.ClusterJobs;
import io.gossip.ClusterValue;
import io.gossip.Member;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.diagnostics.JobStatus;
import io.gossip.internal.support.NodeCalls;
import io.gossip.internal.support.Scheduler;
import io.gossip.internal.text.Names;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Pauses and resumes the jobs of this node's service. A <em>change</em> is a pause or a
 * resumption. It is written to a hidden cluster value, which replicates and saves it, and
 * whose timestamp orders the changes. An instance <em>obeys</em> a change once it has
 * received the value and none of the job's runs there is <em>starting</em>, which means
 * permitted but not yet begun.
 *
 * <p>
 * A job is either paused or not, and only a change moves it between these states. Each
 * instance publishes the timestamp of the last change that it obeys in its
 * {@link JobTerms}. That timestamp has two uses:
 * <ul>
 * <li>It <em>confirms</em> the change. {@code set} writes the value, and waits up to a
 * second for all instances that have the job. It then waits up to nine more seconds for
 * the owner, which is the instance that runs the job. An unconfirmed change is not
 * undone.
 * <li>It keeps a new owner from ignoring a pause. An instance that sees a later timestamp
 * than its own begins no run until the value has arrived. See {@link #ifCurrent}.
 * </ul>
 *
 * <p>
 * Any thread may call the methods, unless noted.
 */
public final class JobPauses {

	private static final Logger LOGGER = LoggerFactory.getLogger("io.gossip.ownership");

	/** How long to wait for all instances, because they may disagree on the owner. */
	private static final Duration INSTANCES_TIMEOUT = Duration.ofSeconds(1);

	/**
	 * How much longer to wait for the owner. The two timeouts together cover a handover
	 * after a crash.
	 */
	private static final Duration OWNER_TIMEOUT = Duration.ofSeconds(9);

	private final String service;

	private final Scheduler scheduler;

	private final NodeCalls calls;

	private final JobOwners owners;

	private final JobDeclarations jobs;

	private final Store store;

	/** The last change of each job that this instance obeys. Only for the node thread. */
	private Map<String, JobPause> obeyed = Map.of();

	public JobPauses(GossipConfig config, Scheduler scheduler, NodeCalls calls, JobOwners owners, JobDeclarations jobs,
			Store store) {
		this.service = Objects.requireNonNull(Names.normalizeService(config.find(Settings.SERVICE).orElse("")));
		this.scheduler = scheduler;
		this.calls = calls;
		this.owners = owners;
		this.jobs = jobs;
		this.store = store;
	}

	/**
	 * Returns the id under which a job's pause is stored. It is a hash, because the two
	 * names together can be too long for the key of a cluster value.
	 */
	public static String idOf(String service, String job) {
		return UUID.nameUUIDFromBytes((service + "\0" + job).getBytes(StandardCharsets.UTF_8)).toString();
	}

	/** Returns the id of a job of this node's service. */
	String idOf(String job) {
		return idOf(this.service, job);
	}

	JobPause of(String job) {
		ClusterValue value = this.store.values.isEmpty() ? null : this.store.values.get(idOf(job));
		return (value != null) ? JobPause.of(value, this.scheduler.now()) : JobPause.NEVER;
	}

	/** Like {@link #of}, but returns null while another instance knows a later change. */
	public @Nullable JobPause ifCurrent(String job) {
		JobPause pause = of(job);
		JobOwners.Placement placement = this.owners.placementOf(job);
		return (placement != null
				&& placement.allTerms().anyMatch((terms) -> terms.pauseChanged().isAfter(pause.changed()))) ? null
						: pause;
	}

	/**
	 * Returns the terms that this instance publishes for its jobs, and remembers which
	 * changes it obeys. While a run is starting, the job keeps its previous change, so
	 * that no run begins after a pause has been confirmed. Only the node thread calls
	 * this method.
	 */
	public Map<String, JobTerms> terms(Stream<String> declared) {
		Set<String> starting = this.owners.starting();
		Map<String, JobPause> previous = this.obeyed;
		Map<String, JobTerms> terms = new TreeMap<>();
		this.obeyed = new HashMap<>();
		declared.forEach((job) -> {
			JobPause before = previous.getOrDefault(job, JobPause.NEVER);
			JobPause pause = starting.contains(job) ? before : of(job);
			log(job, before, pause);
			this.obeyed.put(job, pause);
			terms.put(job,
					new JobTerms(Objects.requireNonNullElse(this.jobs.scheduleOf(job), "withdrawn"), pause.changed()));
		});
		return terms;
	}

	private static void log(String job, JobPause before, JobPause after) {
		if (after.isActive() && !before.isActive()) {
			LOGGER.info("The job '{}' is paused {}", job, describe(after));
		}
		else if (before.isActive() && !after.isActive()) {
			LOGGER.info("The job '{}' is resumed, and waits for its next time", job);
		}
	}

	/** Returns the end of "The job is paused ...". */
	static String describe(JobPause pause) {
		JobStatus.Pause active = Objects.requireNonNull(pause.active());
		return "since " + active.since().truncatedTo(ChronoUnit.SECONDS) + ", by "
				+ ((active.user() != null) ? "the user '" + active.user() + "' on " : "") + active.instance();
	}

	/**
	 * Pauses or resumes a job. Blocks until the change is saved and confirmed, or the
	 * waits have timed out.
	 */
	ClusterJobs.PauseResult set(String name, boolean isPaused, @Nullable String user) {
		if (this.owners.placementOf(name) == null) {
			throw new IllegalStateException("Cannot " + (isPaused ? "pause" : "resume") + " job '" + name
					+ "', because the node has not joined, or has left. Ask a running application, and not"
					+ " during its startup");
		}
		JobPause before = of(name);
		JobRecord last = this.owners.recordOf(name);
		JobStatus.Pause active = before.active();
		Instant now = this.scheduler.now();
		// This precedes the write, because the application's calendar can throw.
		Instant skipped = (active != null && !isPaused && last != null)
				? this.jobs.latestSkipped(last, active.since(), now) : null;
		// Even without a change this is a write, which beats one that has yet to arrive.
		String value = isPaused ? JobPause.paused((active != null) ? active.since() : now)
				: JobPause.resumed((active != null) ? now : before.skippedUntil());
		String unsaved = this.store.writer.write(idOf(name), value, user);
		Change change = new Change(name, of(name).changed(), isPaused);
		String unconfirmed = this.calls.<Optional<String>>call((result) -> awaitOwner(change, result)).orElse(null);
		String problem = Stream.of(unconfirmed, unsaved).filter(Objects::nonNull).collect(Collectors.joining(" "));
		return new Result(unconfirmed == null, problem.isEmpty() ? null : problem, skipped);
	}

	/**
	 * Waits for the confirmation of a change. The result is empty if the change is
	 * confirmed, and otherwise has the reason why it is not.
	 */
	private void awaitOwner(Change change, CompletableFuture<Optional<String>> result) {
		// The next run may be starting by the time that the wait reports its end.
		AtomicBoolean wasConfirmed = new AtomicBoolean();
		BooleanSupplier confirms = () -> {
			wasConfirmed.set(findDoubt(change).isEmpty());
			return wasConfirmed.get();
		};
		var _ = this.owners.when(() -> isConfirmedByAll(change), INSTANCES_TIMEOUT)
			.thenCompose((over) -> this.owners.when(confirms, OWNER_TIMEOUT))
			.thenRun(() -> result.complete(findDoubt(change).filter((doubt) -> !wasConfirmed.get())
				.map((doubt) -> "The " + (change.isPaused ? "pause" : "resumption") + " of job '" + change.job
						+ "' is not confirmed, because " + doubt
						+ ". It takes effect on each instance that learns of it.")));
	}

	private boolean isConfirmedByAll(Change change) {
		JobOwners.Placement placement = this.owners.placementOf(change.job);
		return placement != null && !this.owners.starting().contains(change.job)
				&& placement.terms().values().stream().allMatch(change::isConfirmedBy);
	}

	private Optional<String> findDoubt(Change change) {
		JobOwners.Placement placement = this.owners.placementOf(change.job);
		Member owner = (placement != null) ? placement.owner() : null;
		if (placement == null || owner == null) {
			return (placement != null && placement.isIdle() && isConfirmedByAll(change)) ? Optional.empty()
					: Optional.of("it is not yet known which instance runs the job");
		}
		boolean isConfirmed = owner.equals(placement.self()) ? !this.owners.starting().contains(change.job)
				: change.isConfirmedBy(placement.terms().get(owner));
		return isConfirmed ? Optional.empty() : Optional.of("its owner, " + owner.name() + ", has not answered");
	}

	private record Result(boolean isConfirmed, @Nullable String problem,
			@Nullable Instant skippedTime) implements ClusterJobs.PauseResult {
	}

	private record Change(String job, Instant time, boolean isPaused) {

		boolean isConfirmedBy(@Nullable JobTerms terms) {
			return terms != null && !terms.pauseChanged().isBefore(this.time);
		}

	}

	/**
	 * The cluster values that hold the pauses of all services.
	 *
	 * @param values a live view of them
	 * @param writer changes one
	 */
	public record Store(Map<String, ClusterValue> values, Writer writer) {
	}

	/** Changes a value and waits until it is saved. */
	public interface Writer {

		/** Returns why the change may not last, or null. */
		@Nullable String write(String id, String value, @Nullable String user);

	}

}
