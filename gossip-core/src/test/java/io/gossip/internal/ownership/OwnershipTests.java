package io.gossip.internal.ownership;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.OwnerChanged;
import io.gossip.Subscription;
import io.gossip.internal.events.Callbacks;
import io.gossip.internal.support.Scheduler;
import io.gossip.testing.VirtualTime;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests when a new owner may begin, and which events tell of it. */
class OwnershipTests {

	private static final Member SELF = member("self", "orders");

	private static final Member OTHER = member("other", "orders");

	private static final ClusterView BOTH = view(SELF, OTHER);

	private static final ClusterView ALONE = view(SELF);

	/** A key that the other member owns while it is there. */
	private static final String THEIRS = keyOf(OTHER);

	private static final String OURS = keyOf(SELF);

	private final SettledOwners settled = new SettledOwners();

	private final VirtualTime time = new VirtualTime();

	private final Scheduler scheduler = this.time.newScheduler();

	private final NodeOwnership ownership = new NodeOwnership(this.scheduler, new Callbacks(this.scheduler));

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
		while (!BOTH.ownerOf("key-" + number, "orders").orElseThrow().equals(owner)) {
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
		this.ownership.subscribe((event) -> {
			throw new IllegalStateException("thrown by the test");
		});
		this.ownership.subscribe(events::add);
		this.ownership.watch(THEIRS);
		Subscription watch = this.ownership.watch(THEIRS);
		this.ownership.joined(BOTH, SELF, false);
		this.time.runDue();
		this.ownership.onView(view(SELF, OTHER), SELF);
		this.time.runDue();
		this.ownership.onView(ALONE, SELF);
		this.time.run(Duration.ofMillis(4999));
		assertThat(events).hasSize(2);
		this.time.run(Duration.ofMillis(1));
		this.ownership.onView(BOTH, SELF);
		this.time.runDue();
		watch.close();
		this.ownership.onView(ALONE, SELF);
		this.time.run(Duration.ofMinutes(1));
		assertThat(events).containsExactly(new OwnerChanged(THEIRS, null, OTHER, false),
				new OwnerChanged(THEIRS, OTHER, null, false), new OwnerChanged(THEIRS, null, SELF, true),
				new OwnerChanged(THEIRS, SELF, OTHER, false));
	}

	@Test
	void aSlowListenerSkipsIntermediateOwners() {
		List<OwnerChanged> events = new ArrayList<>();
		this.ownership.watch(THEIRS, events::add);
		this.ownership.joined(ALONE, SELF, false);
		this.ownership.onView(BOTH, SELF);
		this.time.run(Duration.ofMinutes(1));
		assertThat(events).containsExactly(new OwnerChanged(THEIRS, null, OTHER, false));
		assertThat(this.time.pending()).as("nothing polls").isZero();
	}

}
