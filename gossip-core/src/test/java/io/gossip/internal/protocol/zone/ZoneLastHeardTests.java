package io.gossip.internal.protocol.zone;

import java.util.Collections;

import io.gossip.Address;
import io.gossip.MemberState;
import io.gossip.NodeId;
import io.gossip.Zone;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.membership.UnreachableZones;
import io.gossip.internal.protocol.wire.MemberRecord;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ZoneLastHeardTests {

	private final MembershipTable table = new MembershipTable(16);

	private final UnreachableZones zones = new UnreachableZones(this.table);

	private final ZoneLastHeard lastHeard = new ZoneLastHeard(this.zones);

	private int zone(String name, int members) {
		for (int i = 0; i < members; i++) {
			long id = this.table.size() + 1L;
			this.table.add(new MemberRecord(new NodeId(id), 1, "m" + id, Address.ofIpv4((int) id, 7946), new Zone(name),
					Collections.emptySortedMap(), 1, 1, 1), MemberState.ALIVE, 1, 0);
		}
		return this.table.zones().acquire(new Zone(name));
	}

	@Test
	void threePacketsMakeAZoneReachableAgain() {
		int zone = zone("zone", 10);
		this.zones.add(0, zone);
		this.lastHeard.onUnreachable(zone);
		assertThat(this.lastHeard.onHeard(1, zone)).isFalse();
		assertThat(this.lastHeard.onHeard(2, zone)).isFalse();
		assertThat(this.lastHeard.onHeard(3, zone)).isTrue();
		this.zones.remove(zone);
		assertThat(this.zones.contains(zone)).isFalse();
		assertThat(this.zones.isEmpty()).isTrue();
	}

	@Test
	void aZoneThatNeverSentAPacketCountsAsSilentAtAnyTime() {
		int zone = zone("zone", 10);
		assertThat(this.lastHeard.isHeardSince(Long.MIN_VALUE / 4, zone)).isFalse();
		this.lastHeard.onHeard(Long.MIN_VALUE / 4 + 1, zone);
		assertThat(this.lastHeard.isHeardSince(Long.MIN_VALUE / 4, zone)).isTrue();
		assertThat(this.lastHeard.isHeardSince(Long.MIN_VALUE / 4 + 1, zone)).isFalse();
	}

}
