package io.gossip.simulator.internal.network;

import java.util.PriorityQueue;

/**
 * The queue of future events, ordered by time. Events of the same time keep the order in
 * which they were pushed. The getters return the fields of the event that was popped
 * last.
 */
public final class EventHeap {

	private final PriorityQueue<Event> events = new PriorityQueue<>();

	private long sequences;

	private Event current = new Event(0, 0, EventKind.ACTION, 0, 0, PacketSlab.NONE, 0);

	/** An event. {@link EventKind} explains its fields. */
	private record Event(long timeNanos, long sequence, EventKind kind, int target, int argument, int packet,
			long value) implements Comparable<Event> {

		@Override
		public int compareTo(Event other) {
			int order = Long.compare(this.timeNanos, other.timeNanos);
			return (order != 0) ? order : Long.compare(this.sequence, other.sequence);
		}

	}

	public boolean isEmpty() {
		return this.events.isEmpty();
	}

	public int size() {
		return this.events.size();
	}

	/** Returns the time of the next event. The heap must not be empty. */
	public long nextTimeNanos() {
		return this.events.element().timeNanos;
	}

	public void push(long atNanos, EventKind kind, int target, int argument, int packet, long value) {
		this.events.add(new Event(atNanos, this.sequences++, kind, target, argument, packet, value));
	}

	/** Removes the next event. The getters return its fields until the next removal. */
	public void pop() {
		this.current = this.events.remove();
	}

	/** Returns the time of the event that was popped last. */
	public long timeNanos() {
		return this.current.timeNanos;
	}

	public EventKind kind() {
		return this.current.kind;
	}

	public int target() {
		return this.current.target;
	}

	public int argument() {
		return this.current.argument;
	}

	public int packet() {
		return this.current.packet;
	}

	public long value() {
		return this.current.value;
	}

}
