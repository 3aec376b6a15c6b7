package io.gossip.internal.protocol.gauges;

import java.util.SplittableRandom;

import org.assertj.core.data.Percentage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class GaugeScaleTests {

	@Test
	void everyNumberOfTheScaleKeepsItsCode() {
		for (short code = -32_401; code <= 32_401; code++) {
			assertThat(GaugeScale.encode(GaugeScale.decode(code))).isEqualTo(code);
		}
		assertThat(GaugeScale.decode(GaugeScale.NONE)).isNaN();
		assertThat(GaugeScale.encode(Double.NaN)).isEqualTo(GaugeScale.NONE);
	}

	@Test
	void aReadingIsAtMostHalfAPercentOff() {
		SplittableRandom random = new SplittableRandom(1);
		for (int i = 0; i < 100_000; i++) {
			double value = StrictMath.pow(10, random.nextDouble(-15, 21));
			assertThat(GaugeScale.decode(GaugeScale.encode(value))).isCloseTo(value, Percentage.withPercentage(0.5));
		}
	}

	@ParameterizedTest
	@CsvSource({ "0, 0", "-5, -5", "1e-16, 0", "0.00001, 0.00001", "3, 3", "97, 97", "999, 999", "1234, 1230",
			"2147483648, 2150000000", "1e12, 1e12", "Infinity, 1e21" })
	void aValueIsReadAs(double value, double read) {
		assertThat(GaugeScale.decode(GaugeScale.encode(value))).isEqualTo(read);
	}

}
