package io.gossip.internal.feature.ownership;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.IntStream;

import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.ServiceMetadata;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

/** Tests which member owns a key. */
class KeyOwnerTests {

	private static final int KEYS = 100_000;

	private static ClusterView view(List<Member> members) {
		return view(members, MemberState.ALIVE);
	}

	private static ClusterView view(List<Member> members, MemberState firstState) {
		return ClusterView.of(IntStream.range(0, members.size())
			.mapToObj((i) -> new MemberStatus(members.get(i), (i == 0) ? firstState : MemberState.ALIVE, 1))
			.toArray(MemberStatus[]::new));
	}

	private static List<Member> members(int count) {
		return IntStream.range(0, count).mapToObj((i) -> Member.of("node-" + i, "10.0.0.7:7946")).toList();
	}

	private static Member owner(ClusterView view, int key) {
		return KeyOwner.among(view.members(), "key-" + key).orElseThrow();
	}

	@Tag("slow")
	@Test
	void ifOneOfTenLeavesATenthOfTheKeysMoveAndNoOthers() {
		List<Member> members = members(10);
		ClusterView before = view(members);
		for (Member leaver : members) {
			ClusterView after = view(members.stream().filter((member) -> member != leaver).toList());
			int moved = 0;
			for (int key = 0; key < KEYS; key++) {
				Member owner = owner(before, key);
				if (owner.equals(leaver)) {
					moved++;
				}
				else {
					assertThat(owner(after, key)).isSameAs(owner);
				}
			}
			assertThat((double) moved / KEYS).as("%s leaves", leaver).isCloseTo(0.1, within(0.01));
		}
	}

	@Test
	void theOrderOfMembersAndSuspicionsDoNotChangeTheOwner() {
		List<Member> members = new ArrayList<>(members(7));
		ClusterView one = view(members);
		ClusterView suspecting = view(members, MemberState.SUSPECT);
		Collections.shuffle(members, new Random(1));
		ClusterView other = view(members);
		assertThat(other.hash()).isEqualTo(one.hash()).isEqualTo(suspecting.hash());
		for (int key = 0; key < 1000; key++) {
			assertThat(owner(other, key)).isEqualTo(owner(one, key)).isEqualTo(owner(suspecting, key));
		}
	}

	@Test
	void aFailedMemberOwnsNothingAndAnEmptyViewHasNoOwner() {
		Member only = Member.of("a", "10.0.0.7:1",
				Map.of(ServiceMetadata.SERVICE, "orders", ServiceMetadata.OWNERSHIP, "keys"));
		assertThat(KeyOwner.of(view(List.of(only)), "orders", "a")).contains(only);
		assertThat(KeyOwner.of(ClusterView.of(new MemberStatus(only, MemberState.FAILED, 1)), "orders", "a")).isEmpty();
		assertThat(KeyOwner.of(ClusterView.of(), "orders", "a")).isEmpty();
	}

	@Test
	void anInstanceOfAServiceThatUsesOwnershipOwnsItsKeys() {
		Member order = Member.of("a", "10.0.0.7:1",
				Map.of(ServiceMetadata.SERVICE, "orders", ServiceMetadata.OWNERSHIP, "keys"));
		ClusterView view = view(List.of(order,
				Member.of("b", "10.0.0.7:2",
						Map.of(ServiceMetadata.SERVICE, "quotes", ServiceMetadata.OWNERSHIP, "keys")),
				Member.of("c", "10.0.0.7:3", Map.of(ServiceMetadata.SERVICE, "orders"))));
		for (int key = 0; key < 20; key++) {
			assertThat(KeyOwner.of(view, "orders", "key-" + key)).contains(order);
		}
		assertThat(KeyOwner.of(view, "other", "a")).isEmpty();
	}

}
