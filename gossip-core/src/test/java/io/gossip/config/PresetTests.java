package io.gossip.config;

import java.time.Duration;
import java.util.List;

import io.gossip.MemberState;
import io.gossip.internal.counters.ProbeOutcome;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.SimulatedClusterBuilder;
import io.gossip.simulator.internal.network.LinkSettings;
import io.gossip.simulator.internal.world.Node;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Checks what the Javadoc of {@link Preset} claims. */
class PresetTests {

	/** One way takes 75 to 600 ms, and one packet in twenty is lost. */
	private static final LinkSettings INTERNET = LinkSettings.ofLatency(Duration.ofMillis(150)).withLoss(0.05);

	private static GossipConfig.Builder preset(Preset preset) {
		return GossipConfig.builder().set(Settings.PRESET, preset);
	}

	private static SimulatedCluster joined(Preset preset, SimulatedClusterBuilder builder) {
		SimulatedCluster world = builder.config(preset(preset).build()).build();
		world.startAll();
		world.run(Duration.ofMinutes(1));
		assertThat(world.isConverged()).isTrue();
		return world;
	}

	private static SimulatedCluster overTheInternet(Preset preset, int nodes, long seed) {
		return joined(preset, SimulatedCluster.builder().nodes(nodes).seed(seed).withinZone(INTERNET));
	}

	private static boolean isFailedEverywhere(SimulatedCluster world, Node subject) {
		return world.nodes()
			.stream()
			.allMatch((node) -> node == subject || node.stateOf(subject) == MemberState.FAILED);
	}

	@Test
	void theDefaultsAreThoseOfALan() {
		assertThat(preset(Preset.LAN).build()).hasToString(GossipConfig.defaults().toString());
	}

	@ParameterizedTest
	@Sweep(sample = "3, 2", rest = { "2, 1", "20, 3" })
	void aWanClusterDeclaresNobodyFailedOverTheInternetButFindsAHostThatVanishes(int nodes, long seed) {
		SimulatedCluster world = overTheInternet(Preset.WAN, nodes, seed);
		world.run(Duration.ofMinutes(20));
		assertThat(world.statistics().failures()).isZero();
		Node victim = world.node(1);
		victim.vanish();
		assertThat(world.runUntil((now) -> isFailedEverywhere(now, victim), Duration.ofMinutes(3))).isTrue();
	}

	@ParameterizedTest
	@Sweep(sample = "2, 1", rest = { "3, 2", "20, 3", "20, 15", "20, 22" })
	void aWanClusterToleratesFifteenSecondsOfSilence(int nodes, long seed) {
		assertThat(failuresAfterPauses(overTheInternet(Preset.WAN, nodes, seed))).isZero();
	}

	@Test
	void aLanClusterDoesNotTolerateFifteenSecondsOfSilence() {
		assertThat(failuresAfterPauses(joined(Preset.LAN, SimulatedCluster.builder().nodes(20)))).isPositive();
	}

	private static long failuresAfterPauses(SimulatedCluster world) {
		for (int i = 0; i < 10; i++) {
			world.node(i % world.nodes().size()).pause(Duration.ofSeconds(15));
			world.run(Duration.ofSeconds(121));
		}
		return world.statistics().failures();
	}

	@Test
	void aWanNodeProbesEveryThreeSeconds() {
		SimulatedCluster world = joined(Preset.WAN, SimulatedCluster.builder().nodes(10));
		long before = world.statistics().probes(ProbeOutcome.DIRECT);
		world.run(Duration.ofMinutes(5));
		assertThat((world.statistics().probes(ProbeOutcome.DIRECT) - before) / 10).isBetween(95L, 105L);
	}

	@Test
	void aWanNodeWaitsLongerForConnectionsAndAnswers() {
		for (Setting<Duration> timeout : List.of(AdvancedSettings.CONNECT_TIMEOUT, AdvancedSettings.PROBE_TIMEOUT,
				AdvancedSettings.JOIN_ATTEMPT_TIMEOUT, Settings.LEAVE_TIMEOUT)) {
			assertThat(preset(Preset.WAN).build().get(timeout)).isGreaterThan(GossipConfig.defaults().get(timeout));
		}
	}

	@Test
	void aLocalNodeListensOnlyOnLoopback() {
		assertThat(preset(Preset.LOCAL).build().get(Settings.BIND_ADDRESS)).isEqualTo("127.0.0.1");
	}

	@ParameterizedTest
	@CsvSource({ "2, 0", "2, 1", "3, 0", "3, 2" })
	void aLocalClusterToleratesAPauseOfTenMinutes(int nodes, int paused) {
		SimulatedCluster world = joined(Preset.LOCAL, SimulatedCluster.builder().nodes(nodes).seedNodes(1));
		world.node(paused).pause(Duration.ofMinutes(10));
		world.run(Duration.ofMinutes(11));
		assertThat(world.statistics().failures()).isZero();
		world.validate();
	}

	@ParameterizedTest
	@CsvSource({ "2, 0", "2, 1", "3, 0", "3, 2" })
	void aLocalClusterDetectsAKilledProcessWithinSeconds(int nodes, int killed) {
		for (long seed = 1; seed <= Sweep.Cases.size(2, 10); seed++) {
			SimulatedCluster world = joined(Preset.LOCAL,
					SimulatedCluster.builder().nodes(nodes).seedNodes(1).seed(seed));
			Node victim = world.node(killed);
			victim.crash();
			assertThat(world.runUntil((now) -> isFailedEverywhere(now, victim), Duration.ofSeconds(10))).isTrue();
		}
	}

	@Tag("slow")
	@Test
	void aLocalNodeFindsARestartedSeedSooner() {
		assertThat(untilARestartedSeedIsFound(Preset.LOCAL))
			.isLessThan(untilARestartedSeedIsFound(Preset.LAN).multipliedBy(2).dividedBy(3));
	}

	/** Returns the sum over several runs, because it varies much. */
	private static Duration untilARestartedSeedIsFound(Preset preset) {
		Duration sum = Duration.ZERO;
		for (long seed = 1; seed <= 60; seed++) {
			SimulatedCluster world = joined(preset, SimulatedCluster.builder().nodes(2).seedNodes(1).seed(seed));
			world.node(0).crash();
			world.run(Duration.ofMinutes(5));
			world.node(0).start();
			Duration start = world.now();
			assertThat(world.runUntil(SimulatedCluster::isConverged, Duration.ofMinutes(2))).isTrue();
			sum = sum.plus(world.now().minus(start));
		}
		return sum;
	}

	@Test
	void anExplicitSettingOverridesThePresetInEitherOrder() {
		Duration second = Duration.ofSeconds(1);
		for (GossipConfig.Builder builder : List.of(preset(Preset.WAN).set(Settings.PROBE_INTERVAL, second),
				GossipConfig.builder().set(Settings.PROBE_INTERVAL, second).set(Settings.PRESET, Preset.WAN))) {
			GossipConfig config = builder.build().toBuilder().build();
			assertThat(config.get(Settings.PROBE_INTERVAL)).isEqualTo(second);
			assertThat(config.get(Settings.TOLERATED_PAUSE)).isEqualTo(Duration.ofSeconds(15));
			assertThat(builder.set(Settings.PROBE_INTERVAL, null).build().get(Settings.PROBE_INTERVAL))
				.isEqualTo(Duration.ofSeconds(3));
		}
	}

}
