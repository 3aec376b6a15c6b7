package io.gossip.internal.feature.values;

import java.util.ArrayDeque;
import java.util.Iterator;
import java.util.Objects;

import io.gossip.ClusterValueChanged;
import io.gossip.internal.events.Callbacks;
import io.gossip.internal.events.ListenerQueue;
import org.jspecify.annotations.Nullable;

/**
 * A queue of changed cluster values. When it is long, changes of the same key are merged,
 * so that slow listeners may skip intermediate values but never the last one.
 */
final class ValueQueue extends ListenerQueue<ClusterValueChanged> {

	/** The number of waiting changes from which on they are merged. */
	static final int MAX_QUEUED = 1000;

	private final ArrayDeque<ClusterValueChanged> waiting = new ArrayDeque<>();

	ValueQueue(Callbacks callbacks) {
		super(callbacks, "cluster values");
	}

	@Override
	protected boolean add(ClusterValueChanged change) {
		String oldValue = change.oldValue();
		if (this.waiting.size() >= MAX_QUEUED) {
			boolean isMerged = false;
			for (Iterator<ClusterValueChanged> all = this.waiting.iterator(); all.hasNext();) {
				ClusterValueChanged earlier = all.next();
				if (earlier.key().equals(change.key())) {
					all.remove();
					oldValue = isMerged ? oldValue : earlier.oldValue();
					isMerged = true;
				}
			}
		}
		return Objects.equals(oldValue, change.newValue()) || this.waiting.add(new ClusterValueChanged(change.key(),
				oldValue, change.newValue(), change.writer(), change.user(), change.time()));
	}

	@Override
	protected @Nullable ClusterValueChanged poll() {
		return this.waiting.poll();
	}

	@Override
	protected int size() {
		return this.waiting.size();
	}

}
