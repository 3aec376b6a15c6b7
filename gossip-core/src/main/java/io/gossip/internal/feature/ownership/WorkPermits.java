package io.gossip.internal.feature.ownership;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.gossip.Member;
import io.gossip.internal.feature.jobs.JobHost;
import io.gossip.internal.feature.jobs.JobRecord;
import io.gossip.internal.support.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * The jobs and listeners that work on keys in this process, and the assignment that
 * permits them. One lock covers both, so that a new assignment either prevents a piece of
 * work or reports it as busy. Any thread may call the methods.
 */
public final class WorkPermits {

	/** Longer than the triggers of one schedule are apart on different instances. */
	static final long RECENT_NANOS = TimeUnit.MINUTES.toNanos(1);

	private static final int MAX_RECENT = 1000;

	private final Scheduler scheduler;

	private final Set<Item> items = new LinkedHashSet<>();

	/** When the application last ran each key, the oldest first. */
	private final SequencedMap<Key, Long> ranNanos = new LinkedHashMap<>();

	private volatile @Nullable Grant grant;

	private volatile @Nullable Coordinator coordinator;

	WorkPermits(Scheduler scheduler) {
		this.scheduler = scheduler;
	}

	void attach(Coordinator current) {
		this.coordinator = current;
	}

	/** Returns the coordinator of the latest running node, or null before the first. */
	@Nullable Coordinator coordinator() {
		return this.coordinator;
	}

	/** Tells the coordinator that the application has declared or finished something. */
	void changed() {
		Coordinator current = this.coordinator;
		if (current != null) {
			current.updateSoon();
		}
	}

	@Nullable JobRecord recordOf(String id) {
		Coordinator current = this.coordinator;
		return (current != null) ? current.recordOf(id) : null;
	}

	/** Returns the assignment, or null if this node is not a member. */
	@Nullable Assignment assignment() {
		Grant current = this.grant;
		return (current != null) ? current.assignment : null;
	}

	/**
	 * Replaces the assignment.
	 * @param expiryNanos when it is too old to act on, so that a thread which wakes up
	 * from a stall before the node thread owns nothing
	 * @return whether the previous assignment had expired
	 */
	synchronized boolean assign(@Nullable Assignment next, long expiryNanos) {
		Grant previous = this.grant;
		this.grant = (next != null) ? new Grant(next, expiryNanos) : null;
		return previous != null && isExpired(previous);
	}

	private boolean isExpired(Grant current) {
		return this.scheduler.nanoTime() - current.expiryNanos > 0;
	}

	boolean owns(Key key) {
		Grant current = this.grant;
		return current != null && !isExpired(current) && current.assignment.isGranted(key);
	}

	/** Returns the owner of a key, which is this node exactly if it {@link #owns} it. */
	@Nullable Member ownerOf(Key key) {
		Grant current = this.grant;
		if (current == null) {
			return null;
		}
		Member owner = current.assignment.ownerOf(key);
		return (current.assignment.self().equals(owner) && isExpired(current)) ? null : owner;
	}

	/** Registers work on a key, and returns null if this node does not own the key. */
	@Nullable Item tryBegin(Key key) {
		return register(key, /* isListener= */ false);
	}

	/** Like {@link #tryBegin}, for a listener of the key's ownership. */
	@Nullable Item tryBeginListener(Key key) {
		return register(key, /* isListener= */ true);
	}

	private synchronized @Nullable Item register(Key key, boolean isListener) {
		Assignment current = assignment();
		if (current == null || !owns(key)) {
			return null;
		}
		Item item = new Item(key, isListener, current);
		this.items.add(item);
		return item;
	}

	synchronized List<Item> items() {
		return List.copyOf(this.items);
	}

	synchronized boolean isRunning(Key key) {
		return this.items.stream().anyMatch((item) -> item.key.equals(key));
	}

	/** Returns the jobs whose runs have been permitted, but have not begun yet. */
	synchronized Set<String> starting() {
		return this.items.stream()
			.filter((item) -> item.key.isJob() && !item.hasBegun)
			.map((item) -> item.key.name())
			.collect(Collectors.toSet());
	}

	/** Returns the keys on which work goes on although they are not assigned here. */
	synchronized Set<Key> busy() {
		return lost(this.items.stream().map((item) -> item.key));
	}

