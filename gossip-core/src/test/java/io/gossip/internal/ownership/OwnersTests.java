package io.gossip.internal.ownership;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.gossip.ClusterView;
import io.gossip.GossipException;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.OwnerChanged;
import io.gossip.config.GossipConfig;
import io.gossip.internal.runtime.LocalGossipCluster;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Tests when a new owner may begin, and which events tell of it. */
class OwnersTests {

	private static final Member SELF = member("self", "orders");

	private static final Member OTHER = member("other", "orders");

	private static final ClusterView BOTH = view(SELF, OTHER);

	private static final ClusterView ALONE = view(SELF);

	/** A key that the other member owns while it is there. */
	private static final String THEIRS = keyOf(OTHER);

	private static final String OURS = keyOf(SELF);

	private final SettledOwners settled = new SettledOwners();

	private ClusterView view = BOTH;

	private long nowNanos;

	private static Member member(String name, String service) {
		return Member.of(name, "10.0.0.7:7946", Map.of("service", service));
	}

	private static ClusterView view(Member... members) {
		return ClusterView.of(Arrays.stream(members)
			.map((member) -> new MemberStatus(member, MemberState.ALIVE, 1))
			.toArray(MemberStatus[]::new));
	}

	private static String keyOf(Member owner) {
		int number = 0;
		while (!BOTH.ownerOf("key-" + number).orElseThrow().equals(owner)) {
			number++;
		}
		return "key-" + number;
	}

	private void see(ClusterView next) {
		this.settled.replaced(this.nowNanos, this.view);
		this.view = next;
	}

	private void passMillis(long millis) {
		this.nowNanos += TimeUnit.MILLISECONDS.toNanos(millis);
	}

	private boolean owns(String key) {
		return this.settled.owns(this.nowNanos, this.view, SELF, key);
	}

	@Test
	void aNewOwnerWaitsFiveSecondsAndKeepsItsOtherKeys() {
		assertThat(owns(OURS)).isTrue();
		assertThat(owns(THEIRS)).isFalse();
		see(ALONE);
		passMillis(4999);
		assertThat(owns(OURS)).isTrue();
		assertThat(owns(THEIRS)).isFalse();
		passMillis(1);
		assertThat(owns(THEIRS)).isTrue();
		see(BOTH);
		assertThat(owns(THEIRS)).as("at once, if the other is back").isFalse();
	}

	@Test
	void aNewOwnerWaitsFiveSecondsAlsoIfTheViewHasChangedShortlyBefore() {
		see(view(SELF, OTHER, member("visitor", "quotes")));
		passMillis(900);
		see(ALONE);
		passMillis(4999);
		assertThat(owns(THEIRS)).isFalse();
		passMillis(1);
		assertThat(owns(THEIRS)).isTrue();
	}

	@Test
	void aPreviousOwnerCountsAlsoIfTheViewChangesAllTheTime() {
		for (int i = 0; i < 100; i++) {
			see(view(SELF, OTHER, member("visitor-" + i, "quotes")));
			passMillis(100);
		}
		see(ALONE);
		for (int i = 0; i < 49; i++) {
			passMillis(100);
			assertThat(owns(THEIRS)).isFalse();
			see(view(SELF, member("visitor-" + i, "quotes")));
		}
		passMillis(1100);
		assertThat(owns(THEIRS)).isTrue();
		assertThat(this.settled.size()).isLessThanOrEqualTo(6);
	}

	@Test
	void aNodeThatHasJoinedOthersOwnsNothingForFiveSeconds() {
		this.settled.joined(this.nowNanos);
		assertThat(owns(OURS)).isFalse();
		passMillis(5000);
		assertThat(owns(OURS)).isTrue();
	}

	@Test
	void membersOfOtherServicesOwnNoneOfOurKeys() {
		this.view = view(SELF, member("a", "quotes"), member("b", "quotes"), member("c", "quotes"));
		for (int key = 0; key < 20; key++) {
			assertThat(owns("key-" + key)).isTrue();
		}
	}

	@Test
	void eachMoveIsAnEventAndAWaitingNodeIsNoOwner() {
		List<OwnerChanged> events = new ArrayList<>();
		try (Owners owners = new Owners(() -> this.view, () -> SELF, this::owns, false)) {
			owners.subscribe((event) -> {
				throw new IllegalStateException("thrown by the test");
			});
			owners.subscribe(events::add);
			owners.watch(THEIRS);
			owners.watch(THEIRS);
			owners.look();
			owners.look();
			see(ALONE);
			owners.look();
			passMillis(5000);
			owners.look();
			see(BOTH);
			owners.look();
			owners.unwatch(THEIRS);
			see(ALONE);
			owners.look();
		}
		assertThat(events).containsExactly(new OwnerChanged(THEIRS, null, OTHER, false),
				new OwnerChanged(THEIRS, OTHER, null, false), new OwnerChanged(THEIRS, null, SELF, true),
				new OwnerChanged(THEIRS, SELF, OTHER, false));
	}

	@Test
	void theOnlyMemberOfAClusterIsToldToStopWhenItLeaves() {
		List<OwnerChanged> events = new ArrayList<>();
		try (LocalGossipCluster cluster = new LocalGossipCluster(GossipConfig.defaults());
				Owners owners = new Owners(cluster::view, cluster::localMember, cluster::owns, false)) {
			owners.subscribe(events::add);
			owners.watch("key");
			cluster.start();
			owners.look();
			cluster.leave();
			owners.look();
			assertThat(events).containsExactly(new OwnerChanged("key", null, cluster.localMember(), true),
					new OwnerChanged("key", cluster.localMember(), null, false));
		}
	}

	@Test
	void theNumberOfWatchedKeysHasALimit() {
		try (LocalGossipCluster cluster = new LocalGossipCluster(GossipConfig.defaults());
				Owners owners = new Owners(cluster)) {
			for (int i = 0; i < Owners.KEYS_MAX; i++) {
				owners.watch("key-" + i);
			}
			owners.watch("key-0");
			assertThatExceptionOfType(GossipException.class).isThrownBy(() -> owners.watch("one more"))
				.withMessageContaining("'one more' cannot be watched, because 1000 keys are");
		}
	}

}
