package io.gossip.simulator;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;

import io.gossip.MemberEvent;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.diagnostics.Diagnostics;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.SimulatedClusterBuilder;
import io.gossip.simulator.internal.network.LinkSettings;
import io.gossip.simulator.internal.network.NetworkEncryption;
import io.gossip.simulator.internal.world.Node;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Rolling deployments that change the keys of a cluster, while one datagram in twenty is
 * lost.
 */
class KeyRotationTests {

	private static final String KEY = NetworkEncryption.KEY;

	private static final String NEW_KEY = Base64.getEncoder()
		.encodeToString("another key, which is also open.".getBytes(StandardCharsets.US_ASCII));

	@Test
	void turningEncryptionOnAndOffAmongTwelveNodesCausesNoFailure() {
		encryptAndDecrypt(12);
	}

	@Test
	void changingTheKeyOfTwelveNodesAndBackCausesNoFailure() {
		changeKeyAndBack(12);
	}

	@Test
	@Tag("scale")
	void turningEncryptionOnAndOffAmongFiftyNodesCausesNoFailure() {
		encryptAndDecrypt(50);
	}

	@Test
	@Tag("scale")
	void changingTheKeyOfFiftyNodesAndBackCausesNoFailure() {
		changeKeyAndBack(50);
	}

	/**
	 * Datagrams between the zones are short, so the overhead of encryption also matters
	 * there.
	 */
	@Test
	void aKeyPerNodeCountsAsManyBytesAsACommonKey() {

		SimulatedCluster common = twoZones(SimulatedCluster.builder()
			.config(GossipConfig.builder().set(Settings.KEY, KEY).build())
			.encryptsDatagrams(true));
		SimulatedCluster single = twoZones(SimulatedCluster.builder()
			.configure((node, config) -> config.set(Settings.KEY, KEY))
			.encryptsDatagrams(true));
		assertThat(single.network().datagramsLost()).isEqualTo(common.network().datagramsLost()).isPositive();
		assertThat(single.statistics().bytesBetweenZones(TrafficClass.PROBE))
			.isEqualTo(common.statistics().bytesBetweenZones(TrafficClass.PROBE));
	}

	private static SimulatedCluster twoZones(SimulatedClusterBuilder builder) {
		LinkSettings narrow = LinkSettings.ofLatency(Duration.ofMillis(1)).withLargestDatagram(100);
		SimulatedCluster world = builder.nodes(6).zones(2).betweenZones(narrow).build();
		world.startConverged();
		world.nodes().forEach((node) -> node.replaceMetadata(Map.of("too", "long for this link")));
		world.run(Duration.ofSeconds(30));
		return world;
	}

	private static void encryptAndDecrypt(int nodes) {
		Deployments deployments = new Deployments(nodes, (open) -> open.set(Settings.KEY, null));
		deployments.deployAsBefore();
		deployments.deploy((both) -> both.set(Settings.KEY, KEY).set(Settings.ACCEPT_PLAINTEXT, true));
		deployments.deploy((encrypted) -> encrypted.set(Settings.KEY, KEY));
		assertThat(deployments.drops(DropReason.NOT_ENCRYPTED)).as("second copies").isPositive();
		deployments.deploy((both) -> both.set(Settings.KEY, KEY).set(Settings.ACCEPT_PLAINTEXT, true));
		deployments.deploy((open) -> open.set(Settings.KEY, null));
	}

	private static void changeKeyAndBack(int nodes) {
		Deployments deployments = new Deployments(nodes, (old) -> old.set(Settings.KEY, KEY));
		deployments.deployAsBefore();
		deployments.deploy((both) -> both.set(Settings.KEY, NEW_KEY).set(Settings.PREVIOUS_KEY, KEY));
		deployments.deploy((fresh) -> fresh.set(Settings.KEY, NEW_KEY));
		assertThat(deployments.drops(DropReason.UNKNOWN_KEY)).as("second copies").isPositive();
		deployments.deploy((both) -> both.set(Settings.KEY, KEY).set(Settings.PREVIOUS_KEY, NEW_KEY));
		deployments.deploy((old) -> old.set(Settings.KEY, KEY));
	}

	/** A cluster whose nodes restart one after the other, with other keys each time. */
	private static final class Deployments {

		private final Map<String, Consumer<GossipConfig.Builder>> deployed = new TreeMap<>();

		private final Consumer<GossipConfig.Builder> first;

		private final SimulatedCluster world;

		private long usualSuspicions;

		Deployments(int nodes, Consumer<GossipConfig.Builder> first) {
			this.first = first;
			LinkSettings lossy = LinkSettings.ofLatency(Duration.ofMillis(1)).withLoss(0.05);
			this.world = Worlds.up(SimulatedCluster.builder()
				.nodes(nodes)
				.withinZone(lossy)
				.configure((node, config) -> this.deployed.getOrDefault(node.name(), first).accept(config))
				.encryptsDatagrams(true));
		}

		long drops(DropReason reason) {
			return this.world.statistics().drops(reason);
		}

		/** Restarts all nodes without a change, to count the usual suspicions. */
		void deployAsBefore() {
			this.usualSuspicions = restartAll(this.first);
		}

		void deploy(Consumer<GossipConfig.Builder> security) {
			assertThat(restartAll(security)).as("suspicions").isLessThanOrEqualTo(this.usualSuspicions + 2);
		}

		private long restartAll(Consumer<GossipConfig.Builder> security) {
			long before = Worlds.count(this.world, MemberEvent.Suspected.class);
			for (Node node : this.world.nodes()) {
				this.deployed.put(node.name(), security);
				node.leave();
				assertThat(this.world.runUntil((now) -> !node.isRunning(), Duration.ofSeconds(30))).isTrue();
				node.start();
				this.world.run(Duration.ofSeconds(2));
			}
			assertThat(this.world.runUntil(SimulatedCluster::isConverged, Duration.ofMinutes(1))).isTrue();
			assertThat(Worlds.count(this.world, MemberEvent.Failed.class)).as("failures").isZero();
			return Worlds.count(this.world, MemberEvent.Suspected.class) - before;
		}

	}

	@Test
	void thePendingMembersAreExactWithinSecondsAmongSixtyMembers() {
		String old = "AwoRGB8mLTQ7QklQV15lbHN6gYiPlp2kq7K5wMfO1dw=";
		String next = "BwoRGB8mLTQ7QklQV15lbHN6gYiPlp2kq7K5wMfO1dw=";
		SimulatedCluster world = SimulatedCluster.builder()
			.nodes(60)
			.config(GossipConfig.builder().set(Settings.KEY, old).build())
			.configure((node, config) -> {
				if (node.index() != 7) {
					config.set(Settings.KEY, next).set(Settings.PREVIOUS_KEY, old);
				}
			})
			.build();
		Diagnostics observer = world.node(59).gossipNode().diagnostics();
		world.startAll();
		world.run(Duration.ofSeconds(5));
		assertThat(observer.security().pendingMembers()).containsExactly(world.node(7).name());
	}

}
