package io.gossip.internal.events;

import java.util.ArrayDeque;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;

import io.gossip.MembershipEvent;
import io.gossip.MembershipListener;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The queue of membership events that wait for listeners. If the queue is full,
 * {@link EventCoalescer} merges the events of each member. So slow listeners may miss
 * intermediate states of a member, but never its latest state.
 */
public final class EventDispatcher extends ListenerQueue<MembershipListener, MembershipEvent> {

	private static final Logger LOGGER = LoggerFactory.getLogger(EventDispatcher.class);

	private final int queueMax;

	private final MembershipLog log;

	/**
	 * The length of the queue at which events are merged next. If many events remain
	 * after a merge, it grows. Otherwise, each new event would merge the whole queue
	 * again.
	 */
	private int coalesceAt;

	private final AtomicLong coalesced = new AtomicLong();

	public EventDispatcher(int queueMax, ThreadFactory threadFactory, MembershipLog log) {
		super(threadFactory);
		this.queueMax = queueMax;
		this.coalesceAt = queueMax;
		this.log = log;
		subscribe(this::log);
	}

	private void log(MembershipEvent event) {
		this.log.add(event);
		if (queued() == 0) {
			this.log.flush();
		}
	}

	@Override
	public void close() {
		super.close();
		// The events for which the log waited are discarded.
		this.log.flush();
	}

	@Override
	boolean add(ArrayDeque<MembershipEvent> waiting, MembershipEvent event) {
		if (waiting.size() >= this.coalesceAt) {
			this.coalesced.addAndGet(EventCoalescer.coalesce(waiting));
			this.coalesceAt = Math.max(this.queueMax, 2 * waiting.size());
			if (isFirst("coalesced")) {
				LOGGER
					.warn("{} membership events wait for listeners that are too slow. Events about the same member are"
							+ " merged from now on. Make the listeners faster, or raise"
							+ " gossip.limits.max-queued-events.", this.queueMax);
			}
		}
		return waiting.add(event);
	}

	@Override
	void removed(MembershipEvent event) {
		// Nothing to do: this queue limits the number of events, not their size.
	}

	@Override
	void cleared() {
		this.coalesceAt = this.queueMax;
	}

	@Override
	void deliver(MembershipListener listener, MembershipEvent event) {
		listener.onEvent(event);
	}

	/**
	 * Returns how many events were merged into others because listeners were too slow.
	 */
	public long coalesced() {
		return this.coalesced.get();
	}

}
