package io.gossip.internal.protocol.antientropy;

import java.util.Random;

import io.gossip.MemberState;
import io.gossip.internal.protocol.membership.MembershipTable;
import io.gossip.internal.protocol.membership.TestMembers;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class DigestTreeTests {

	private static final int ALL = 0xFFFF;

	@Test
	void theChosenLeavesFillTheAvailableRoom() {
		for (long seed = 0; seed < Sweep.Cases.size(40, 200); seed++) {
			Random random = new Random(seed);
			DigestTree tree = treeOf(random.nextInt(4000), random);
			int prefix = random.nextInt(DigestTree.WIDTH);
			int leaves = 1 + random.nextInt(ALL);
			int room = random.nextInt(300);
			int chosen = tree.fitting(prefix, leaves, random.nextInt(DigestTree.WIDTH), room);
			assertThat(chosen & ~leaves).as("seed %d: only requested leaves", seed).isZero();
			assertThat(chosen).as("seed %d: at least one leaf", seed).isNotZero();
			int left = room - tree.size(prefix, chosen);
			if (Integer.bitCount(chosen) > 1) {
				assertThat(left).as("seed %d", seed).isNotNegative();
			}
			for (int bit = 1; bit < ALL; bit <<= 1) {
				if ((leaves & ~chosen & bit) != 0) {
					assertThat(tree.size(prefix, bit)).as("seed %d", seed).isGreaterThan(left);
				}
			}
		}
	}

	@Test
	void everyLeafIsChosenForSomeStartingPoint() {
		DigestTree tree = treeOf(4000, new Random(1));
		int seen = 0;
		for (int first = 0; first < DigestTree.WIDTH; first++) {
			seen |= tree.fitting(3, ALL, first, 0);
		}
		assertThat(seen).isEqualTo(ALL);
	}

	@Test
	void theTreeFollowsTheTableAndTheSalt() {
		MembershipTable table = new MembershipTable(8);
		DigestTree tree = new DigestTree(table);
		int leaf = DigestTree.leafOf(7);
		int slot = table.add(TestMembers.member(7, 1, 1), MemberState.ALIVE, 1, 0);
		int unsalted = tree.hash(0, 0, leaf / 16);
		assertThat(tree.size(leaf / 16, 1 << leaf % 16)).isOne();
		tree.salt(5);
		assertThat(tree.hash(0, 0, leaf / 16)).isNotEqualTo(unsalted).isEqualTo(tree.recordHash(slot));
		table.remove(slot);
		assertThat(tree.size(leaf / 16, ALL)).isZero();
	}

	private static DigestTree treeOf(int members, Random random) {
		MembershipTable table = new MembershipTable(8);
		for (int i = 0; i < members; i++) {
			table.add(TestMembers.member(random.nextLong(), 1, 1), MemberState.ALIVE, 1, 0);
		}
		return new DigestTree(table);
	}

}
