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
		for (int code = 1; code <= 255; code++) {
			assertThat(GaugeScale.encode(GaugeScale.decode(code))).isEqualTo(code);
		}
		assertThat(GaugeScale.decode(GaugeScale.NONE)).isNaN();
		assertThat(GaugeScale.encode(Double.NaN)).isEqualTo(GaugeScale.NONE);
	}

	@Test
	void aReadingIsAtMostEightPercentOff() {
		SplittableRandom random = new SplittableRandom(1);
		for (int i = 0; i < 100_000; i++) {
			double value = StrictMath.pow(10, random.nextDouble(-4, 8.6));
			assertThat(GaugeScale.decode(GaugeScale.encode(value))).isCloseTo(value, Percentage.withPercentage(8));
		}
	}

	@ParameterizedTest
	@CsvSource({ "0, 0", "-5, 0", "0.00001, 0", "0.0001, 0.0001", "1, 1", "2, 2", "3, 3.15", "4, 4", "5, 5", "10, 10",
			"97, 100", "450000000, 450000000", "1e12, 450000000", "Infinity, 450000000" })
	void aValueIsReadAs(double value, double read) {
		assertThat(GaugeScale.decode(GaugeScale.encode(value))).isEqualTo(read);
	}

}
