package io.gossip.simulator.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

import io.gossip.simulator.cli.report.Blocks;
import io.gossip.simulator.cli.report.Curve;
import io.gossip.simulator.cli.report.Durations;
import io.gossip.simulator.cli.report.Figure;
import io.gossip.simulator.cli.report.Goal;
import io.gossip.simulator.cli.report.Plot;
import io.gossip.simulator.cli.report.Report;
import io.gossip.simulator.cli.report.Units;
import io.gossip.simulator.cli.scenario.SimulateOptions;

/**
 * Formats a report as text: the most important result, the options, tables with units,
 * plots and goals.
 */
final class TextReport {

	private static final int NAME_WIDTH = 46;

	private static final int COLUMN_WIDTH = 11;

	private static final int MAX_WIDTH = 116;

	/** Figures that are part of the heading, so the tables omit them. */
	private static final List<String> OF_THE_HEADING = List.of("scenario", "nodes", "zones", "seed", "virtualSeconds",
			"wallSeconds", "speedup", "events", "heapPeakMegabytes", "traceHash");

	private static final Map<String, String> NAMES = new TreeMap<>();

	static {
		NAMES.put("invariantViolations", "broken rules of the protocol");
		NAMES.put("incidents", "incidents measured");
		NAMES.put("detectFirstMillis", "until the first node knows of a crash");
		NAMES.put("detect99Millis", "until 99 % of the nodes know");
		NAMES.put("detectAllMillis", "until all nodes know");
		NAMES.put("spread99Millis", "until 99 % of the nodes have an update");
		NAMES.put("spreadMillis", "until all nodes have it");
		NAMES.put("joinMillis", "until a node knows all others");
		NAMES.put("restart.joinMillis", "until all know a new process");
		NAMES.put("leaveMillis", "until all know that a node has left");
		NAMES.put("healMillis", "from the heal until a node's view is final");
		NAMES.put("rumorAgeMillis", "age of an update when a node first hears it");
		NAMES.put("suspicionsOfHealthy", "healthy members suspected");
		NAMES.put("deathsOfHealthy", "healthy members declared failed");
		NAMES.put("deathsOfHealthyByHealthy", "of these by a healthy accuser");
		NAMES.put("bytesToOtherZonesPerNodePerSecond", "of these, bytes sent a second to other zones, by class");
		NAMES.put("bytesPerNodePerSecond", "bytes sent a second, over the nodes");
		NAMES.put("messagesPerNodePerSecond", "packets sent a second, over the nodes");
		NAMES.put("bytesInOneSecondMax", "most bytes that a node sent in a second");
		NAMES.put("seedBytesInOneSecondMax", "most bytes that a seed node sent in a second");
		NAMES.put("otherBytesInOneSecondMax", "the same for all other nodes");
		NAMES.put("copiesPerRumorPerNode", "times that a node hears an update");
		NAMES.put("viewHashesAtEnd", "different views at the end");
		NAMES.put("divergenceSeconds", "time in which connected views differed");
		NAMES.put("divergence", "share of received view hashes that differed");
		NAMES.put("failureEvents", "Failed events, at all nodes");
		NAMES.put("suspicionEvents", "Suspected events, at all nodes");
		NAMES.put("eventsPerFlip", "events a flip, at each of the others");
	}

	private final SimulateOptions options;

	private final String summary;

	private final StringBuilder text = new StringBuilder();

	private boolean hasRows;

	TextReport(SimulateOptions options, String summary) {
		this.options = options;
		this.summary = summary;
	}

	String of(Report report) {
		heading(report);
		List<String> columns = List.of();
		for (Figure figure : report.figures()) {
			if (!OF_THE_HEADING.contains(figure.name())) {
				columns = columns(figure, columns);
				row(figure);
			}
		}
		for (Curve curve : report.curves()) {
			this.text.append('\n').append(Plot.of(curve));
		}
		goals(report.goals());
		return this.text.toString();
	}

	private void goals(List<Goal> goals) {
		if (!goals.isEmpty()) {
			this.text.append(String.format("%n  %-58s%s%n", "wanted", "measured"));
		}
		for (Goal goal : goals) {
			this.text.append(String.format("  %-58s%-26s%s%n", goal.wanted(), goal.measured(),
					goal.isReached() ? "reached" : "MISSED"));
		}
	}

