package io.gossip.simulator;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.gossip.MemberState;
import io.gossip.simulator.cli.Reports;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.world.Node;

/**
 * Measures the figures at the top of {@code benchmarks.md} for several cluster sizes,
 * writes them into that document, and draws them as a bar chart.
 */
final class KeyFigures {

	private static final List<Integer> SIZES = List.of(3, 12, 100, 1000);

	private static final int TRIALS = 15;

	private static final Duration LIMIT = Duration.ofSeconds(30);

	private static final List<Incident> INCIDENTS = List.of(
			new Incident("An instance shuts down", Node::leave, KeyFigures::isGone),
			new Incident("Metadata changes", (node) -> node.replaceMetadata(Map.of("version", "2")),
					(observer, node) -> observer.view()
						.find(node.id())
						.filter((status) -> status.member().metadata().containsKey("version"))
						.isPresent()),
			new Incident("A process is killed", Node::crash, KeyFigures::isGone),
			new Incident("A host vanishes or freezes", Node::vanish, KeyFigures::isGone));

	private static final List<String> COLORS = List.of("#9cc3ee", "#5b9bdd", "#2f6fc0", "#173f73");

	private static final int AXIS_X = 200;

	private static final int PIXELS_PER_SECOND = 120;

	private KeyFigures() {
	}

	/**
	 * Writes the table and the chart.
	 * @param args the folder of the documents
	 */
	public static void main(String[] args) throws IOException {
		StringBuilder table = new StringBuilder("| |" + cells((nodes) -> format("%,d instances", nodes)) + "\n|---|"
				+ "---|".repeat(SIZES.size()) + "\n");
		StringBuilder bars = new StringBuilder();
		for (int row = 0; row < INCIDENTS.size(); row++) {
			Incident incident = INCIDENTS.get(row);
			int top = 76 + 76 * row;
			table.append("| ").append(incident.name).append(" |");
			bars.append(text(AXIS_X - 10, top + 34, "end", incident.name));
			for (int column = 0; column < SIZES.size(); column++) {
				double[] seconds = secondsUntilAllKnow(incident, SIZES.get(column));
				double median = seconds[TRIALS / 2];
				table.append(format(" %s (%s) |", time(median), time(seconds[TRIALS - 1])));
				int width = (int) Math.max(1, Math.round(median * PIXELS_PER_SECOND));
				bars.append(box(AXIS_X, top + 15 * column, width, column))
					.append(text(AXIS_X + width + 6, top + 15 * column + 11, "start", time(median)));
			}
			table.append('\n');
		}
		table.append("| Bytes that an idle instance sends per second |")
			.append(cells(KeyFigures::idleBytes))
			.append('\n');
		System.out.print(table);
		Path document = Path.of(args[0], "benchmarks.md");
		Files.writeString(document, ScaleTable.replaced(Files.readString(document), "figures", table.toString()));
		Files.writeString(Path.of(args[0], "images", "figures.svg"), chart(bars.toString()));
	}

	private static boolean isGone(Node observer, Node node) {
		MemberState state = observer.stateOf(node);
		return state == null || !state.isLive();
	}

	/** Returns the sorted times of the trials, each of which has a cluster of its own. */
	private static double[] secondsUntilAllKnow(Incident incident, int nodes) {
		return IntStream.rangeClosed(1, TRIALS).mapToDouble((seed) -> {
			SimulatedCluster world = HardFaults.world(nodes, 1, seed);
			world.run(Duration.ofMillis(20_000 + world.random().nextInt(9000)));
			Node victim = world.node(world.random().nextInt(nodes));
			Deque<Node> unaware = new ArrayDeque<>(world.nodes());
			unaware.remove(victim);
			Duration start = world.now();
			incident.cause.accept(victim);
			boolean isKnown = world.runUntil((now) -> {
				while (!unaware.isEmpty() && incident.isKnown.test(unaware.peek(), victim)) {
					unaware.remove();
				}
				return unaware.isEmpty();
			}, LIMIT);
			if (!isKnown) {
				throw new IllegalStateException(incident.name + ": not known within " + LIMIT + " with seed " + seed);
			}
			return world.now().minus(start).toNanos() / 1e9;
		}).sorted().toArray();
	}

	private static String idleBytes(int nodes) {
		String report = Reports.simulate("steady --duration 60s --nodes " + nodes);
		return format("%.0f", Reports.figure(report, "bytesPerNodePerSecond.mean"));
	}

	private static String chart(String bars) {
		StringBuilder legend = new StringBuilder();
		for (int column = 0; column < SIZES.size(); column++) {
			legend.append(box(AXIS_X + 130 * column, 46, 12, column))
				.append(text(AXIS_X + 130 * column + 18, 57, "start", format("%,d instances", SIZES.get(column))));
		}
		return """
				<svg xmlns="http://www.w3.org/2000/svg" width="760" height="384" viewBox="0 0 760 384" role="img"
				font-family="Helvetica, Arial, sans-serif" font-size="13" fill="#1f2933">
				<rect x="0.5" y="0.5" width="759" height="383" rx="8" fill="#fff" stroke="#d0d7de"/>
				<text x="200" y="30" font-size="16" font-weight="bold">Median time until every instance knows</text>
				""" + legend + bars + "</svg>\n";
	}

	private static String box(int x, int y, int width, int column) {
		return format("<rect x=\"%d\" y=\"%d\" width=\"%d\" height=\"13\" fill=\"%s\"/>\n", x, y, width,
				COLORS.get(column));
	}

	private static String text(int x, int y, String anchor, String text) {
		return format("<text x=\"%d\" y=\"%d\" text-anchor=\"%s\">%s</text>\n", x, y, anchor, text);
	}

	private static String cells(IntFunction<String> cell) {
		return SIZES.stream().map((nodes) -> " " + cell.apply(nodes) + " |").collect(Collectors.joining());
	}

	private static String time(double seconds) {
		return (seconds < 0.3) ? format("%.0f ms", seconds * 1000) : format("%.1f s", seconds);
	}

	private static String format(String pattern, Object... values) {
		return String.format(Locale.ROOT, pattern, values);
	}

	private record Incident(String name, Consumer<Node> cause, BiPredicate<Node, Node> isKnown) {
	}

}
