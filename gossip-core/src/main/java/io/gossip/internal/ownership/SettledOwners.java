package io.gossip.internal.ownership;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.ServiceMetadata;

/**
 * Decides whether this node may act as the owner of a key. It must have been the owner in
 * all views of the last five seconds. So a previous owner that still runs has heard of
 * the change and stopped.
 *
 * <p>
 * This class remembers one replaced view per second, and treats it as if it had lasted
 * for that second. So a new owner may wait up to a second longer. This class can miss a
 * member that joined and left within a second. Such a member did not become an owner,
 * because it had to wait as well.
 */
public final class SettledOwners {

	/** How long a new owner waits. */
	public static final Duration SETTLING = Duration.ofSeconds(5);

	private static final long SETTLING_NANOS = SETTLING.toNanos();

	/** The minimum time between two views that this object remembers. */
	private static final long APART_NANOS = Duration.ofSeconds(1).toNanos();

	/** The replaced views of the last five seconds, the latest last. */
	private final Deque<Replaced> replaced = new ArrayDeque<>();

	/**
	 * A view that this node had before. It stands for the views of the next second, too.
	 *
	 * @param view the view
	 * @param replacedNanos when another view replaced it
	 * @param untilNanos when the last view for which it stands was replaced
	 */
	private record Replaced(ClusterView view, long replacedNanos, long untilNanos) {
	}

	/**
	 * Returns which members can own the keys of a member: those of the same service.
	 * @param self the member
	 */
	static Predicate<Member> peersOf(Member self) {
		String service = self.metadata().get(ServiceMetadata.SERVICE);
		return (member) -> Objects.equals(service, member.metadata().get(ServiceMetadata.SERVICE));
	}

	/**
	 * Records that this node has joined other members. Until now, these members owned all
	 * keys. So this method pretends that this node had an empty view, in which it owned
	 * none. The node must then wait before it owns any key.
	 */
	public synchronized void joined(long nowNanos) {
		this.replaced.add(new Replaced(ClusterView.of(), nowNanos, nowNanos));
	}

	/**
	 * Records that another view replaces the one that this node had.
	 * @param before the view until now
	 */
	public synchronized void replaced(long nowNanos, ClusterView before) {
		forget(nowNanos);
		Replaced last = this.replaced.peekLast();
		if (last == null || nowNanos - last.replacedNanos >= APART_NANOS) {
			this.replaced.add(new Replaced(before, nowNanos, nowNanos));
		}
		else {
			this.replaced.removeLast();
			this.replaced.add(new Replaced(last.view, last.replacedNanos, nowNanos));
		}
	}

	private void forget(long nowNanos) {
		while (!this.replaced.isEmpty() && nowNanos - this.replaced.getFirst().untilNanos >= SETTLING_NANOS) {
			this.replaced.removeFirst();
		}
	}

	/**
	 * Returns whether this node owns a key and has waited long enough.
	 * @param view the view of this node now
	 * @param self this node
	 */
	public boolean owns(long nowNanos, ClusterView view, Member self, String key) {
		Predicate<Member> peers = peersOf(self);
		return isOwner(view, self, key, peers) && wasOwner(nowNanos, self, key, peers);
	}

	/** Returns when {@link #owns} may change without a new view, or -1 for never. */
	synchronized long nanosUntilChange(long nowNanos) {
		forget(nowNanos);
		return this.replaced.isEmpty() ? -1 : this.replaced.getFirst().untilNanos + SETTLING_NANOS - nowNanos;
	}

	private synchronized boolean wasOwner(long nowNanos, Member self, String key, Predicate<Member> peers) {
		forget(nowNanos);
		return this.replaced.stream().allMatch((before) -> isOwner(before.view, self, key, peers));
	}

	private static boolean isOwner(ClusterView view, Member self, String key, Predicate<Member> peers) {
		Optional<Member> owner = view.ownerOf(key, peers);
		return owner.isPresent() && owner.get().id().equals(self.id());
	}

	/** Returns how many earlier views this object remembers. */
	synchronized int size() {
		return this.replaced.size();
	}

}