	private void heading(Report report) {
		this.text.append(report.answer())
			.append(".\n\n")
			.append(this.options.scenario())
			.append(": ")
			.append(this.summary)
			.append('\n');
		line("cluster", this.options.cluster());
		line("network", this.options.network());
		Blocks blocks = this.options.blocks();
		if (blocks != null) {
			line("anomalies", blocks.members() + " members blocked for " + Durations.text(blocks.blocked()) + " every "
					+ Durations.text(blocks.interval()));
		}
		line("settings", this.options.settings().isEmpty() ? "the defaults"
				: String.join(", ", this.options.settings()) + ", else the defaults");
		line("run",
				String.format(Locale.ROOT,
						"%,.0f s simulated in %,.1f s (%,.1f times as fast), %,.0f events, heap %,.0f MB",
						number(report, "virtualSeconds"), number(report, "wallSeconds"), number(report, "speedup"),
						number(report, "events"), number(report, "heapPeakMegabytes")));
		line("trace", value(report, "traceHash"));
		this.text.append("  repeat    ").append(this.options.command()).append('\n');
	}

	private static double number(Report report, String name) {
		return Double.parseDouble(value(report, name));
	}

	private static String value(Report report, String name) {
		return report.figures()
			.stream()
			.filter((figure) -> figure.name().equals(name))
			.map((figure) -> figure.parts().getFirst().value())
			.findFirst()
			.orElseThrow();
	}

	/** Appends a line of the heading. Long values, such as many settings, are wrapped. */
	private void line(String name, String value) {
		String indent = " ".repeat(12);
		StringBuilder line = new StringBuilder("  ").append(name).append(" ".repeat(10 - name.length()));
		for (String word : value.split(" ", -1)) {
			if (line.length() + word.length() > MAX_WIDTH && line.length() > indent.length()) {
				this.text.append(line.toString().stripTrailing()).append('\n');
				line.setLength(0);
				line.append(indent);
			}
			line.append(word).append(' ');
		}
		this.text.append(line.toString().stripTrailing()).append('\n');
	}

	/**
	 * Appends the names of the columns of a figure, unless the previous figure has the
	 * same columns.
	 * @return the names
	 */
	private List<String> columns(Figure figure, List<String> before) {
		List<String> columns = new ArrayList<>();
		for (Figure.Part part : figure.parts()) {
			if (!part.key().isEmpty()) {
				columns.add(part.key());
			}
		}
		if (columns.equals(before) && this.hasRows) {
			return columns;
		}
		this.hasRows = true;
		StringBuilder line = new StringBuilder(" ".repeat(NAME_WIDTH));
		columns.forEach((column) -> line.append(padded(column)));
		this.text.append(line.toString().stripTrailing()).append('\n');
		return columns;
	}

	private void row(Figure figure) {
		StringBuilder line = new StringBuilder("  ").append(name(figure.name()));
		line.append(" ".repeat(Math.max(1, NAME_WIDTH - line.length())));
		for (Figure.Part part : figure.parts()) {
			line.append(padded(withUnit(figure.name(), part)));
		}
		this.text.append(line.toString().stripTrailing()).append('\n');
	}

	private String name(String figure) {
		String plain = NAMES.getOrDefault(figure, words(figure));
		return NAMES.getOrDefault(this.options.scenario() + "." + figure, plain);
	}

	private static String padded(String value) {
		return " ".repeat(Math.max(1, COLUMN_WIDTH - value.length())) + value;
	}

	private static String withUnit(String name, Figure.Part part) {
		if (part.isWord()) {
			return part.value();
		}
		double value = Double.parseDouble(part.value());
		if (name.endsWith("Millis")) {
			return Units.time(value * 1e6);
		}
		if (name.endsWith("Seconds")) {
			return Units.time(value * 1e9);
		}
		if (name.startsWith("bytes")) {
			return String.format(Locale.ROOT, "%,.0f B", value);
		}
		if ("divergence".equals(name)) {
			return Units.percent(value);
		}
		return (value == StrictMath.rint(value)) ? String.format(Locale.ROOT, "%,d", (long) value)
				: String.format(Locale.ROOT, "%,.2f", value);
	}

	private static String words(String name) {
		return name.replaceAll("([A-Z])", " $1").toLowerCase(Locale.ROOT);
	}

}
