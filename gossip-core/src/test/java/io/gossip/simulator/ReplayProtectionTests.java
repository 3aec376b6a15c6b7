package io.gossip.simulator;

import java.time.Duration;

import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.counters.DropReason;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.LinkSettings;
import io.gossip.simulator.internal.network.NetworkEncryption;
import io.gossip.simulator.internal.world.Node;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Nodes with a key, whose datagrams all arrive again up to 30 seconds later. */
class ReplayProtectionTests {

	private static final int SEEDS = 8;

	/** Returns how long all others need to find a crashed member. */
	private static Duration crash(long seed, double replay) {
		SimulatedCluster world = Worlds.up(SimulatedCluster.builder()
			.nodes(12)
			.seed(seed)
			.withinZone(LinkSettings.ofLatency(Duration.ofMillis(1)).withReplay(replay))
			.config(GossipConfig.builder().set(Settings.KEY, NetworkEncryption.KEY).build())
			.encryptsDatagrams(true));
		world.run(Duration.ofSeconds(35));
		assertThat(Worlds.count(world, MemberEvent.Suspected.class)).isZero();
		Node subject = world.node(5);
		subject.crash();
		Duration before = world.now();
		assertThat(world.runUntil(
				(all) -> Worlds.allOthers(all, subject, (node) -> node.stateOf(subject) == MemberState.FAILED),
				Duration.ofMinutes(1)))
			.isTrue();
		Duration found = world.now().minus(before);
		world.run(Duration.ofSeconds(35));
		assertThat(Worlds.allOthers(world, subject, (node) -> node.stateOf(subject) == MemberState.FAILED)).isTrue();
		assertThat(world.statistics().drops(DropReason.REPLAYED) > 1000).isEqualTo(replay > 0);
		return found;
	}

	@Test
	void aCrashedMemberIsFoundAsFastAsWithoutRepeatedDatagrams() {
		Duration usual = Duration.ZERO;
		Duration repeated = Duration.ZERO;
		for (long seed = 1; seed <= SEEDS; seed++) {
			usual = usual.plus(crash(seed, 0));
			repeated = repeated.plus(crash(seed, 1));
		}
		// The two networks draw different random delays.
		assertThat(repeated.toMillis()).isLessThan(usual.toMillis() * 11 / 10);
	}

}
