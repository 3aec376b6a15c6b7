package io.gossip.internal.ownership;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.stream.Stream;

import io.gossip.GossipException;
import io.gossip.Member;
import io.gossip.OwnerChanged;
import io.gossip.Ownership;
import io.gossip.Subscription;
import io.gossip.diagnostics.OwnershipStatus;
import io.gossip.internal.events.Callbacks;
import io.gossip.internal.events.Listeners;
import io.gossip.internal.support.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * The application's side of ownership. The node thread passes in each new
 * {@link Assignment}, and a lane compares the owners of the watched keys with those that
 * the listeners know. Nothing is queued, so a slow listener skips intermediate owners
 * instead of falling behind.
 */
public final class NodeOwnership implements Ownership {

	static final int WATCHES_MAX = 1000;

	/** Jobs may have any number of keys, but the status shows only the first ones. */
	private static final int JOB_KEYS_MAX = 100;

	private final Scheduler scheduler;

	private final Callbacks callbacks;

	private final Callbacks.Lane lane;

	private final Listeners<OwnerChanged> subscribers;

	private final List<Watch> watches = new CopyOnWriteArrayList<>();

	private final Map<String, Subscription> sharedWatches = new TreeMap<>();

	private final Set<Job> runningJobs = ConcurrentHashMap.newKeySet();

	private final Set<String> jobKeys = ConcurrentHashMap.newKeySet();

	private final AtomicBoolean isAnnouncementDue = new AtomicBoolean();

	private volatile @Nullable Assignment assignment;

	private volatile boolean isAsked;

	private @Nullable Subscription settlingTimer;

	public NodeOwnership(Scheduler scheduler, Callbacks callbacks) {
		this.scheduler = scheduler;
		this.callbacks = callbacks;
		this.lane = callbacks.newLane();
		this.subscribers = new Listeners<>(callbacks);
	}

	/** Replaces the assignment, with null if this node is not a member. */
	void assign(@Nullable Assignment next) {
		this.assignment = next;
	}

	/** Returns whether the application uses ownership at all. */
	boolean isUsed() {
		return this.isAsked || !this.watches.isEmpty();
	}

	/**
	 * Returns a future that completes when the listeners have handled the loss of their
	 * keys, and the jobs that are running now have returned.
	 */
	CompletableFuture<Void> whenStopped() {
		List<CompletableFuture<Void>> work = new ArrayList<>();
		this.runningJobs.forEach((job) -> work.add(job.returned));
		if (!this.watches.isEmpty()) {
			work.add(CompletableFuture.runAsync(this::announceLosses, this.lane));
		}
		return CompletableFuture.allOf(work.toArray(CompletableFuture[]::new));
	}

	/** Returns whether work goes on although its key was lost a settling time ago. */
	boolean findOverrun(long nowNanos, long settlingNanos) {
		Assignment current = this.assignment;
		boolean isFound = false;
		for (Job job : this.runningJobs) {
			if (!job.isRunning || (current != null && current.owns(nowNanos, job.key))) {
				job.lostNanos = null;
			}
			else if (job.lostNanos == null) {
				job.lostNanos = nowNanos;
			}
			else {
				isFound |= nowNanos - job.lostNanos > settlingNanos;
			}
		}
		return isFound;
	}

	@Override
	public boolean owns(String key) {
		Objects.requireNonNull(key, "key");
		if (!this.isAsked) {
			this.isAsked = true;
		}
		Assignment current = this.assignment;
		return current != null && current.owns(this.scheduler.nanoTime(), key);
	}

	@Override
	public Optional<Member> ownerOf(String key) {
		Objects.requireNonNull(key, "key");
		return Optional.ofNullable(this.assignment).map((current) -> current.ownerOf(this.scheduler.nanoTime(), key));
	}

	@Override
	public Optional<Member> ownerOf(String key, String service) {
		Objects.requireNonNull(key, "key");
		Objects.requireNonNull(service, "service");
		return Optional.ofNullable(this.assignment)
			.map((current) -> current.ownerOf(this.scheduler.nanoTime(), key, service));
	}

	@Override
	public boolean runIfOwner(String key, Runnable job) {
		Objects.requireNonNull(job, "job");
		if (this.jobKeys.size() < JOB_KEYS_MAX) {
			this.jobKeys.add(Objects.requireNonNull(key, "key"));
		}
		// The job is registered first, so that a release either finds it or prevents it.
		Job running = new Job(key);
		this.runningJobs.add(running);
		try {
			boolean isOwner = owns(key);
			if (isOwner) {
				running.isRunning = true;
				job.run();
			}
			return isOwner;
		}
		finally {
			this.runningJobs.remove(running);
			running.returned.complete(null);
		}
	}

