package io.gossip.simulator.cli.report;

import java.math.BigDecimal;
import java.math.RoundingMode;

/** Formats times and shares for people. */
public final class Units {

	private Units() {
	}

	public static String time(long nanos) {
		return time((double) nanos);
	}

	/** Formats a duration with a unit and about three digits. */
	public static String time(double nanos) {
		if (nanos == 0) {
			return "0";
		}
		if (nanos < 1e6) {
			return digits(nanos / 1e3) + " us";
		}
		if (nanos < 1e9) {
			return digits(nanos / 1e6) + " ms";
		}
		return digits(nanos / 1e9) + " s";
	}

	/** Formats a share in percent, such as {@code 1 %}. */
	public static String percent(double share) {
		return digits(share * 100) + " %";
	}

	private static String digits(double value) {
		int scale = (value >= 100) ? 0 : (value >= 10) ? 1 : 2;
		BigDecimal rounded = BigDecimal.valueOf(value).setScale(scale, RoundingMode.HALF_UP).stripTrailingZeros();
		return (rounded.signum() == 0) ? "0" : rounded.toPlainString();
	}

}
