package io.gossip.demo;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;

import io.gossip.MemberEvent;

import org.springframework.context.event.EventListener;

/** The events that one node's application context has received, the newest ones only. */
class DemoEvents {

	private static final int MAX_SEEN = 256;

	private volatile Consumer<MemberEvent> listener = (event) -> {
	};

	private final Deque<Seen<MemberEvent>> seen = new ArrayDeque<>();

	/**
	 * Records an event.
	 * @param event what has changed
	 */
	@EventListener
	synchronized void onEvent(MemberEvent event) {
		if (this.seen.size() == MAX_SEEN) {
			this.seen.removeFirst();
		}
		this.seen.addLast(new Seen<>(event, System.nanoTime()));
		this.listener.accept(event);
	}

	/** Passes all further events to a listener. */
	void listen(Consumer<MemberEvent> newListener) {
		this.listener = newListener;
	}

	/**
	 * Returns the first event of a type.
	 * @param <E> the type
	 * @param kind the class of the type
	 * @param name the name of the member that the event is about
	 * @param sinceNanos the {@link System#nanoTime()} before which events are ignored
	 * @return the event, or empty if there is none (yet)
	 */
	synchronized <E extends MemberEvent> Optional<Seen<E>> first(Class<E> kind, String name, long sinceNanos) {
		return this.seen.stream()
			.filter((seen) -> seen.atNanos() - sinceNanos >= 0)
			.filter((seen) -> kind.isInstance(seen.event()) && seen.event().member().name().equals(name))
			.map((seen) -> new Seen<>(kind.cast(seen.event()), seen.atNanos()))
			.findFirst();
	}

	/**
	 * An event and when it arrived.
	 *
	 * @param <E> the type of the event
	 * @param event the event
	 * @param atNanos the arrival, by {@link System#nanoTime()}
	 */
	record Seen<E extends MemberEvent>(E event, long atNanos) {
	}

}
