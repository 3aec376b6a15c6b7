package io.gossip.protocol.peer;

import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

import io.gossip.MemberState;
import io.gossip.Zone;
import io.gossip.protocol.membership.MembershipTable;
import io.gossip.protocol.membership.RecordListener;
import io.gossip.protocol.membership.TestMembers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class ProbeOrderTest {

	private final MembershipTable table = new MembershipTable(8, RecordListener.NONE);

	@Test
	void allLiveMembersAreChosenAndNoOthersWhileTheyFailAndReturn() {
		ProbeOrder order = order(1, 30);
		Random random = new Random(1);
		for (int step = 0; step < 100; step++) {
			int slot = random.nextInt(30);
			boolean wasIn = this.table.isIn(slot);
			this.table.setLiveness(slot, wasIn ? MemberState.FAILED : MemberState.ALIVE, step, 1, 0);
			if (!wasIn) {
				order.add(slot);
			}
			assertThat(IntStream.generate(order::any).limit(1000).distinct()).as("step %d", step)
				.hasSize(this.table.sizeIn())
				.allMatch(this.table::isIn);
		}
	}

	@Test
	void aSampleHasDistinctLiveMembers() {
		ProbeOrder order = order(3, 20);
		this.table.setLiveness(4, MemberState.LEFT, 1, 1, 0);
		int[] slots = new int[16];
		boolean[] seen = new boolean[20];
		for (int round = 0; round < 500; round++) {
			int count = order.sample(slots, 3, 7);
			assertThat(count).isEqualTo(3);
			Set<Integer> distinct = new HashSet<>();
			for (int i = 0; i < count; i++) {
				distinct.add(slots[i]);
				seen[slots[i]] = true;
			}
			assertThat(distinct).hasSize(3).doesNotContain(4, 7);
		}
		for (int slot = 0; slot < 20; slot++) {
			assertThat(seen[slot]).as("slot %d", slot).isEqualTo(slot != 4 && slot != 7);
		}
	}

	@Test
	void doubtfulMembersAreChosenOnlyIfThereAreHardlyAnyOthers() {
		ProbeOrder order = order(5, 60);
		int[] helpers = new int[3];
		int doubtful = 0;
		for (int round = 0; round < 1000; round++) {
			assertThat(order.sampleAcrossZones(helpers, 3, 7, (slot) -> slot >= 20)).isEqualTo(3);
			for (int helper : helpers) {
				doubtful += (helper >= 20) ? 1 : 0;
			}
		}
		// Two thirds of the members are doubtful, and each draw tries eight members.
		assertThat(doubtful).as("of 3,000").isLessThan(300);
		assertThat(order.sampleAcrossZones(helpers, 3, 7, (slot) -> true)).as("if all members are doubtful")
			.isEqualTo(3);
	}

	@ParameterizedTest
	@CsvSource({ "1, 1, 1", "1, 2, 2", "2, 2, 2", "1, 3, 3", "2, 3, 3" })
	void helpersAreFromTheSubjectsZoneThenFromOthers(int zoneOfSubject, int count, int zonesWanted) {
		ProbeOrder order = new ProbeOrder(this.table, (any) -> true, new SplittableRandom(7));
		for (int i = 0; i < 60; i++) {
			Zone zone = new Zone("zone-" + (1 + i % 3));
			int slot = this.table.add(TestMembers.member(i + 1, zone), MemberState.ALIVE, 1, 1, 0);
			// The first member is this node itself, which it does not probe.
			if (i > 0) {
				order.add(slot);
			}
		}
		int subject = 2 + zoneOfSubject;
		int subjectZone = this.table.zone(subject);
		int[] slots = new int[3];
		int asWanted = 0;
		for (int round = 0; round < 1000; round++) {
			assertThat(order.sampleAcrossZones(slots, count, subject, (slot) -> false)).isEqualTo(count);
			Set<Integer> zones = new HashSet<>();
			for (int i = 0; i < count; i++) {
				assertThat(slots[i]).isNotEqualTo(subject);
				zones.add(this.table.zone(slots[i]));
			}
			asWanted += (zones.contains(subjectZone) && zones.size() >= zonesWanted) ? 1 : 0;
		}
		assertThat(asWanted).as("of 1,000").isGreaterThan(750);
	}

	@Test
	void inAClusterOfFourBothPossibleHelpersAreFound() {
		ProbeOrder order = order(9, 3);
		int[] slots = new int[2];
		int found = 0;
		for (int round = 0; round < 1000; round++) {
			found += order.sampleAcrossZones(slots, 2, 0, (slot) -> false);
		}
		assertThat(found).as("of 2,000").isGreaterThan(1990);
	}

	@Test
	void withoutOtherMembersNoneIsChosen() {
		ProbeOrder order = new ProbeOrder(this.table, (any) -> true, new SplittableRandom(1));
		assertThat(order.any()).isEqualTo(MembershipTable.NO_SLOT);
		assertThat(order.random()).isEqualTo(MembershipTable.NO_SLOT);
		assertThat(order.sample(new int[4], 4, 0)).isZero();
		int slot = this.table.add(TestMembers.member(1), MemberState.ALIVE, 1, 1, 0);
		order.add(slot);
		assertThat(order.sample(new int[4], 4, slot)).isZero();
		assertThat(order.sample(new int[4], 4, MembershipTable.NO_SLOT)).isOne();
		this.table.setLiveness(slot, MemberState.FAILED, 1, 1, 0);
		assertThat(order.any()).isEqualTo(MembershipTable.NO_SLOT);
	}

	private ProbeOrder order(long seed, int members) {
		ProbeOrder order = new ProbeOrder(this.table, (any) -> true, new SplittableRandom(seed));
		for (int i = 1; i <= members; i++) {
			order.add(this.table.add(TestMembers.member(i), MemberState.ALIVE, 1, 1, 0));
		}
		return order;
	}

}
