package io.gossip.simulator;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

import io.gossip.config.GossipConfig;
import io.gossip.MembershipEvent;
import io.gossip.config.SecuritySettings;
import io.gossip.diagnostics.DropReason;
import io.gossip.diagnostics.TrafficClass;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Rolling deployments that change the keys of a cluster, while one datagram in twenty is
 * lost.
 */
class KeyChangeTheoremsTests {

	private static final String KEY = Seals.KEY;

	private static final String NEW_KEY = Base64.getEncoder()
		.encodeToString("another key, which is also open.".getBytes(StandardCharsets.US_ASCII));

	@Test
	void sealingAndOpeningTwelveNodesCausesNoFailure() {
		sealAndOpen(12);
	}

	@Test
	void changingTheKeyOfTwelveNodesAndBackCausesNoFailure() {
		changeKeyAndBack(12);
	}

	@Test
	@Tag("slow")
	void sealingAndOpeningFiftyNodesCausesNoFailure() {
		sealAndOpen(50);
	}

	@Test
	@Tag("slow")
	void changingTheKeyOfFiftyNodesAndBackCausesNoFailure() {
		changeKeyAndBack(50);
	}

	/**
	 * Datagrams between the zones are short, so the bytes of the seal also matter there.
	 */
	@Test
	void aKeyPerNodeCountsAsManyBytesAsACommonKey() {
		SecuritySettings sealed = SecuritySettings.DEFAULTS.withKey(KEY);
		Simulation common = twoZones(Simulation.builder()
			.config(GossipConfig.builder().security((open) -> sealed).build())
			.encryptsDatagrams(true));
		Simulation single = twoZones(Simulation.builder().security((name) -> sealed));
		assertThat(single.network().datagramsLost()).isEqualTo(common.network().datagramsLost()).isPositive();
		assertThat(single.statistics().bytesBetweenZones(TrafficClass.PROBE))
			.isEqualTo(common.statistics().bytesBetweenZones(TrafficClass.PROBE));
	}

	private static Simulation twoZones(SimulationBuilder builder) {
		LinkProfile narrow = LinkProfile.ofLatency(Duration.ofMillis(1)).withLargestDatagram(100);
		Simulation world = builder.nodes(6).zones(2).betweenZones(narrow).build();
		world.startConverged();
		world.run(Duration.ofSeconds(30));
		return world;
	}

	private static void sealAndOpen(int nodes) {
		Deployments deployments = new Deployments(nodes, SecuritySettings.DEFAULTS);
		deployments.deployAsBefore();
		deployments.deploy((both) -> both.withKey(KEY).withAcceptPlaintext(true));
		deployments.deploy((sealed) -> sealed.withKey(KEY));
		assertThat(deployments.drops(DropReason.NOT_ENCRYPTED)).as("second copies").isPositive();
		deployments.deploy((both) -> both.withKey(KEY).withAcceptPlaintext(true));
		deployments.deploy((open) -> open);
	}

	private static void changeKeyAndBack(int nodes) {
		Deployments deployments = new Deployments(nodes, SecuritySettings.DEFAULTS.withKey(KEY));
		deployments.deployAsBefore();
		deployments.deploy((both) -> both.withKey(NEW_KEY).withPreviousKey(KEY));
		deployments.deploy((fresh) -> fresh.withKey(NEW_KEY));
		assertThat(deployments.drops(DropReason.UNKNOWN_KEY)).as("second copies").isPositive();
		deployments.deploy((both) -> both.withKey(KEY).withPreviousKey(NEW_KEY));
		deployments.deploy((old) -> old.withKey(KEY));
	}

	/** A cluster whose nodes restart one after the other, with other keys each time. */
	private static final class Deployments {

		private final Map<String, SecuritySettings> deployed = new TreeMap<>();

		private final SecuritySettings first;

		private final Simulation world;

		private long usualSuspicions;

		Deployments(int nodes, SecuritySettings first) {
			this.first = first;
			LinkProfile lossy = LinkProfile.ofLatency(Duration.ofMillis(1)).withLoss(0.05);
			this.world = Worlds.up(Simulation.builder()
				.nodes(nodes)
				.withinZone(lossy)
				.security((name) -> this.deployed.getOrDefault(name, first)));
		}

		long drops(DropReason reason) {
			return this.world.statistics().drops(reason);
		}

		/** Restarts all nodes without a change, to count the usual suspicions. */
		void deployAsBefore() {
			this.usualSuspicions = restartAll(this.first);
		}

		void deploy(UnaryOperator<SecuritySettings> security) {
			assertThat(restartAll(security.apply(SecuritySettings.DEFAULTS))).as("suspicions")
				.isLessThanOrEqualTo(this.usualSuspicions + 2);
		}

		private long restartAll(SecuritySettings security) {
			long before = Worlds.count(this.world, MembershipEvent.Suspected.class);
			for (SimulatedNode node : this.world.nodes()) {
				this.deployed.put(node.name(), security);
				node.leave();
				assertThat(this.world.runUntil((now) -> !node.isRunning(), Duration.ofSeconds(30))).isTrue();
				node.start();
				this.world.run(Duration.ofSeconds(2));
			}
			assertThat(this.world.runUntil(Simulation::isConverged, Duration.ofMinutes(1))).isTrue();
			assertThat(Worlds.count(this.world, MembershipEvent.Failed.class)).as("failures").isZero();
			return Worlds.count(this.world, MembershipEvent.Suspected.class) - before;
		}

	}

}
