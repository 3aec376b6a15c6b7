package io.gossip.simulator.cli.report;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Writes a report as one JSON object. It escapes nothing, because the names and words in
 * reports contain no special characters.
 */
public final class JsonReport {

	private JsonReport() {
	}

	public static String of(Report report) {
		StringBuilder json = new StringBuilder("{\n");
		String separator = "";
		if (!report.answer().isEmpty()) {
			json.append("  \"answer\": \"").append(report.answer()).append('"');
			separator = ",\n";
		}
		for (Figure figure : report.figures()) {
			json.append(separator).append("  \"").append(figure.name()).append("\": ");
			value(json, figure);
			separator = ",\n";
		}
		curves(json, report.curves());
		goals(json, report.goals());
		return json.append("\n}").toString();
	}

	/**
	 * Appends one line for each kind of change. Each change has a list of the
	 * milliseconds until it had reached the first node, 5 %, 10 % and so on of the nodes.
	 */
	private static void curves(StringBuilder json, List<Curve> curves) {
		for (Curve curve : curves) {
			json.append(curve.incidents()
				.stream()
				.map((incident) -> Arrays.stream(Curve.points(incident))
					.mapToObj((nanos) -> Report.rounded(nanos / 1e6))
					.collect(Collectors.joining(",", "[", "]")))
				.collect(Collectors.joining(", ", ",\n  \"" + curve.change().key() + "CurvesMillis\": [", "]")));
		}
	}

	private static void goals(StringBuilder json, List<Goal> goals) {
		if (!goals.isEmpty()) {
			json.append(goals.stream()
				.map((goal) -> "{ \"wanted\": \"" + goal.wanted() + "\", \"measured\": \"" + goal.measured()
						+ "\", \"reached\": " + goal.isReached() + " }")
				.collect(Collectors.joining(", ", ",\n  \"goals\": [", "]")));
		}
	}

	private static void value(StringBuilder json, Figure figure) {
		Figure.Part first = figure.parts().getFirst();
		if (first.key().isEmpty()) {
			value(json, first);
			return;
		}
		String separator = "{ ";
		for (Figure.Part part : figure.parts()) {
			json.append(separator).append('"').append(part.key()).append("\": ");
			value(json, part);
			separator = ", ";
		}
		json.append(" }");
	}

	private static void value(StringBuilder json, Figure.Part part) {
		if (part.isWord()) {
			json.append('"').append(part.value()).append('"');
		}
		else {
			json.append(part.value());
		}
	}

}
