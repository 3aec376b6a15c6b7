package io.gossip.simulator.cli.picture;

import java.util.Locale;

import io.gossip.simulator.cli.report.Units;

/**
 * The area of a diagram whose horizontal axis is the time.
 *
 * @param left the left edge in pixels
 * @param top the upper edge
 * @param width the width
 * @param height the height
 * @param endNanos the time at the right edge. It is 0 at the left edge.
 */
record Frame(double left, double top, double width, double height, long endNanos) {

	private static final double MINUTE_NANOS = 60e9;

	/** The minimum distance between two labels. */
	private static final double LABEL_WIDTH = 62;

	private static final double[] STEPS = { 1, 2, 5 };

	double x(long nanos) {
		return this.left + this.width * Math.min(nanos, this.endNanos) / this.endNanos;
	}

	/** Returns the vertical position of a share. 0 is at the bottom and 1 at the top. */
	double y(double share) {
		return this.top + this.height * (1 - share);
	}

	double right() {
		return this.left + this.width;
	}

	double bottom() {
		return this.top + this.height;
	}

	/** Writes the title above the diagram, and the times below it. */
	void draw(Svg svg, String title) {
		svg.text("head", this.left, this.top - 13, title);
		double step = stepNanos();
		StringBuilder ticks = new StringBuilder();
		for (int i = 0; i * step <= this.endNanos; i++) {
			double x = x((long) (i * step));
			ticks.append("M%s %sv5".formatted(Svg.number(x), Svg.number(bottom())));
			svg.text("dim mid", x, bottom() + 20, label(i * step, step));
		}
		svg.path("grid", ticks);
	}

	/**
	 * Returns the time between two labels: a round time, such as 20 ms, 5 s or 10 min.
	 */
	private double stepNanos() {
		double min = this.endNanos * LABEL_WIDTH / this.width;
		double unit = (min > MINUTE_NANOS / 2) ? MINUTE_NANOS : 1;
		while (true) {
			for (double step : STEPS) {
				if (step * unit >= min) {
					return step * unit;
				}
			}
			unit *= 10;
		}
	}

	private static String label(double nanos, double step) {
		return (step < MINUTE_NANOS || nanos == 0) ? Units.time(nanos)
				: String.format(Locale.ROOT, "%,.0f min", nanos / MINUTE_NANOS);
	}

}
