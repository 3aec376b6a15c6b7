package io.gossip.internal.protocol.join;

import java.util.SplittableRandom;

import io.gossip.MemberState;
import io.gossip.Zone;
import io.gossip.internal.protocol.membership.MemberTimes;
import io.gossip.internal.protocol.membership.MembershipState;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.membership.ScatteredSlots;
import io.gossip.internal.protocol.membership.Suspicions;
import io.gossip.internal.protocol.membership.TestMembers;
import io.gossip.internal.protocol.membership.UnreachableZones;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class PingSweepTests {

	@Test
	void silentMembersNoLongerCountOnceTheirZoneIsKnownToBeUnreachable() {
		MembershipTable table = new MembershipTable(8);
		MemberTimes times = new MemberTimes(table);
		UnreachableZones zones = new UnreachableZones(table);
		for (int id = 1; id <= 5; id++) {
			table.add(TestMembers.member(id, new Zone((id <= 2) ? "near" : "far")), MemberState.ALIVE, 1, 0);
		}
		PingSweep sweep = new PingSweep(new MembershipState(table, times, zones, new Suspicions(8)), null);
		sweep.begin(0, ScatteredSlots.of(table.slots(), new SplittableRandom(1)), table::isLive);
		times.heard(0, table.slotOf(2));
		assertThat(sweep.answeredShare(0)).isEqualTo(0.25);

		zones.add(0, table.zone(table.slotOf(3)));

		assertThat(sweep.answeredShare(0)).isEqualTo(1);
	}

}
