package io.gossip.internal.ownership;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;

import io.gossip.ClusterView;
import io.gossip.GossipException;
import io.gossip.Member;
import io.gossip.OwnerChanged;
import io.gossip.Ownership;
import io.gossip.Subscription;
import io.gossip.internal.events.Callbacks;
import io.gossip.internal.events.Listeners;
import io.gossip.internal.support.Scheduler;
import org.jspecify.annotations.Nullable;

/**
 * The ownership of one node. The node thread reports changes of the view, and a lane
 * compares the owners of the watched keys with those that the listeners know. Nothing is
 * queued, so a slow listener skips intermediate owners instead of falling behind.
 */
public final class NodeOwnership implements Ownership {

	static final int WATCHES_MAX = 1000;

	private final Scheduler scheduler;

	private final Callbacks callbacks;

	private final Callbacks.Lane lane;

	private final Listeners<OwnerChanged> subscribers;

	private final List<Watch> watches = new CopyOnWriteArrayList<>();

	private final Map<String, Subscription> sharedWatches = new TreeMap<>();

	private final AtomicBoolean isAnnouncementDue = new AtomicBoolean();

	private volatile @Nullable Membership membership;

	private @Nullable Subscription settlingTimer;

	public NodeOwnership(Scheduler scheduler, Callbacks callbacks) {
		this.scheduler = scheduler;
		this.callbacks = callbacks;
		this.lane = callbacks.newLane();
		this.subscribers = new Listeners<>(callbacks);
	}

	/**
	 * Records that this node has become a member.
	 * @param mustSettle whether other members may have owned its keys until now
	 */
	public void joined(ClusterView view, Member self, boolean mustSettle) {
		SettledOwners settled = new SettledOwners();
		if (mustSettle) {
			settled.joined(this.scheduler.nanoTime());
		}
		change(new Membership(view, self, settled));
	}

	/** Records a new view. It has no effect unless this node is a member. */
	public void onView(ClusterView view, Member self) {
		Membership before = this.membership;
		if (before != null) {
			before.settled.replaced(this.scheduler.nanoTime(), before.view);
			change(new Membership(view, self, before.settled));
		}
	}

	/** Records that this node is no longer a member. */
	public void left() {
		change(null);
	}

	private void change(@Nullable Membership next) {
		this.membership = next;
		announceSoon();
	}

	@Override
	public boolean owns(String key) {
		Objects.requireNonNull(key, "key");
		Membership current = this.membership;
		return current != null && current.owns(this.scheduler.nanoTime(), key);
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

	private void announceSoon() {
		if (!this.watches.isEmpty() && this.isAnnouncementDue.compareAndSet(false, true)) {
			this.lane.execute(this::announce);
		}
	}

	private void announce() {
		this.isAnnouncementDue.set(false);
		if (this.settlingTimer != null) {
			this.settlingTimer.close();
		}
		// Plan the next round first. A key may settle while the listeners run.
		Membership current = this.membership;
		long settlingNanos = (current != null) ? current.settled.nanosUntilChange(this.scheduler.nanoTime()) : -1;
		this.settlingTimer = (settlingNanos >= 0) ? this.scheduler.schedule(settlingNanos, this::announceSoon) : null;
		this.watches.forEach(Watch::announce);
	}

	/** This node as a member of a view. */
	private record Membership(ClusterView view, Member self, SettledOwners settled) {

		boolean owns(long nowNanos, String key) {
			return this.settled.owns(nowNanos, this.view, this.self, key);
		}

		/** Returns the owner, or null while this node waits to take over. */
		@Nullable Member ownerOf(long nowNanos, String key) {
			Member owner = this.view.ownerOf(key, SettledOwners.peersOf(this.self)).orElse(null);
			return (this.self.equals(owner) && !owns(nowNanos, key)) ? null : owner;
		}

	}

	private final class Watch implements Subscription {

		private final String key;

		private final Consumer<? super OwnerChanged> listener;

		private @Nullable Member announced;

		private volatile boolean isClosed;

		private Watch(String key, Consumer<? super OwnerChanged> listener) {
			this.key = key;
			this.listener = listener;
		}

		private void announce() {
			Membership current = NodeOwnership.this.membership;
			Member owner = (current != null) ? current.ownerOf(NodeOwnership.this.scheduler.nanoTime(), this.key)
					: null;
			if (!this.isClosed && !Objects.equals(owner, this.announced)) {
				OwnerChanged change = new OwnerChanged(this.key, this.announced, owner,
						current != null && current.self.equals(owner));
				this.announced = owner;
				NodeOwnership.this.callbacks.invoke(this.listener, change);
			}
		}

		@Override
		public void close() {
			this.isClosed = true;
			remove(this);
		}

	}

}
