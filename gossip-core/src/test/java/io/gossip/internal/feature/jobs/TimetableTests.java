package io.gossip.internal.feature.jobs;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** The scheduled times of a job, apart from any cluster. */
class TimetableTests {

	@Test
	void monthsOfMissedSecondsTakeFewCallsOfTheSchedule() {
		int[] calls = { 0 };
		Timetable timetable = Timetable.of((time) -> {
			calls[0]++;
			return time.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
		});
		Instant later = Instant.EPOCH.plus(100, ChronoUnit.DAYS);
		assertThat(timetable.latest(Instant.EPOCH, later.plusMillis(300))).isEqualTo(later);
		assertThat(calls[0]).isLessThan(10);
	}

}
