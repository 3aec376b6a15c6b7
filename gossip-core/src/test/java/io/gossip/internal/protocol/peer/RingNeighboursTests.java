package io.gossip.internal.protocol.peer;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

import io.gossip.MemberState;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.membership.TestMembers;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class RingNeighboursTests {

	@Test
	void updatedNeighboursEqualNewlyBuiltOnes() {
		for (long seed = 0; seed < 30; seed++) {
			Random random = new Random(seed);
			MembershipTable table = new MembershipTable(8);
			int self = table.add(TestMembers.member(1), MemberState.ALIVE, 1, 0);
			RingNeighbours rings = new RingNeighbours(table, (any) -> true, 1, 3, 8);
			for (int step = 0; step < 500; step++) {
				long id = 2L + random.nextInt(25);
				int slot = table.slotOf(id);
				if (slot == MembershipTable.NO_SLOT) {
					rings.include(table.add(TestMembers.member(id), MemberState.ALIVE, 1, 0));
				}
				else if (table.isLive(slot)) {
					table.setLiveness(slot, MemberState.FAILED, step, 0);
					rings.exclude(slot);
				}
				else {
					table.setLiveness(slot, MemberState.ALIVE, step, 0);
					rings.include(slot);
				}
				if (random.nextBoolean()) {
					RingNeighbours fresh = new RingNeighbours(table, (any) -> true, 1, 3, 8);
					for (int other = 0; other < table.slots(); other++) {
						if (other != self && table.isLive(other)) {
							fresh.include(other);
						}
					}
					assertThat(successors(rings)).as("seed %d step %d", seed, step).isEqualTo(successors(fresh));
					for (int other = 1; other < table.slots(); other++) {
						assertThat(rings.isObserved(other)).as("seed %d step %d slot %d", seed, step, other)
							.isEqualTo(fresh.isObserved(other));
						assertThat(rings.isObserved(other) && !table.isLive(other)).isFalse();
					}
				}
			}
		}
	}

	@Test
	void pushingToSuccessorsReachesEveryMember() {
		int members = 100;
		List<RingNeighbours> rings = new ArrayList<>();
		MembershipTable table = new MembershipTable(8);
		for (int i = 0; i < members; i++) {
			table.add(TestMembers.member(1000 + i), MemberState.ALIVE, 1, 0);
		}
		for (int i = 0; i < members; i++) {
			RingNeighbours ring = new RingNeighbours(table, (any) -> true, 1000 + i, 1, 1);
			for (int other = 0; other < members; other++) {
				if (other != i) {
					ring.include(other);
				}
			}
			rings.add(ring);
		}
		Set<Integer> reached = new HashSet<>(Set.of(0));
		Deque<Integer> next = new ArrayDeque<>(reached);
		while (!next.isEmpty()) {
			for (int slot : successors(rings.get(next.remove()))) {
				if (reached.add(slot)) {
					next.add(slot);
				}
			}
		}
		assertThat(reached).as("members reached along one ring").hasSize(members);
		for (int subject = 0; subject < members; subject++) {
			int observers = 0;
			for (RingNeighbours ring : rings) {
				observers += ring.isObserved(subject) ? 1 : 0;
			}
			assertThat(observers).as("the observers of member %d", subject).isOne();
		}
	}

	private static Set<Integer> successors(RingNeighbours rings) {
		int[] slots = new int[RingNeighbours.MAX_RINGS];
		int count = rings.successors(slots);
		Set<Integer> successors = new HashSet<>();
		for (int i = 0; i < count; i++) {
			assertThat(successors.add(slots[i])).as("successors are distinct").isTrue();
		}
		return successors;
	}

}
