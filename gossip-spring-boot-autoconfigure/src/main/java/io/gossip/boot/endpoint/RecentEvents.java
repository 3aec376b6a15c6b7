package io.gossip.boot.endpoint;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;

import io.gossip.GossipCluster;
import io.gossip.MemberEvent;
import io.gossip.NodeEvent;
import io.gossip.boot.lifecycle.NodeParticipant;
import io.gossip.node.GossipNode;

/**
 * Keeps recent events with their times, so that an operator can find out later why a
 * member was declared failed. It has a subscription of its own, so that the times are
 * accurate behind a slow listener and nothing is missed while the context starts or
 * closes.
 */
final class RecentEvents implements NodeParticipant {

	private final int maxSize;

	private final Deque<EventDescriptor> events = new ArrayDeque<>();

	private long count;

	RecentEvents(int maxSize) {
		this.maxSize = maxSize;
	}

	/** Returns the history of a node's events, which stays empty if the size is 0. */
	static RecentEvents of(GossipNode node, int maxSize) {
		RecentEvents history = new RecentEvents(maxSize);
		if (maxSize <= 0) {
			return history;
		}
		GossipCluster cluster = node.cluster();
		node.services().subscribe((event) -> {
			// The endpoint shows the current phase, and its changes would only add noise.
			if (!(event instanceof NodeEvent.PhaseChanged)) {
				history.add(EventDescriptor.of(event, node.services().now(), cluster.view(), cluster.localMember()));
			}
		});
		return history;
	}

	void add(EventDescriptor descriptor) {
		synchronized (this.events) {
			if (this.events.size() >= this.maxSize) {
				forgetOne();
			}
			this.events.addLast(descriptor);
			this.count++;
		}
	}

	/**
	 * Removes one event, so that another one can be added. Normally, this is the oldest
	 * event that is not a failure, so that a rolling restart, which causes many events,
	 * does not remove last night's failure. However, if more than half of the events are
	 * failures, the oldest event is removed.
	 */
	private void forgetOne() {
		long failures = this.events.stream().filter(RecentEvents::isFailure).count();
		if (2 * failures > this.maxSize) {
			this.events.removeFirst();
			return;
		}
		Iterator<EventDescriptor> oldestFirst = this.events.iterator();
		while (isFailure(oldestFirst.next())) {
			// Keep this failure.
		}
		oldestFirst.remove();
	}

	private static boolean isFailure(EventDescriptor event) {
		return event.kind().equals(MemberEvent.Failed.class.getSimpleName());
	}

	/** Returns how many events there were, including forgotten ones. */
	long count() {
		synchronized (this.events) {
			return this.count;
		}
	}

	/** Returns the events, newest first. */
	List<EventDescriptor> newestFirst() {
		synchronized (this.events) {
			return new ArrayList<>(this.events.reversed());
		}
	}

}
