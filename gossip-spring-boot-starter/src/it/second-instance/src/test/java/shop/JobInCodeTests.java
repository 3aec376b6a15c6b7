package shop;

import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneId;

import io.gossip.simulator.SimulatedNode;
import io.gossip.simulator.Simulation;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Runs the job that the guide "Scheduled jobs" declares in code through the nights in which the clocks change. */
class JobInCodeTests {

	private static final Instant SIMULATION_START = Instant.parse("2026-01-01T00:00:00Z");

	@ParameterizedTest
	@CsvSource({ "2026-03-29T01:00+01:00, 2026-03-29T03:00+02:00", "2026-10-25T01:00+02:00, 2026-10-25T02:30+02:00" })
	void aJobAtHalfPastTwoInBerlinRunsOnceInThatNight(OffsetDateTime start, OffsetDateTime expected) {
		Simulation world = Simulation.builder().nodes(1).build();
		SimulatedNode node = world.node(0);
		node.setClockOffset(Duration.between(SIMULATION_START, start.toInstant()));
		ShopApplication shop = new ShopApplication();
		shop.scheduleReport(node.cluster().jobs(), "0 30 2 * * *", ZoneId.of("Europe/Berlin"));
		world.startAll();
		world.run(Duration.ofHours(5));
		assertThat(shop.reports).containsExactly(expected.toInstant());
	}

}
