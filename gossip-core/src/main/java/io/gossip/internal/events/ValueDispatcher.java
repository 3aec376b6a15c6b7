package io.gossip.internal.events;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Objects;
import java.util.concurrent.ThreadFactory;

import io.gossip.ClusterValueChanged;
import io.gossip.ClusterValueListener;

/**
 * The queue of changed cluster values that wait for listeners. If the queue is long,
 * changes of the same value are merged. So slow listeners may miss a value that was soon
 * changed again, but never the last one.
 */
public final class ValueDispatcher extends ListenerQueue<ClusterValueListener, ClusterValueChanged> {

	/** The number of waiting changes from which on changes of one value are merged. */
	static final int QUEUED_MAX = 1000;

	public ValueDispatcher(ThreadFactory threadFactory) {
		super(threadFactory);
	}

	@Override
	boolean add(ArrayDeque<ClusterValueChanged> waiting, ClusterValueChanged change) {
		String oldValue = change.oldValue();
		if (waiting.size() >= QUEUED_MAX) {
			boolean isMerged = false;
			for (Iterator<ClusterValueChanged> all = waiting.iterator(); all.hasNext();) {
				ClusterValueChanged earlier = all.next();
				if (earlier.key().equals(change.key())) {
					all.remove();
					oldValue = isMerged ? oldValue : earlier.oldValue();
					isMerged = true;
				}
			}
		}
		return Objects.equals(oldValue, change.newValue()) || waiting
			.add(new ClusterValueChanged(change.key(), oldValue, change.newValue(), change.writer(), change.age()));
	}

	@Override
	void removed(ClusterValueChanged change) {
		// Nothing to do: unlike MessageDispatcher, this queue does not count bytes.
		// Merging keeps it short enough.
	}

	@Override
	void cleared() {
		// Nothing to do, see removed().
	}

	@Override
	void deliver(ClusterValueListener listener, ClusterValueChanged change) {
		listener.onChange(change);
	}

}
