package io.gossip.internal.feature.jobs;

import java.io.DataInputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.gossip.internal.support.DataStreams;
import io.gossip.internal.support.Scheduler;
import io.gossip.internal.support.Warning;
import io.gossip.internal.support.Warnings;
import org.jspecify.annotations.Nullable;

/**
 * The records of jobs that this node keeps, for its own service and as a backup of
 * others. Only the node thread changes them, and any thread may read them.
 */
public final class JobRecordTable {

	/** A record is forgotten this long after its job was due, because nobody runs it. */
	static final Duration RETENTION = Duration.ofDays(30);

	/** A record from further in the future would keep its job from running. */
	static final Duration MAX_AHEAD = Duration.ofHours(1);

	private static final Duration AHEAD_TOLERATED = Duration.ofMinutes(1);

	/** The limit for this node's service, and that for all others together. */
	private static final int MAX_RECORDS = 5000;

	/**
	 * A newcomer gets all records at once, and must not look for expired ones after each.
	 */
	private static final long SWEEP_NANOS = Duration.ofSeconds(1).toNanos();

	private final String ownService;

	private final Predicate<String> isDeclared;

	private final Scheduler scheduler;

	private final Warnings warnings;

	private final Storage storage;

	private final Map<String, Map<String, JobRecord>> services = new ConcurrentSkipListMap<>();

	private CompletableFuture<Void> saved = CompletableFuture.completedFuture(null);

	private long sweptNanos;

	public JobRecordTable(String ownService, Predicate<String> isDeclared, Scheduler scheduler, Warnings warnings,
			Storage storage) {
		this.ownService = ownService;
		this.isDeclared = isDeclared;
		this.scheduler = scheduler;
		this.warnings = warnings;
		this.storage = storage;
		this.sweptNanos = scheduler.nanoTime();
	}

	public @Nullable JobRecord find(String service, String id) {
		JobRecord record = this.services.getOrDefault(service, Map.of()).get(id);
		return (record != null && isCurrent(record)) ? record : null;
	}

	public List<JobRecord> all(String service) {
		return this.services.getOrDefault(service, Map.of()).values().stream().filter(this::isCurrent).toList();
	}

	public Set<String> services() {
		return this.services.keySet();
	}

	private boolean isCurrent(JobRecord record) {
		Instant now = this.scheduler.now();
		// A schedule may end long after its last run, and all instances must learn of it.
		boolean isFinal = record.next() == null && this.isDeclared.test(record.id());
		return !record.end().isAfter(now.plus(MAX_AHEAD)) && (isFinal
				|| !Objects.requireNonNullElse(record.next(), record.started()).isBefore(now.minus(RETENTION)));
	}

	/** Keeps a record unless a greater one is known. */
	public void merge(String service, JobRecord record) {
		JobRecord known = find(service, record.id());
		if (known != null && JobRecord.ORDER.compare(record, known) <= 0) {
			return;
		}
		Duration ahead = Duration.between(this.scheduler.now(), record.end());
		if (ahead.compareTo(AHEAD_TOLERATED) > 0) {
			this.warnings.raise(Warning.CLOCKS_DIFFER,
					"The clock of " + record.runner() + " was at least " + ahead.toMinutes() + " min ahead of this"
							+ " node's, so scheduled jobs may run at the wrong time or twice. Synchronize the clocks.");
		}
		if (isCurrent(record)) {
			if (known == null) {
				makeRoom(service);
			}
			this.services.computeIfAbsent(service, (absent) -> new ConcurrentSkipListMap<>()).put(record.id(), record);
			this.saved = this.storage.saveJobs(this::export);
		}
	}

	/**
	 * At the limit, forgets the job that has not run for the longest time, other than one
	 * that this node declares. If the new record were refused instead, forged ones that
	 * are due in a thousand years would keep new jobs from ever running.
	 */
	private void makeRoom(String service) {
		boolean isOwn = service.equals(this.ownService);
		long nowNanos = this.scheduler.nanoTime();
		if (nowNanos - this.sweptNanos >= SWEEP_NANOS || isFull(sharingWith(isOwn))) {
			this.sweptNanos = nowNanos;
			this.services.values().forEach((records) -> records.values().removeIf((record) -> !isCurrent(record)));
			this.services.values().removeIf(Map::isEmpty);
		}
		List<Map<String, JobRecord>> sharing = sharingWith(isOwn);
		if (!isFull(sharing)) {
			return;
		}
		sharing.stream()
			.flatMap((records) -> records.values().stream())
			.filter((record) -> !isOwn || !this.isDeclared.test(record.job()))
			.min(Comparator.comparing(JobRecord::time))
			.ifPresent((oldest) -> sharing.forEach((records) -> records.remove(oldest.id(), oldest)));
		if (isOwn) {
			this.warnings.raise(Warning.TOO_MANY_JOBS, "This service has had " + MAX_RECORDS
					+ " different scheduled jobs within " + RETENTION.toDays()
					+ " days, which is the limit, so the oldest are forgotten. Give jobs names that do not change.");
		}
	}

	private List<Map<String, JobRecord>> sharingWith(boolean isOwn) {
		return this.services.entrySet()
			.stream()
			.filter((entry) -> entry.getKey().equals(this.ownService) == isOwn)
			.map(Map.Entry::getValue)
			.toList();
	}

	private static boolean isFull(List<Map<String, JobRecord>> sharing) {
		return sharing.stream().mapToInt(Map::size).sum() >= MAX_RECORDS;
	}

	/** Completes when the state directory, if there is one, has all current records. */
	public CompletableFuture<Void> saved() {
		return this.saved;
	}

	public List<byte[]> export() {
		List<byte[]> entries = new ArrayList<>();
		services().forEach((service) -> all(service).forEach((record) -> entries.add(DataStreams.toBytes((out) -> {
			out.writeUTF(service);
			record.write(out);
			if (!record.details().equals(JobRecord.Details.NONE)) {
				record.details().write(out);
			}
		}))));
		return entries;
	}

	/**
	 * Adds the valid entries that an earlier start of this node has saved.
	 * @param filter decides by the service and the record
	 */
	public void restore(List<byte[]> entries, BiPredicate<String, JobRecord> filter) {
		entries.forEach((entry) -> parse(entry).filter((parsed) -> filter.test(parsed.getKey(), parsed.getValue()))
			.ifPresent((parsed) -> merge(parsed.getKey(), parsed.getValue())));
	}

	/** Returns whether {@link #restore} can take an entry that was read from a file. */
	public static boolean isRestorable(byte[] entry) {
		return parse(entry).isPresent();
	}

	/** Returns the service and the record of a saved entry, unless it is malformed. */
	private static Optional<Map.Entry<String, JobRecord>> parse(byte[] entry) {
		DataInputStream in = DataStreams.reader(entry);
		try {
			String service = DataStreams.readService(in);
			JobRecord record = JobRecord.read(in);
			return Optional
				.of(Map.entry(service, (in.available() > 0) ? record.with(JobRecord.Details.read(in)) : record));
		}
		catch (IOException ex) {
			return Optional.empty();
		}
	}

	/** Keeps the records beyond the end of this process. */
	public interface Storage {

		/**
		 * Writes the records to the state directory, if there is one.
		 * @return completes when they have been written, or the attempt has failed
		 */
		CompletableFuture<Void> saveJobs(Supplier<List<byte[]>> entries);

	}

}