	/** Records that the application has just acted as the owner of a key. */
	synchronized void remember(Key key) {
		this.ranNanos.putLast(key, this.scheduler.nanoTime());
		if (this.ranNanos.size() > MAX_RECENT) {
			this.ranNanos.pollFirstEntry();
		}
	}

	/** Returns the keys that were run recently, and are not assigned here any more. */
	synchronized Set<Key> recent() {
		long nowNanos = this.scheduler.nanoTime();
		this.ranNanos.values().removeIf((nanos) -> nowNanos - nanos > RECENT_NANOS);
		return lost(this.ranNanos.keySet().stream());
	}

	private Set<Key> lost(Stream<Key> keys) {
		return keys.filter((key) -> !isAssigned(key)).collect(Collectors.toCollection(TreeSet::new));
	}

	boolean isAssigned(Key key) {
		Assignment current = assignment();
		return current != null && current.isAssigned(key);
	}

	/** Interrupts all jobs, because a shutdown cannot wait for them any longer. */
	synchronized void interrupt() {
		for (Item item : this.items) {
			item.isInterrupted = true;
			item.interruptSoon();
		}
	}

	/**
	 * Agrees on the assignment with the other instances, for as long as the node runs.
	 */
	interface Coordinator {

		boolean isMember();

		/** Derives the assignment again, in a task of the node thread. */
		void updateSoon();

		/**
		 * Completes when this node knows which keys it owns, or must wait for long
		 * anyway. Only the node thread may call this method.
		 */
		CompletableFuture<Void> whenDecided(Duration timeout);

		/**
		 * Completes when a condition holds, or at the timeout. Only for the node thread.
		 */
		CompletableFuture<Void> when(BooleanSupplier condition, Duration timeout);

		@Nullable JobRecord recordOf(String id);

	}

	private record Grant(Assignment assignment, long expiryNanos) {

	}

	/** A running job, or a listener that has been told that it owns a key. */
	final class Item implements JobHost.Permit {

		final Key key;

		final boolean isListener;

		/** The assignment under which the work began. */
		final Assignment begunUnder;

		/** Keeps an interrupt from outlasting the run. The node thread never takes it. */
		private final Object interrupting = new Object();

		private volatile @Nullable Thread thread;

		private volatile boolean hasBegun;

		private volatile boolean hasTimedOut;

		private volatile boolean isInterrupted;

		private Item(Key key, boolean isListener, Assignment begunUnder) {
			this.key = key;
			this.isListener = isListener;
			this.begunUnder = begunUnder;
		}

		@Override
		public <T> T run(Supplier<T> code) {
			setThread(Thread.currentThread());
			try {
				return code.get();
			}
			finally {
				setThread(null);
			}
		}

		private void setThread(@Nullable Thread current) {
			synchronized (this.interrupting) {
				this.thread = current;
				this.hasBegun = true;
				if (this.hasTimedOut) {
					// The interrupt was meant for this run alone.
					Thread.interrupted();
				}
			}
		}

		@Override
		public StackTraceElement[] timeOut() {
			Thread current = this.thread;
			StackTraceElement[] stack = (current != null) ? current.getStackTrace() : new StackTraceElement[0];
			this.hasTimedOut = true;
			interruptSoon();
			return stack;
		}

		/** An interrupt blocks while it closes a channel, which may wait for the disk. */
		private void interruptSoon() {
			WorkPermits.this.scheduler.executeInBackground(() -> {
				synchronized (this.interrupting) {
					Thread current = this.thread;
					if (current != null) {
						WorkPermits.this.scheduler.interrupt(current);
					}
				}
			});
		}

		@Override
		public boolean isInterrupted() {
			return this.isInterrupted;
		}

		/**
		 * Returns whether this node has owned the key without a break since the start.
		 */
		boolean isPermitted() {
			synchronized (WorkPermits.this) {
				Assignment current = assignment();
				return current != null && current.term() == this.begunUnder.term()
						&& current.self().startId() == this.begunUnder.self().startId() && owns(this.key);
			}
		}

		@Override
		public void end() {
			synchronized (WorkPermits.this) {
				WorkPermits.this.items.remove(this);
				if (!this.isListener && !this.key.isJob()) {
					remember(this.key);
				}
				if (isAssigned(this.key)) {
					return;
				}
			}
			changed();
		}

	}

}
