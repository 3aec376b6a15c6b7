package io.gossip.internal.protocol.peer;

import java.util.HashSet;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

import io.gossip.MemberState;
import io.gossip.Zone;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.membership.TestMembers;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class RandomMembersTests {

	private final MembershipTable table = new MembershipTable(8);

	@Test
	void allLiveMembersAreChosenAndNoOthersWhileTheyFailAndReturn() {
		RandomMembers randomMembers = randomMembers(1, 30);
		Random random = new Random(1);
		for (int step = 0; step < 100; step++) {
			int slot = random.nextInt(30);
			boolean wasLive = this.table.isLive(slot);
			this.table.setLiveness(slot, wasLive ? MemberState.FAILED : MemberState.ALIVE, step, 0);
			if (!wasLive) {
				randomMembers.add(slot);
			}
			assertThat(IntStream.generate(randomMembers::any).limit(1000).distinct()).as("step %d", step)
				.hasSize(this.table.liveCount())
				.allMatch(this.table::isLive);
		}
	}

	@Test
	void aSampleHasDistinctLiveMembers() {
		RandomMembers randomMembers = randomMembers(3, 20);
		this.table.setLiveness(4, MemberState.LEFT, 1, 0);
		int[] slots = new int[16];
		boolean[] seen = new boolean[20];
		for (int round = 0; round < 500; round++) {
			int count = randomMembers.sample(slots, 3, 7);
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
		RandomMembers randomMembers = randomMembers(5, 60);
		int[] helpers = new int[3];
		int doubtful = 0;
		for (int round = 0; round < 1000; round++) {
			assertThat(randomMembers.sampleAcrossZones(helpers, 3, 7, (slot) -> slot >= 20)).isEqualTo(3);
			for (int helper : helpers) {
				doubtful += (helper >= 20) ? 1 : 0;
			}
		}
		// Two thirds of the members are doubtful, and each draw tries eight members.
		assertThat(doubtful).as("of 3,000").isLessThan(300);
		assertThat(randomMembers.sampleAcrossZones(helpers, 3, 7, (slot) -> true)).as("if all members are doubtful")
			.isEqualTo(3);
	}

	@ParameterizedTest
	@CsvSource({ "1, 1, 1", "1, 2, 2", "2, 2, 2", "1, 3, 3", "2, 3, 3" })
	void helpersAreFromTheSubjectsZoneThenFromOthers(int zoneOfSubject, int count, int zonesWanted) {
		RandomMembers randomMembers = new RandomMembers(this.table, (any) -> true, new SplittableRandom(7));
		for (int i = 0; i < 60; i++) {
			Zone zone = new Zone("zone-" + (1 + i % 3));
			int slot = this.table.add(TestMembers.member(i + 1, zone), MemberState.ALIVE, 1, 0);
			// The first member is this node itself, which it does not probe.
			if (i > 0) {
				randomMembers.add(slot);
			}
		}
		int subject = 2 + zoneOfSubject;
		int subjectZone = this.table.zone(subject);
		int[] slots = new int[3];
		int asWanted = 0;
		for (int round = 0; round < 1000; round++) {
			assertThat(randomMembers.sampleAcrossZones(slots, count, subject, (slot) -> false)).isEqualTo(count);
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
		RandomMembers randomMembers = randomMembers(9, 3);
		int[] slots = new int[2];
		int found = 0;
		for (int round = 0; round < 1000; round++) {
			found += randomMembers.sampleAcrossZones(slots, 2, 0, (slot) -> false);
		}
		assertThat(found).as("of 2,000").isGreaterThan(1990);
	}

	@Test
	void withoutOtherMembersNoneIsChosen() {
		RandomMembers randomMembers = new RandomMembers(this.table, (any) -> true, new SplittableRandom(1));
		assertThat(randomMembers.any()).isEqualTo(MembershipTable.NO_SLOT);
		assertThat(randomMembers.random()).isEqualTo(MembershipTable.NO_SLOT);
		assertThat(randomMembers.sample(new int[4], 4, 0)).isZero();
		int slot = this.table.add(TestMembers.member(1), MemberState.ALIVE, 1, 0);
		randomMembers.add(slot);
		assertThat(randomMembers.sample(new int[4], 4, slot)).isZero();
		assertThat(randomMembers.sample(new int[4], 4, MembershipTable.NO_SLOT)).isOne();
		this.table.setLiveness(slot, MemberState.FAILED, 1, 0);
		assertThat(randomMembers.any()).isEqualTo(MembershipTable.NO_SLOT);
	}

	private RandomMembers randomMembers(long seed, int members) {
		RandomMembers randomMembers = new RandomMembers(this.table, (any) -> true, new SplittableRandom(seed));
		for (int i = 1; i <= members; i++) {
			randomMembers.add(this.table.add(TestMembers.member(i), MemberState.ALIVE, 1, 0));
		}
		return randomMembers;
	}

}
