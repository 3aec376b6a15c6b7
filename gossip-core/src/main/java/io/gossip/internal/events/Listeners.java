package io.gossip.internal.events;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

import io.gossip.Subscription;

/**
 * A list of listeners, each of which is protected from the exceptions of the others.
 *
 * @param <E> the type of the events
 */
public final class Listeners<E> {

	private final Callbacks callbacks;

	private final List<Entry> entries = new CopyOnWriteArrayList<>();

	public Listeners(Callbacks callbacks) {
		this.callbacks = callbacks;
	}

	public Subscription subscribe(Consumer<? super E> listener) {
		Entry entry = new Entry(Objects.requireNonNull(listener, "listener"));
		this.entries.add(entry);
		return entry;
	}

	public boolean isEmpty() {
		return this.entries.isEmpty();
	}

	/** Calls all listeners on the current thread, in the order of subscription. */
	public void deliver(E event) {
		for (Entry entry : this.entries) {
			if (!entry.isClosed) {
				this.callbacks.invoke(entry.listener, event);
			}
		}
	}

	private final class Entry implements Subscription {

		private final Consumer<? super E> listener;

		private volatile boolean isClosed;

		private Entry(Consumer<? super E> listener) {
			this.listener = listener;
		}

		@Override
		public void close() {
			this.isClosed = true;
			Listeners.this.entries.remove(this);
		}

	}

}
