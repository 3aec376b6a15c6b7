package io.gossip.internal.ownership;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

import io.gossip.ClusterView;
import io.gossip.GossipCluster;
import io.gossip.GossipCluster.Subscription;
import io.gossip.GossipException;
import io.gossip.ListenerErrors;
import io.gossip.Member;
import io.gossip.OwnerChanged;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the application when a key moves to another owner. The owner is one of the
 * members with the same service as this node, see {@link GossipCluster#owns(String)}.
 * Before the first key is watched, this class needs no thread.
 *
 * <p>
 * <b>In a network partition, a member on each side may own a key.</b> Where two owners
 * would do harm, use a lock as well.
 */
public final class Owners implements AutoCloseable {

	/** The maximum number of watched keys. */
	public static final int KEYS_MAX = 1000;

	private static final Logger LOGGER = LoggerFactory.getLogger(Owners.class);

	private static final long INTERVAL_MILLIS = 200;

	private final Supplier<ClusterView> views;

	private final Supplier<Member> self;

	private final Predicate<String> owns;

	private final List<Consumer<OwnerChanged>> listeners = new CopyOnWriteArrayList<>();

	private final Map<String, Watched> watched = new TreeMap<>();

	/** The view for which the owners were computed. */
	private @Nullable ClusterView seen;

	private @Nullable ScheduledThreadPoolExecutor thread;

	private final boolean hasThread;

	private boolean isClosed;

	/** What is known of a watched key. */
	private static final class Watched {

		/**
		 * The owner according to the current view. If it is this node, it may still have
		 * to wait until the previous owner has stopped.
		 */
		private @Nullable Member next;

		/** The owner that the listeners know. */
		private @Nullable Member announced;

	}

	/**
	 * Creates an object that watches no key yet.
	 * @param cluster the node
	 */
	public Owners(GossipCluster cluster) {
		this(cluster::view, cluster::localMember, cluster::owns, true);
	}

	/**
	 * Creates an object that watches no key yet.
	 * @param hasThread whether a thread calls {@link #look()}
	 */
	Owners(Supplier<ClusterView> views, Supplier<Member> self, Predicate<String> owns, boolean hasThread) {
		this.views = views;
		this.self = self;
		this.owns = owns;
		this.hasThread = hasThread;
	}

	/**
	 * Adds a listener. It is called on one thread that all listeners share.
	 * @param listener receives the changes of all watched keys
	 * @return a subscription, with which the listener can be removed
	 */
	public Subscription subscribe(Consumer<OwnerChanged> listener) {
		this.listeners.add(listener);
		return () -> this.listeners.remove(listener);
	}

	/**
	 * Watches a key from now on. The first event tells who owns it. If the key is watched
	 * already, nothing changes.
	 * @param key the key
	 * @throws GossipException if {@link #KEYS_MAX} keys are watched
	 */
	public synchronized void watch(String key) {
		if (!this.watched.containsKey(key) && this.watched.size() >= KEYS_MAX) {
			throw new GossipException("The key '" + key + "' cannot be watched, because " + KEYS_MAX
					+ " keys are: unwatch some, or ask GossipCluster.owns(key) when you need to know");
		}
		this.watched.computeIfAbsent(key, (absent) -> new Watched());
		this.seen = null;
		if (this.hasThread && this.thread == null && !this.isClosed) {
			this.thread = new ScheduledThreadPoolExecutor(1, (task) -> {
				Thread created = new Thread(task, "gossip-owners");
				created.setDaemon(true);
				return created;
			});
			Future<?> unused = this.thread.scheduleWithFixedDelay(this::look, 0, INTERVAL_MILLIS,
					TimeUnit.MILLISECONDS);
		}
	}

	/**
	 * Ends watching a key.
	 * @param key the key
	 */
	public synchronized void unwatch(String key) {
		this.watched.remove(key);
	}

	/**
	 * Finds the owners of the watched keys, and tells the listeners which of them have
	 * changed.
	 */
	void look() {
		try {
			changes().forEach(this::tell);
		}
		catch (RuntimeException ex) {
			LOGGER.error("Cannot find the owners of the watched keys; the next attempt follows", ex);
		}
	}

	@SuppressWarnings("ReferenceEquality") // an unchanged view is the same object
	private synchronized List<OwnerChanged> changes() {
		List<OwnerChanged> changes = new ArrayList<>();
		ClusterView view = this.views.get();
		if (view.size() == 0) {
			// The node was not started yet.
			return changes;
		}
		Member local = this.self.get();
		boolean isNew = view != this.seen;
		this.seen = view;
		this.watched.forEach((key, known) -> {
			if (isNew) {
				known.next = view.ownerOf(key, SettledOwners.peersOf(local)).orElse(null);
			}
			boolean isLocal = isSame(known.next, local) && this.owns.test(key);
			Member owner = (isLocal || !isSame(known.next, local)) ? known.next : null;
			if (!isSame(known.announced, owner)) {
				changes.add(new OwnerChanged(key, known.announced, owner, isLocal));
				known.announced = owner;
			}
		});
		return changes;
	}

	private static boolean isSame(@Nullable Member one, @Nullable Member other) {
		return (one != null && other != null) ? one.id().equals(other.id()) : one == null && other == null;
	}

	private void tell(OwnerChanged change) {
		for (Consumer<OwnerChanged> listener : this.listeners) {
			try {
				listener.accept(change);
			}
			catch (ListenerErrors ex) {
				ex.errors().forEach((error) -> LOGGER.error("A listener failed at {}", change, error));
			}
			catch (RuntimeException ex) {
				LOGGER.error("A listener failed at {}", change, ex);
			}
		}
	}

	/** Ends the thread. A listener that is running may finish. */
	@Override
	public synchronized void close() {
		this.isClosed = true;
		if (this.thread != null) {
			this.thread.shutdown();
		}
	}

}
