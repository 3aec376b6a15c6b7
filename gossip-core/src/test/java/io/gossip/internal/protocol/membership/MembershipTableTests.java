package io.gossip.internal.protocol.membership;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import io.gossip.Address;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.internal.protocol.antientropy.DigestTree;
import io.gossip.internal.protocol.wire.MemberRecord;
import io.gossip.testing.Sweep;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

class MembershipTableTests {

	@Test
	void theTableAgreesWithASimpleModelAfterAnyOperations() {
		for (long seed = 0; seed < Sweep.Cases.size(3, 20); seed++) {
			Random random = new Random(seed);
			MembershipTable table = new MembershipTable(1);
			DigestTree tree = new DigestTree(table);
			Map<Long, Held> model = new HashMap<>();
			int most = 0;
			for (int step = 0; step < 4000; step++) {
				// Use adjacent and distant ids. The table grows and shrinks in turns.
				long id = (random.nextBoolean() ? 1 : 0x1_0000_0001L) * (1 + random.nextInt(300));
				boolean shrinking = step / 500 % 2 == 1;
				change(random, table, model, id, shrinking);
				most = Math.max(most, model.size());
				if (step % 50 == 0) {
					check(seed, table, tree, model);
				}
			}
			check(seed, table, tree, model);
			assertThat(table.slots()).as("slots are reused").isEqualTo(most);
		}
	}

	@Test
	void aMemberThatHasMovedIsFoundOnlyAtItsNewAddress() {
		MembershipTable table = new MembershipTable(1);
		Member before = TestMembers.member(1);
		Address address = Address.ofIpv4(77, 7946);
		int slot = table.add(before, MemberState.ALIVE, 1, 0);
		table.setMember(slot,
				new MemberRecord(before.id(), 1, before.name(), address, before.zone(), before.metadata(), 2, 1, 1));
		assertThat(table.findAt(address, table::isLive)).isEqualTo(slot);
		assertThat(table.findAt(before.address(), table::isLive)).isEqualTo(MembershipTable.NO_SLOT);
	}

	private static void change(Random random, MembershipTable table, Map<Long, Held> model, long id,
			boolean shrinking) {
		int slot = table.slotOf(id);
		MemberState state = MemberState.of(random.nextInt(4));
		int incarnation = random.nextInt(100);

		long version = table.version();
		if (slot == MembershipTable.NO_SLOT) {
			if (shrinking && random.nextInt(3) > 0) {
				return;
			}
			Member member = TestMembers.member(id, random.nextInt(3), 1);
			assertThat(table.add(member, state, incarnation, 5)).isEqualTo(table.slotOf(id));
			model.put(id, new Held(member, state, incarnation, member.startId()));
		}
		else if (random.nextInt(shrinking ? 2 : 6) == 0) {
			table.remove(slot);
			assertThat(table.isUsed(slot)).isFalse();
			assertThat(table.isLive(slot)).isFalse();
			model.remove(id);
		}
		else if (random.nextBoolean()) {
			table.setLiveness(slot, state, incarnation, 6);
			model.computeIfPresent(id, (key, held) -> new Held(held.member, state, incarnation, held.startId));
		}
		else {
			Member member = TestMembers.member(id, random.nextInt(3), 1 + random.nextInt(100));
			table.setMember(slot, member);
			model.computeIfPresent(id, (key, held) -> new Held(member, held.state, held.incarnation, member.startId()));
		}
		assertThat(table.version()).isGreaterThan(version);
	}

