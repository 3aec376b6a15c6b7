package io.gossip.internal.protocol.gauges;

/**
 * Encodes a reading in two bytes: a sign and three significant decimal digits, for
 * magnitudes from 10^-15 to 10^21. A reading is therefore at most 0.5 % off, and whole
 * numbers up to 1,000 are exact. A higher reading has a higher code.
 */
public final class GaugeScale {

	/** The code of a missing reading. */
	public static final short NONE = Short.MIN_VALUE;

	private static final int LOWEST_POWER = -15;

	/** The digits 100 to 999. */
	private static final int STEPS = 900;

	private static final int LAST = 36 * STEPS + 1;

	private GaugeScale() {
	}

	/** Returns the code of the nearest number on the scale, {@link #NONE} for NaN. */
	public static short encode(double value) {
		if (Double.isNaN(value)) {
			return NONE;
		}
		double magnitude = Math.min(Math.abs(value), 1e22);
		if (magnitude < 1e-15) {
			return 0;
		}
		int power = (int) Math.floor(StrictMath.log10(magnitude));
		long digits = Math.round(scale(magnitude, 2 - power));
		long code = Math.min(1 + (long) (power - LOWEST_POWER) * STEPS + digits - 100, LAST);
		return (short) ((value < 0) ? -code : code);
	}

	/** Returns the reading that a code stands for, {@code NaN} for a missing reading. */
	public static double decode(short code) {
		if (code == NONE || code == 0) {
			return (code == 0) ? 0 : Double.NaN;
		}
		int step = Math.abs(code) - 1;
		return Math.copySign(scale(100 + step % STEPS, step / STEPS + LOWEST_POWER - 2), code);
	}

	/** Divides for a negative power, because 0.01 has no exact double. */
	private static double scale(double number, int power) {
		return (power < 0) ? number / StrictMath.pow(10, -power) : number * StrictMath.pow(10, power);
	}

}
