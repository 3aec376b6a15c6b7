package io.gossip.simulator;

import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.protocol.engine.EngineSetup;
import io.gossip.internal.protocol.engine.GossipEngine;
import io.gossip.internal.protocol.engine.PlantedFaults;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.LinkSettings;
import io.gossip.simulator.internal.world.SimulationFailure;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * The simulator detects bugs that are planted in the engine, and reports none without
 * them.
 */
class PlantedFaultsTests {

	private static final String COMMAND = "gossip-core/simulate soak";

	@ParameterizedTest
	@Sweep(sample = "1", rest = { "2", "3" })
	void anEngineThatRevivesAFailedMemberOnAStaleMessageIsDetected(long seed) {
		assertThat(violation(seed, PlantedFaults::staleAliveOverFailed))
			.containsPattern("(takes back what it said of|held) node-[0-9]+");
	}

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3 })
	void anEngineThatSendsOversizedPacketsIsDetected(long seed) {
		assertThat(violation(seed, PlantedFaults::packetWithoutBound))
			.containsPattern("sends a datagram of [0-9]+ bytes; the limit is 1232");
	}

	@ParameterizedTest
	@Sweep(sample = "1", rest = { "2", "3" })
	void anEngineThatDropsEverySecondRefutationIsDetected(long seed) {
		assertThat(violation(seed, PlantedFaults::everySecondRefutationDropped))
			.containsPattern("was accused at incarnation [0-9]+ and did not answer");
	}

	@Test
	void anEngineWithoutAPlantedFaultPasses() {
		assertThatNoException().isThrownBy(() -> play(1, GossipEngine::new));
	}

	private static String violation(long seed, Function<EngineSetup, GossipEngine> engines) {
		SimulationFailure failure = catchThrowableOfType(SimulationFailure.class, () -> play(seed, engines));
		assertThat(failure).as("a violation").isNotNull();
		assertThat(failure).hasMessageStartingWith("scenario soak, seed " + seed + ", at ")
			.hasMessageEndingWith("\nreproduce: " + COMMAND);
		return failure.getMessage();
	}

	/**
	 * Runs a lossy network in which nodes pause too long, are declared failed and return.
	 */
	private static void play(long seed, Function<EngineSetup, GossipEngine> engines) {
		LinkSettings lossy = LinkSettings.ofLatency(Duration.ofMillis(1)).withLoss(0.05).withReplay(0.05);
		SimulatedCluster world = SimulatedCluster.builder()
			.scenario("soak", COMMAND)
			.nodes(40)
			.seed(seed)
			.withinZone(lossy)
			.config(GossipConfig.builder()
				.set(Settings.METADATA, new TreeMap<>(Map.of("purpose", "x".repeat(80))))
				.build())
			.recordsEvents(false)
			.engines(engines)
			.build();
		world.startAll();
		world.run(Duration.ofSeconds(20));
		for (int i = 0; i < 12; i++) {
			world.node(i / 4).pause(Duration.ofSeconds(15));
			world.run(Duration.ofSeconds(19));
		}
		world.run(Duration.ofSeconds(30));
		world.validate();
	}

}
