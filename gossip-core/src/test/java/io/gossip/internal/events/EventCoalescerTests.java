package io.gossip.internal.events;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import io.gossip.ClusterEvent;
import io.gossip.MemberEvent;
import io.gossip.MemberEvent.Failed;
import io.gossip.MemberEvent.Joined;
import io.gossip.MemberEvent.Left;
import io.gossip.MemberEvent.Recovered;
import io.gossip.MemberEvent.Suspected;
import io.gossip.MemberEvent.Updated;
import io.gossip.NodeEvent;
import io.gossip.NodePhase;
import io.gossip.testing.Contents;
import org.junit.jupiter.api.Test;

import static io.gossip.testing.Events.failed;
import static io.gossip.testing.Events.joined;
import static io.gossip.testing.Events.left;
import static io.gossip.testing.Events.member;
import static io.gossip.testing.Events.recovered;
import static io.gossip.testing.Events.suspected;
import static io.gossip.testing.Events.updated;
import static org.assertj.core.api.Assertions.assertThat;

class EventCoalescerTests {

	private static List<ClusterEvent> coalesce(ClusterEvent... events) {
		ArrayDeque<ClusterEvent> queue = new ArrayDeque<>(List.of(events));
		int gone = EventCoalescer.coalesce(queue);
		assertThat(gone).isEqualTo(events.length - queue.size());
		return new ArrayList<>(queue);
	}

	@Test
	void aMemberThatJoinedAndFailedOrLeftCausesNoEvent() {
		assertThat(coalesce(joined(1), suspected(1), failed(1))).isEmpty();
		assertThat(coalesce(joined(1), left(1), joined(2))).usingElementComparator(Contents.IDENTICAL)
			.containsExactly(joined(2));
	}

	@Test
	void aRefutedSuspicionCausesNoEvent() {
		assertThat(coalesce(suspected(1), recovered(1))).isEmpty();
		assertThat(coalesce(recovered(1), suspected(1))).isEmpty();
		assertThat(coalesce(suspected(1), recovered(1), suspected(1))).usingElementComparator(Contents.IDENTICAL)
			.containsExactly(suspected(1));
	}

	@Test
	void theFailureOrDepartureOfAMemberIsKept() {
		assertThat(coalesce(suspected(1), failed(1))).usingElementComparator(Contents.IDENTICAL)
			.containsExactly(failed(1));
		assertThat(coalesce(failed(1), joined(1), left(1))).usingElementComparator(Contents.IDENTICAL)
			.containsExactly(left(1));
	}

	@Test
	void repeatedConflictsAreMerged() {
		ClusterEvent conflicted = new NodeEvent.NameConflict(member(1).address());
		assertThat(coalesce(conflicted, conflicted)).usingElementComparator(Contents.IDENTICAL)
			.containsExactly(conflicted);
		assertThat(coalesce(failed(2), conflicted, left(3))).usingElementComparator(Contents.IDENTICAL)
			.containsExactly(failed(2), conflicted, left(3));
	}

	@Test
	void aReturnAfterAFailureIsKept() {
		assertThat(coalesce(failed(1), joined(1), suspected(1))).usingElementComparator(Contents.IDENTICAL)
			.containsExactly(failed(1), joined(1), suspected(1));
	}

	@Test
	void severalUpdatesAreMerged() {
		assertThat(coalesce(updated(1, 1, 2), updated(1, 2, 3))).usingElementComparator(Contents.IDENTICAL)
			.containsExactly(updated(1, 1, 3));
		assertThat(coalesce(joined(1), updated(1, 1, 2))).usingElementComparator(Contents.IDENTICAL)
			.containsExactly(new Joined(member(1, 2), 1));
	}

	@Test
	void updatesThatCancelOutCauseNoEvent() {
		assertThat(coalesce(updated(1, 1, 2), updated(1, 2, 1))).isEmpty();
	}

	@Test
	void everyPhaseIsKeptAndARestartDiscardsTheEarlierEventsAboutMembers() {
		ClusterEvent stopped = new NodeEvent.PhaseChanged(NodePhase.JOINED, NodePhase.STOPPED);
		ClusterEvent joining = new NodeEvent.PhaseChanged(NodePhase.STOPPED, NodePhase.JOINING);
		assertThat(coalesce(failed(1), joined(2), stopped, joining, joined(1))).containsExactly(stopped, joining,
				joined(1));
	}

	@Test
	void mergedEventsLeadToTheSameMembers() {
		Random random = new Random(5);
		for (int round = 0; round < 2000; round++) {
			Map<Integer, String> world = new HashMap<>();
			List<ClusterEvent> told = history(random, world, 20);
			List<ClusterEvent> waiting = history(random, world, 60);
			ArrayDeque<ClusterEvent> queue = new ArrayDeque<>(waiting);
			EventCoalescer.coalesce(queue);
			assertThat(queue.size()).isLessThanOrEqualTo(waiting.size());
			List<ClusterEvent> seen = new ArrayList<>(told);
			seen.addAll(queue);
			assertThat(replayed(seen)).isEqualTo(world);
		}
	}

	/**
	 * Returns plausible events, and applies them to the states of the members in
	 * {@code world}.
	 */
	private static List<ClusterEvent> history(Random random, Map<Integer, String> world, int length) {
		List<ClusterEvent> events = new ArrayList<>();
		for (int i = 0; i < length; i++) {
			int number = 1 + random.nextInt(5);
			String state = world.get(number);
			ClusterEvent event;
			if (state == null) {
				event = joined(number);
			}
			else {
				int version = Integer.parseInt(state.substring(1));
				event = switch (random.nextInt(5)) {
					case 0 -> new Failed(member(number, version), 1, false, null, 0, Duration.ZERO);
					case 1 -> new Left(member(number, version), 1);
					case 2 -> updated(number, version, version + 1);
					default -> (state.startsWith("a")) ? new Suspected(member(number, version), 1, member(9).id())
							: new Recovered(member(number, version), 2);
				};
			}
			apply(event, world);
			events.add(event);
		}
		return events;
	}

	private static Map<Integer, String> replayed(List<ClusterEvent> events) {
		Map<Integer, String> world = new HashMap<>();
		events.forEach((event) -> apply(event, world));
		return world;
	}

	private static void apply(ClusterEvent any, Map<Integer, String> world) {
		MemberEvent event = (MemberEvent) any;
		int number = (int) event.member().id().value();
		int version = event.member().contentVersion();
		String state = world.get(number);
		if (event instanceof Joined) {
			assertThat(state).as("a member that joins was unknown").isNull();
			world.put(number, "a" + version);
		}
		else if (event instanceof Failed || event instanceof Left) {
			assertThat(state).as("a member that failed or left was known").isNotNull();
			world.remove(number);
		}
		else {
			assertThat(state).as("the member is known").isNotNull();
			String letter = (event instanceof Suspected) ? "s" : "a";
			if (event instanceof Updated) {
				letter = String.valueOf(state).substring(0, 1);
				world.put(number, letter + version);
			}
			else {
				world.put(number, letter + String.valueOf(state).substring(1));
			}
		}
	}

}
