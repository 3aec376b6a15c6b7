package io.gossip.benchmark;

import java.util.List;
import java.util.Locale;

/** Prints measured figures as a table, each row as soon as it is known. */
final class FigureTable {

	private boolean hasHead;

	/** Prints the median and the worst of several values. */
	void row(int nodes, String figure, String unit, List<Double> values) {
		if (!this.hasHead) {
			this.hasHead = true;
			System.out.println("| nodes | figure | measured | worst |");
			System.out.println("|---:|---|---:|---:|");
		}
		double[] sorted = values.stream().mapToDouble(Double::doubleValue).sorted().toArray();
		String median = format(sorted[sorted.length / 2]);
		String worst = (sorted.length > 1) ? format(sorted[sorted.length - 1]) : "";
		System.out.println("| " + nodes + " | " + figure + " | " + median + " " + unit + " | " + worst + " |");
	}

	void row(int nodes, String figure, String unit, double value) {
		row(nodes, figure, unit, List.of(value));
	}

	private static String format(double value) {
		if (Double.isInfinite(value)) {
			return "never";
		}
		boolean whole = value == Math.rint(value) || value >= 100;
		return String.format(Locale.ROOT, (whole) ? "%,.0f" : "%.2f", value);
	}

}
