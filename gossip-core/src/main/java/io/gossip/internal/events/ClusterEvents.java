package io.gossip.internal.events;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import io.gossip.ClusterEvent;
import io.gossip.Subscription;

/**
 * Distributes the events of a node. The application's listeners share one queue, and each
 * listener of the library has its own, so that the application cannot delay it.
 */
public final class ClusterEvents implements NodeListener {

	private final Callbacks callbacks;

	private final int maxQueued;

	private final EventQueue logged;

	private final EventQueue application;

	private final List<EventQueue> queues = new CopyOnWriteArrayList<>();

	public ClusterEvents(Callbacks callbacks, int maxQueued, MembershipLog log) {
		this.callbacks = callbacks;
		this.maxQueued = maxQueued;
		this.logged = new EventQueue(callbacks, maxQueued);
		this.logged.subscribe((event) -> {
			log.add(event);
			if (this.logged.queued() == 0) {
				log.flush();
			}
		});
		this.application = newQueue();
	}

	private EventQueue newQueue() {
		EventQueue queue = new EventQueue(this.callbacks, this.maxQueued);
		this.queues.add(queue);
		return queue;
	}

	/** Returns the queue of the application's listeners. */
	public EventQueue application() {
		return this.application;
	}

	/** Adds a listener with a queue of its own. */
	public Subscription subscribeSeparately(Consumer<? super ClusterEvent> listener) {
		EventQueue queue = newQueue();
		Subscription subscription = queue.subscribe(listener);
		return () -> {
			subscription.close();
			this.queues.remove(queue);
		};
	}

	@Override
	public void onEvent(ClusterEvent event) {
		if (MembershipLog.isEnabledFor(event)) {
			this.logged.publish(event);
		}
		this.queues.forEach((queue) -> queue.publish(event));
	}

}
