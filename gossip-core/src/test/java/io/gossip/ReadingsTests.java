package io.gossip;

import java.time.Duration;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.IntStream;

import io.gossip.internal.protocol.wire.MemberRecord;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

class ReadingsTests {

	private static Member member(int number) {
		return new MemberRecord(new NodeId(number), 1, "m" + number, Address.ofIpv4(number, 1), Zone.NONE,
				new TreeMap<>(), 1, 1, 1);
	}

	private static Readings of(int... values) {
		List<Reading> readings = IntStream.range(0, values.length)
			.mapToObj((i) -> new Reading(member(i + 1), values[i], Duration.ZERO))
			.toList();
		return new Readings(readings, 10);
	}

	@Test
	void theyAreCountedAndRanked() {
		Readings readings = of(3, 0, 5, 2);
		assertThat(readings.sum()).isEqualTo(10);
		assertThat(readings.mean()).isEqualTo(2.5);
		assertThat(readings.coverage()).isEqualTo(0.4);
		assertThat(readings.top(2)).extracting(Reading::value).containsExactly(5.0, 3.0);
		assertThat(readings.top(9)).isEqualTo(readings.all()).hasSize(4);
		assertThat(readings.of(member(3))).hasValueSatisfying((reading) -> assertThat(reading.value()).isEqualTo(5));
		assertThat(readings.of(member(7))).isEmpty();
	}

	@Test
	void aQuantileIsTheReadingThatSoManyDoNotExceed() {
		Readings readings = of(10, 20, 30, 40);
		assertThat(readings.quantile(0)).isEqualTo(10);
		assertThat(readings.quantile(0.25)).isEqualTo(10);
		assertThat(readings.quantile(0.5)).isEqualTo(20);
		assertThat(readings.quantile(0.51)).isEqualTo(30);
		assertThat(readings.quantile(1)).isEqualTo(40);
		assertThatIllegalArgumentException().isThrownBy(() -> readings.quantile(90)).withMessageContaining("0 to 1");
	}

	@Test
	void withoutReadingsThereIsNoMean() {
		assertThat(of().sum()).isZero();
		assertThat(of().mean()).isNaN();
		assertThat(of().quantile(0.5)).isNaN();
		assertThat(new Readings(List.of(), 0).coverage()).isZero();
	}

}
