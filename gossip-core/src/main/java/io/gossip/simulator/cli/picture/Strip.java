package io.gossip.simulator.cli.picture;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import io.gossip.simulator.cli.report.Change;
import io.gossip.simulator.cli.report.Curve;
import io.gossip.simulator.cli.report.Incident;

/**
 * A diagram of what the nodes saw over time, with one row for each node.
 *
 * @param title what the rows show
 * @param rows the rows by zone. If there are too many, only some are drawn.
 * @param legend the states that occur, and the words that explain each
 * @param endNanos the time at the right edge. It is 0 at the left edge.
 */
public record Strip(String title, List<Row> rows, Map<State, String> legend, long endNanos) {

	/** The maximum number of rows, so that each has at least one pixel. */
	public static final int MAX_ROWS = 340;

	/**
	 * Creates the diagram for one of several changes: the one that took the median time
	 * to reach all nodes. The diagram shows when each node learned of this change.
	 * @param curve the changes
	 * @param zones the number of zones, to which the nodes are assigned in turn
	 */
	public static Strip of(Curve curve, int zones) {
		Incident incident = curve.median();
		Change change = curve.change();
		State after = switch (change) {
			case CRASH -> State.FAILED;
			case SHUTDOWN -> State.LEFT;
			default -> State.CHANGED;
		};
		Map<State, String> legend = new EnumMap<>(State.class);
		legend.put(State.BEFORE, change.before());
		legend.put(after, change.after());
		List<Row> rows = new ArrayList<>();
		for (int node : order(incident, zones)) {
			Row row = new Row(node % zones);
			row.add(0, State.BEFORE);
			if (incident.suspectedNanos(node) >= 0) {
				row.add(incident.suspectedNanos(node), State.SUSPECTED);
				legend.put(State.SUSPECTED, "suspected");
			}
			row.add(incident.knownNanos(node), after);
			rows.add(row);
		}
		String title = (curve.incidents().size() == 1) ? "What each node held"
				: "The median " + change.key() + ": what each node held";
		return new Strip(title, rows, legend, incident.spread().max() * 8 / 7 + 1);
	}

	/**
	 * Returns the nodes that learned of a change. They are sorted by zone, and within a
	 * zone by the time at which they learned of it.
	 */
	private static List<Integer> order(Incident incident, int zones) {
		return IntStream.range(0, incident.nodes())
			.filter((node) -> incident.knownNanos(node) >= 0)
			.boxed()
			.sorted(Comparator.<Integer>comparingInt((node) -> node % zones).thenComparingLong(incident::knownNanos))
			.toList();
	}

}
