package io.gossip.simulator.cli.picture;

import java.util.ArrayList;
import java.util.List;

/** What the picture shows of one node over time, as a row of coloured spans. */
public final class Row {

	private final int zone;

	private final List<Span> spans = new ArrayList<>();

	/**
	 * Creates an empty row.
	 * @param zone the number of the node's zone, from 0 on
	 */
	public Row(int zone) {
		this.zone = zone;
	}

	/**
	 * Sets the state of the node from the given time on. Does nothing if the node already
	 * has this state.
	 */
	public void add(long fromNanos, State state) {
		if (this.spans.isEmpty() || this.spans.getLast().state() != state) {
			this.spans.add(new Span(fromNanos, state));
		}
	}

	int zone() {
		return this.zone;
	}

	List<Span> spans() {
		return this.spans;
	}

	/**
	 * A time in which the state of the node did not change.
	 *
	 * @param fromNanos when the span begins. It ends where the next one begins.
	 * @param state the state of the node
	 */
	record Span(long fromNanos, State state) {
	}

}
