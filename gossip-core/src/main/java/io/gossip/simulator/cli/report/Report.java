package io.gossip.simulator.cli.report;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.ArrayList;
import java.util.List;

import io.gossip.simulator.internal.statistics.Histogram;

/** The results of a run, in the order in which they were added. */
public final class Report {

	private static final double NANOS_PER_MILLI = 1e6;

	private final List<Figure> figures = new ArrayList<>();

	private final List<Curve> curves = new ArrayList<>();

	private final List<Goal> goals = new ArrayList<>();

	private String answer = "";

	public List<Figure> figures() {
		return this.figures;
	}

	/** Returns the most important result in a sentence, without a full stop. */
	public String answer() {
		return this.answer;
	}

	/** Sets the most important result, which is the headline of the report. */
	public void answer(String sentence) {
		this.answer = sentence;
	}

	/** Returns what the run had to achieve. */
	public List<Goal> goals() {
		return this.goals;
	}

	/** Adds something that the run had to achieve. */
	public void goal(String wanted, String measured, boolean isReached) {
		this.goals.add(new Goal(wanted, measured, isReached));
	}

	/** Returns how changes spread over the nodes, such as crashes. */
	public List<Curve> curves() {
		return this.curves;
	}

	/**
	 * Adds all results of another report. Its headline is used only if this report has
	 * none yet.
	 */
	public void addAll(Report other) {
		this.figures.addAll(other.figures);
		this.curves.addAll(other.curves);
		this.goals.addAll(other.goals);
		this.answer = this.answer.isEmpty() ? other.answer : this.answer;
	}

	/**
	 * Adds how changes spread over the nodes. Changes that reached no node are left out.
	 */
	public void curve(Change change, List<Incident> incidents) {
		List<Incident> heard = incidents.stream().filter((incident) -> incident.spread().size() > 0).toList();
		if (!heard.isEmpty()) {
			this.curves.add(new Curve(change, heard));
		}
	}

	/**
	 * Adds how changes spread over the nodes. The headline of the report then says how
	 * soon they reached all nodes.
	 */
	public void answer(Change change, List<Incident> incidents) {
		curve(change, incidents);
		answer(this.curves.isEmpty() ? "Nothing was measured" : this.curves.getLast().answer());
	}

	public void word(String name, String value) {
		this.figures.add(new Figure(name, List.of(new Figure.Part("", value, true))));
	}

	public void number(String name, long value) {
		this.figures.add(new Figure(name, List.of(new Figure.Part("", Long.toString(value), false))));
	}

	public void decimal(String name, double value) {
		this.figures.add(new Figure(name, List.of(new Figure.Part("", rounded(value), false))));
	}

	/**
	 * Adds the median, 99th percentile and maximum of durations. Does nothing if there
	 * are no measurements.
	 */
	public void millis(String name, Samples nanos) {
		if (nanos.size() > 0) {
			this.figures.add(new Figure(name, List.of(millis("p50", nanos.quantile(0.5)),
					millis("p99", nanos.quantile(0.99)), millis("max", nanos.max()))));
		}
	}

	/**
	 * Adds the median, 99th percentile and maximum of a histogram, unless it is empty.
	 */
	public void millis(String name, Histogram nanos) {
		if (nanos.total() > 0) {
			this.figures.add(new Figure(name, List.of(millis("p50", nanos.quantile(0.5)),
					millis("p99", nanos.quantile(0.99)), millis("max", nanos.quantile(1)))));
		}
	}

	/**
	 * Adds one line with the mean, 99th percentile and maximum over all nodes, followed
	 * by the given parts.
	 * @param perNode the total of each node
	 * @param divisor the number by which the totals are divided, such as the measured
	 * seconds
	 */
	public void load(String name, Samples perNode, double divisor, List<Figure.Part> parts) {
		List<Figure.Part> all = new ArrayList<>();
		all.add(part("mean", perNode.mean() / divisor));
		all.add(part("p99", perNode.quantile(0.99) / divisor));
		all.add(part("max", perNode.max() / divisor));
		all.addAll(parts);
		this.figures.add(new Figure(name, List.copyOf(all)));
	}

	/** Adds several values under one name. */
	public void parts(String name, List<Figure.Part> parts) {
		this.figures.add(new Figure(name, List.copyOf(parts)));
	}

	public static Figure.Part part(String key, double value) {
		return new Figure.Part(key, rounded(value), false);
	}

	private static Figure.Part millis(String key, long nanos) {
		return part(key, nanos / NANOS_PER_MILLI);
	}

	static String rounded(double value) {
		BigDecimal rounded = BigDecimal.valueOf(value).setScale(3, RoundingMode.HALF_UP).stripTrailingZeros();
		return (rounded.signum() == 0) ? "0" : rounded.toPlainString();
	}

}
