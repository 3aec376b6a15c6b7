package io.gossip.internal.events;

import java.util.ArrayDeque;

import io.gossip.ClusterEvent;
import io.gossip.internal.support.Warning;
import io.gossip.internal.support.Warnings;
import org.jspecify.annotations.Nullable;

/**
 * A queue of cluster events. When it is full, {@link EventCoalescer} merges them, so that
 * slow listeners may skip intermediate states of a member but never its latest one.
 */
public final class EventQueue extends ListenerQueue<ClusterEvent> {

	private final Warnings warnings;

	private final int maxQueued;

	private final ArrayDeque<ClusterEvent> waiting = new ArrayDeque<>();

	/**
	 * The length at which events are merged next. It grows if many remain after a merge,
	 * because each new event would otherwise merge the whole queue again.
	 */
	private int coalesceAt;

	private long coalesced;

	public EventQueue(Callbacks callbacks, int maxQueued) {
		super(callbacks, "cluster events");
		this.warnings = callbacks.warnings();
		this.maxQueued = maxQueued;
	}

	@Override
	protected boolean add(ClusterEvent event) {
		if (this.waiting.isEmpty()) {
			this.coalesceAt = this.maxQueued;
		}
		else if (this.waiting.size() >= this.coalesceAt) {
			int merged = EventCoalescer.coalesce(this.waiting);
			if (merged > 0) {
				this.warnings.raise(Warning.EVENTS_MERGED, this.maxQueued
						+ " cluster events wait for slow listeners, so events about the same member are being merged."
						+ " Make the listeners faster, or raise gossip.advanced.limits.max-queued-events.");
			}
			this.coalesced += merged;
			this.coalesceAt = Math.max(this.maxQueued, 2 * this.waiting.size());
		}
		return this.waiting.add(event);
	}

	@Override
	protected @Nullable ClusterEvent poll() {
		return this.waiting.poll();
	}

	@Override
	protected int size() {
		return this.waiting.size();
	}

	/** Returns how many events were merged into others. */
	public synchronized long coalesced() {
		return this.coalesced;
	}

}
