package io.gossip.simulator.cli.report;

import java.util.Locale;

/**
 * Draws a {@link Curve} as text. Time runs to the right, and the share grows upwards. If
 * there was one change, this is the share of nodes that it has reached. If there were
 * several, it is the share of changes that have reached all nodes. The nodes of several
 * changes are not counted together, because that would be misleading. If some crashes are
 * detected later than others, each crash would seem to spread slowly.
 */
public final class Plot {

	private static final int COLUMNS = 60;

	private static final int ROWS = 10;

	private static final int TICKS = 4;

	/**
	 * The plot ends before the maximum if that is more than this many times the 99th
	 * percentile. The maximum is then printed below the plot.
	 */
	private static final long TAIL = 3;

	private static final double[] STEPS = { 1, 1.2, 1.6, 2, 2.4, 3.2, 4, 6, 8, 10 };

	private Plot() {
	}

	public static String of(Curve curve) {
		int changes = curve.incidents().size();
		Samples samples = (changes == 1) ? curve.incidents().getFirst().spread() : curve.slowest();
		long drawn = samples.max();
		long ninetyNine = Math.max(1, samples.quantile(0.99));
		boolean hasTail = drawn > TAIL * ninetyNine;
		double width = roundedUp(hasTail ? 1.5 * ninetyNine : (double) drawn);
		StringBuilder text = new StringBuilder("  share of ")
			.append((changes == 1) ? "nodes that " : changes + " cases in which all ")
			.append(curve.change().effect())
			.append(", over the time since ")
			.append(curve.change().start())
			.append('\n');
		double[] shares = shares(samples, width);
		for (int row = ROWS; row > 0; row--) {
			text.append(String.format(Locale.ROOT, "%6d %% |", row * 100 / ROWS));
			StringBuilder line = new StringBuilder();
			for (int column = 0; column < COLUMNS; column++) {
				line.append(cell(shares[column] * ROWS - (row - 1)));
			}
			text.append(line.toString().stripTrailing()).append('\n');
		}
		text.append("       0 +").append(("-".repeat(COLUMNS / TICKS - 1) + "+").repeat(TICKS)).append('\n');
		StringBuilder axis = new StringBuilder("         0");
		for (int tick = 1; tick <= TICKS; tick++) {
			String time = Units.time(width * tick / TICKS);
			int end = 10 + COLUMNS / TICKS * tick;
			axis.append(" ".repeat(Math.max(1, end - axis.length() - (time.length() + 1) / 2))).append(time);
		}
		text.append(axis).append('\n');
		if (hasTail) {
			text.append("         the last one: ").append(Units.time(samples.max())).append('\n');
		}
		return text.toString();
	}

	/** Returns the height of the curve at the end of each column, from 0 to 1. */
	private static double[] shares(Samples samples, double width) {
		double[] shares = new double[COLUMNS];
		for (int column = 0; column < COLUMNS; column++) {
			shares[column] = samples.shareUpTo((long) (width / COLUMNS * (column + 1)));
		}
		return shares;
	}

	/**
	 * Returns the character for a cell of the plot. The argument says how much of the
	 * cell is below the curve, where 1 is all of it.
	 */
	private static char cell(double filled) {
		return (filled >= 1) ? '#' : (filled >= 0.5) ? ':' : (filled > 0.05) ? '.' : ' ';
	}

	private static double roundedUp(double value) {
		double unit = 1;
		while (unit * 10 <= value) {
			unit *= 10;
		}
		for (double step : STEPS) {
			if (step * unit >= value) {
				return step * unit;
			}
		}
		return value;
	}

}