	private static void check(long seed, MembershipTable table, DigestTree tree, Map<Long, Held> model) {
		long hash = 0;
		int[] counts = new int[4];
		long[] leaves = new long[DigestTree.LEAVES];
		int[] sizes = new int[DigestTree.LEAVES];
		for (Map.Entry<Long, Held> entry : model.entrySet()) {
			Held held = entry.getValue();
			int slot = table.slotOf(entry.getKey());
			assertThat(slot).as("seed %d: the slot of %d", seed, entry.getKey()).isNotNegative();
			assertThat(table.id(slot)).isEqualTo(entry.getKey());
			assertThat(new Held(table.member(slot), table.state(slot), table.incarnation(slot), table.startId(slot)))
				.isEqualTo(held);
			assertThat(MemberRecord.isIdentical(table.member(slot), held.member)).isTrue();
			assertThat(table.isLive(slot)).isEqualTo(held.state.isLive());

			assertThat(table.findAt(held.member.address(), (each) -> each == slot)).isEqualTo(slot);
			counts[held.state.ordinal()]++;
			if (held.state.isLive()) {
				hash ^= ViewHash.part(held.member);
				leaves[DigestTree.leafOf(entry.getKey())] ^= ViewHash.ofRecord((MemberRecord) held.member,
						held.incarnation, 0);
				sizes[DigestTree.leafOf(entry.getKey())]++;
				assertThat(tree.recordHash(table.slotOf(entry.getKey())))
					.isEqualTo(ViewHash.ofRecord((MemberRecord) held.member, held.incarnation, 0));
			}
		}
		assertThat(table.viewHash()).as("seed %d", seed).isEqualTo(hash);
		assertThat(table.size()).isEqualTo(model.size());
		for (MemberState state : MemberState.values()) {
			assertThat(table.count(state)).isEqualTo(counts[state.ordinal()]);
		}
		for (int prefix = 0; prefix < DigestTree.WIDTH; prefix++) {
			long inner = 0;
			for (int child = 0; child < DigestTree.WIDTH; child++) {
				long leaf = leaves[prefix * DigestTree.WIDTH + child];
				inner ^= leaf;
				assertThat(tree.hash(1, prefix, child)).isEqualTo((int) leaf);
				assertThat(tree.size(prefix, 1 << child)).isEqualTo(sizes[prefix * DigestTree.WIDTH + child]);
			}
			assertThat(tree.hash(0, 0, prefix)).isEqualTo((int) inner);
		}
		assertThat(table.slotOf(999_999_999L)).isEqualTo(MembershipTable.NO_SLOT);
	}

	@Test
	void theViewHashDoesNotDependOnTheOrderOfChanges() {
		List<Long> ids = new ArrayList<>();
		for (long id = 1; id <= 200; id++) {
			ids.add(id);
		}
		MembershipTable first = fill(ids);
		Collections.shuffle(ids, new Random(3));
		MembershipTable second = fill(ids);
		assertThat(first.viewHash()).isEqualTo(second.viewHash()).isNotZero();
		second.setLiveness(second.slotOf(7), MemberState.SUSPECT, 9, 0);
		assertThat(second.viewHash()).as("a suspicion does not change the hash").isEqualTo(first.viewHash());
		second.setLiveness(second.slotOf(7), MemberState.FAILED, 9, 0);
		assertThat(second.viewHash()).isNotEqualTo(first.viewHash());
		second.setLiveness(second.slotOf(7), MemberState.ALIVE, 10, 0);
		assertThat(second.viewHash()).isEqualTo(first.viewHash());
		second.setMember(second.slotOf(7), TestMembers.member(7, 1, 2));
		assertThat(second.viewHash()).isNotEqualTo(first.viewHash());
	}

	@Test
	void onlyChunksThatChangedAreDirty() {
		MembershipTable table = new MembershipTable(8);
		int members = 70 * MembershipTable.CHUNK_SLOTS;
		for (long id = 1; id <= members; id++) {
			table.add(TestMembers.member(id), MemberState.ALIVE, 1, 0);
		}
		for (int chunk = 0; chunk < 70; chunk++) {
			assertThat(table.takeDirtyChunk(chunk)).isTrue();
			assertThat(table.takeDirtyChunk(chunk)).isFalse();
		}
		for (int changed : new int[] { 0, 1, 63, 64, 69 }) {
			table.setLiveness(changed * MembershipTable.CHUNK_SLOTS + 5, MemberState.SUSPECT, 1, 0);
			for (int chunk = 0; chunk < 70; chunk++) {
				assertThat(table.takeDirtyChunk(chunk)).as("chunk %d after a change of %d", chunk, changed)
					.isEqualTo(chunk == changed);
			}
		}
	}

	@Test
	void aMemberCannotBeAddedTwiceAndAFreeSlotHasNoMember() {
		MembershipTable table = new MembershipTable(8);
		int slot = table.add(TestMembers.member(5), MemberState.ALIVE, 1, 0);
		assertThatThrownBy(() -> table.add(TestMembers.member(5), MemberState.ALIVE, 1, 0))
			.isInstanceOf(IllegalStateException.class);
		table.remove(slot);
		assertThatThrownBy(() -> table.member(slot)).isInstanceOf(IllegalStateException.class);
		assertThat(table.viewHash()).isZero();
	}

	private static MembershipTable fill(List<Long> ids) {
		MembershipTable table = new MembershipTable(8);
		for (long id : ids) {
			table.add(TestMembers.member(id), MemberState.ALIVE, 1, 0);
		}
		return table;
	}

	private record Held(Member member, MemberState state, int incarnation, int startId) {
	}

}
