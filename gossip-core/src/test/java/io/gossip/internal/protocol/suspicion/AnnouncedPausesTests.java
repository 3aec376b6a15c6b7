package io.gossip.internal.protocol.suspicion;

import java.time.Duration;
import java.util.Collections;
import java.util.SplittableRandom;

import io.gossip.Address;
import io.gossip.ClusterEvent;
import io.gossip.MemberState;
import io.gossip.NodeId;
import io.gossip.Zone;
import io.gossip.config.GossipConfig;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.counters.DropReason;
import io.gossip.internal.counters.TrafficClass;
import io.gossip.internal.protocol.Effects;
import io.gossip.internal.protocol.GossipMessage;
import io.gossip.internal.protocol.Lifecycle;
import io.gossip.internal.protocol.NodeContext;
import io.gossip.internal.protocol.Timers;
import io.gossip.internal.protocol.membership.MemberTimes;
import io.gossip.internal.protocol.membership.MembershipState;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.membership.Suspicions;
import io.gossip.internal.protocol.membership.UnreachableZones;
import io.gossip.internal.protocol.send.ByteBudgets;
import io.gossip.internal.protocol.send.MemberMessages;
import io.gossip.internal.protocol.send.Outbox;
import io.gossip.internal.protocol.send.PeerVersions;
import io.gossip.internal.protocol.send.Tunnels;
import io.gossip.internal.protocol.send.Updates;
import io.gossip.internal.protocol.wire.MemberRecord;
import io.gossip.internal.protocol.wire.PacketEncoder;
import io.gossip.internal.protocol.wire.PacketScratch;
import io.gossip.internal.protocol.wire.VersionRange;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class AnnouncedPausesTests {

	private static final long SECOND = 1_000_000_000L;

	private final MembershipTable table = new MembershipTable(16);

	private final Counters counters = new Counters();

	private final AnnouncedPauses pauses = pauses();

	private AnnouncedPauses pauses() {
		GossipConfig config = GossipConfig.defaults();
		Timers timers = new Timers();
		NodeContext node = new NodeContext(config, 1, 1, 1, new SplittableRandom(1), new NoEffects(), this.counters,
				timers, new Lifecycle(timers), /* encryptsDatagrams= */ false);
		for (int id = 1; id <= 100; id++) {
			this.table.add(new MemberRecord(new NodeId(id), 7, "m" + id, Address.ofIpv4(id, 7946), Zone.NONE,
					Collections.emptySortedMap(), 1, 1, 1), MemberState.ALIVE, 3, 0);
		}
		ByteBudgets budgets = new ByteBudgets(config, this.counters, node.lifecycle());
		PacketEncoder encoder = new PacketEncoder(new PacketScratch(2048), 1);
		MemberMessages messages = new MemberMessages(new MembershipState(this.table, new MemberTimes(this.table),
				new UnreachableZones(this.table), new Suspicions(1)), encoder);
		Outbox outbox = new Outbox(node, this.table, new Updates(node, this.table, messages, budgets), budgets, encoder,
				messages, new Tunnels(this.table, false), new PeerVersions(VersionRange.CURRENT, this.table));
		return new AnnouncedPauses(node, this.table, budgets, outbox);
	}

	private void announce(long nowNanos, int slot, int number, int leftMillis) {
		this.pauses.onAnnounced(nowNanos, true, slot + 1L, 3, 7, number, leftMillis);
	}

	@Test
	void aPauseEndsWithTheIncarnationOfItsMember() {
		announce(0, 5, 1, 1000);
		assertThat(this.pauses.isAnnounced(5)).isTrue();
		assertThat(this.pauses.isAnnounced(6)).isFalse();
		this.table.setLiveness(5, MemberState.ALIVE, 4, 0);
		assertThat(this.pauses.isAnnounced(5)).isFalse();
	}

	@Test
	void aRepeatedAnnouncementDoesNotExtendThePause() {
		announce(0, 5, 2, 1000);
		announce(SECOND / 2, 5, 2, 1000);
		announce(SECOND / 2, 5, 1, 9000);
		assertThat(this.pauses.endNanos(5)).isEqualTo(SECOND);
		assertThat(this.pauses.size()).isOne();
		announce(SECOND / 2, 5, 3, 1000);
		assertThat(this.pauses.endNanos(5)).isEqualTo(SECOND / 2 + SECOND);
		assertThat(this.pauses.size()).isOne();
	}

	@Test
	void theNumberOfPausesIsLimitedAndEndedOnesMakeRoom() {
		for (int slot = 1; slot <= AnnouncedPauses.MAX_PAUSES; slot++) {
			announce(0, slot, 1, 1000 + slot);
		}
		announce(0, 99, 1, 5000);
		assertThat(this.counters.drops(DropReason.PAUSES_LIMIT)).isOne();
		assertThat(this.pauses.isAnnounced(99)).isFalse();
		announce(Duration.ofMillis(1001).toNanos(), 99, 1, 5000);
		assertThat(this.pauses.isAnnounced(99)).isTrue();
		assertThat(this.pauses.isAnnounced(1)).isFalse();
		assertThat(this.pauses.isAnnounced(2)).isTrue();
	}

	/** A world on which nothing acts. */
	private static final class NoEffects implements Effects {

		@Override
		public void sendDatagram(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length) {
		}

		@Override
		public void sendFrame(Address to, TrafficClass trafficClass, byte[] buffer, int offset, int length) {
		}

		@Override
		public void emit(ClusterEvent event) {
		}

		@Override
		public void deliver(GossipMessage message) {
		}

	}

}