	@Override
	public synchronized Subscription watch(String key, Consumer<? super OwnerChanged> listener) {
		Watch watch = new Watch(Objects.requireNonNull(key, "key"), Objects.requireNonNull(listener, "listener"));
		if (this.watches.size() >= WATCHES_MAX) {
			throw new GossipException.LimitReached("watches", "The key '" + key + "' cannot be watched, because there"
					+ " already are " + WATCHES_MAX + " watches. Close some, or call owns(key) when you need to know");
		}
		this.watches.add(watch);
		announceSoon();
		return watch;
	}

	@Override
	public synchronized Subscription watch(String key) {
		Subscription known = this.sharedWatches.get(key);
		if (known == null) {
			known = watch(key, this.subscribers::deliver);
			this.sharedWatches.put(key, known);
		}
		return known;
	}

	@Override
	public Subscription subscribe(Consumer<? super OwnerChanged> listener) {
		return this.subscribers.subscribe(listener);
	}

	private synchronized void remove(Watch watch) {
		this.watches.remove(watch);
		this.sharedWatches.remove(watch.key, watch);
	}

	public OwnershipStatus status() {
		Assignment current = this.assignment;
		long nowNanos = this.scheduler.nanoTime();
		IneligibleReason ineligibleReason = (current != null) ? current.ineligibleReasonAt(nowNanos)
				: IneligibleReason.NOT_JOINED;
		SortedMap<String, Optional<Member>> owners = new TreeMap<>();
		Stream.concat(this.watches.stream().map((watch) -> watch.key), this.jobKeys.stream())
			.forEach((key) -> owners.put(key, Optional.ofNullable(current).map((each) -> each.ownerOf(nowNanos, key))));
		int eligible = (current != null) ? current.eligibleInstances() : 0;
		return new OwnershipStatus((ineligibleReason != null) ? ineligibleReason.description() : null,
				isUsed() ? (Integer) eligible : null, owners);
	}

	/** Tells the listeners about the owners that have changed. */
	void announceSoon() {
		if (!this.watches.isEmpty() && this.isAnnouncementDue.compareAndSet(false, true)) {
			this.lane.execute(this::announce);
		}
	}

	/**
	 * Announces the lost keys before all others, and again whenever there is news,
	 * because other instances are waiting for that work to stop.
	 */
	private void announce() {
		planNextRound();
		announceLosses();
		for (Watch watch : this.watches) {
			if (watch.announce(false) && this.isAnnouncementDue.get()) {
				// The next round is already queued.
				return;
			}
		}
	}

	private void announceLosses() {
		this.watches.forEach((watch) -> watch.announce(true));
	}

	/** Comes first, because a key may settle while the listeners run. */
	private void planNextRound() {
		this.isAnnouncementDue.set(false);
		if (this.settlingTimer != null) {
			this.settlingTimer.close();
		}
		Assignment current = this.assignment;
		OptionalLong delay = (current != null) ? current.nanosUntilChange(this.scheduler.nanoTime())
				: OptionalLong.empty();
		this.settlingTimer = delay.isPresent() ? this.scheduler.schedule(delay.getAsLong(), this::announceSoon) : null;
	}

	/** A running job, or a listener that is stopping the work on a key. */
	private static final class Job {

		private final CompletableFuture<Void> returned = new CompletableFuture<>();

		private final String key;

		private volatile boolean isRunning;

		/** When the node thread noticed that the key is lost. */
		private @Nullable Long lostNanos;

		private Job(String key) {
			this.key = key;
		}

	}

	private final class Watch implements Subscription {

		private final String key;

		private final Consumer<? super OwnerChanged> listener;

		private @Nullable Member announced;

		private boolean isLocal;

		private volatile boolean isClosed;

		private Watch(String key, Consumer<? super OwnerChanged> listener) {
			this.key = key;
			this.listener = listener;
		}

		/** Calls the listener if the owner has changed, and returns whether it has. */
		private boolean announce(boolean onlyIfLost) {
			if (this.isClosed || (onlyIfLost && !this.isLocal)) {
				return false;
			}
			Assignment current = NodeOwnership.this.assignment;
			Member owner = (current != null) ? current.ownerOf(NodeOwnership.this.scheduler.nanoTime(), this.key)
					: null;
			if (Objects.equals(owner, this.announced)) {
				return false;
			}
			Job stopping = new Job(this.key);
			stopping.isRunning = this.isLocal;
			NodeOwnership.this.runningJobs.add(stopping);
			this.isLocal = current != null && current.self().equals(owner);
			OwnerChanged change = new OwnerChanged(this.key, this.announced, owner, this.isLocal);
			this.announced = owner;
			NodeOwnership.this.callbacks.invoke(this.listener, change);
			NodeOwnership.this.runningJobs.remove(stopping);
			stopping.returned.complete(null);
			return true;
		}

		@Override
		public void close() {
			this.isClosed = true;
			remove(this);
		}

	}

}
