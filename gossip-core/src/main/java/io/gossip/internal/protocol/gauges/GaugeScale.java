package io.gossip.internal.protocol.gauges;

/**
 * The logarithmic scale that encodes a reading in one byte, to keep packets small. It has
 * twenty steps for each power of ten, the preferred numbers of the series R20 (ISO 3),
 * from 0.0001 to 450 million. So a reading is at most 8 % off.
 */
public final class GaugeScale {

	/** The code of a missing reading. */
	public static final int NONE = 0;

	/** The code of a reading that is zero. */
	private static final int ZERO = 1;

	/** The code of the lowest reading above zero. */
	private static final int FIRST = 2;

	private static final int LAST = 255;

	/** The power of ten at which the scale begins. */
	private static final int LOWEST_POWER = -4;

	/** The steps from 1 to 9 in hundredths. */
	private static final int[] HUNDREDTHS = { 100, 112, 125, 140, 160, 180, 200, 224, 250, 280, 315, 355, 400, 450, 500,
			560, 630, 710, 800, 900 };

	private GaugeScale() {
	}

	/**
	 * Returns the code of the nearest number on the scale. Negative numbers count as
	 * zero, and {@code NaN} as a missing reading.
	 */
	public static int encode(double value) {
		if (Double.isNaN(value)) {
			return NONE;
		}
		double steps = HUNDREDTHS.length * (StrictMath.log10(Math.max(value, 0)) - LOWEST_POWER);
		return (steps < -0.5) ? ZERO : FIRST + (int) Math.min(Math.round(steps), LAST - FIRST);
	}

	/** Returns the reading that a code stands for, {@code NaN} for a missing reading. */
	public static double decode(int code) {
		if (code < FIRST) {
			return (code == ZERO) ? 0 : Double.NaN;
		}
		int step = code - FIRST;
		int power = step / HUNDREDTHS.length + LOWEST_POWER - 2;
		double number = HUNDREDTHS[step % HUNDREDTHS.length];
		// Divide by a whole power of ten, because 0.01 has no exact double.
		return (power < 0) ? number / StrictMath.pow(10, -power) : number * StrictMath.pow(10, power);
	}

}
