package io.gossip.internal.topics;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.gossip.ClusterEvent;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MessagesMissed;
import io.gossip.MessagesMissed.Cause;
import io.gossip.NodeEvent;
import io.gossip.Zone;
import io.gossip.internal.events.Callbacks;
import io.gossip.internal.support.Scheduler;
import io.gossip.internal.support.Warnings;
import io.gossip.testing.VirtualTime;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class LossDetectorTests {

	private static final Member LOST = Member.of("orders-1", "10.0.0.1:7946");

	private static final Member RETURNING = Member.of("orders-2", "10.0.0.2:7946");

	private final VirtualTime time = new VirtualTime();

	private Duration probeInterval = Duration.ofSeconds(1);

	/** Lets two members fail and one return, and returns the reports about the other. */
	private List<Cause> reportsAboutTheLostMember(boolean hasLostEnded, boolean hasReturningEnded) {
		return reportsAboutTheLostMember(10, failed(LOST, hasLostEnded), failed(RETURNING, hasReturningEnded),
				new MemberEvent.Joined(RETURNING, 2));
	}

	private List<Cause> reportsAboutTheLostMember(int secondsApart, ClusterEvent... events) {
		Scheduler scheduler = this.time.newScheduler();
		TopicChannel channel = new TopicChannel("prices", scheduler,
				new Callbacks(scheduler, new Warnings(() -> 0, () -> "node")), null, 16, LOST::equals);
		List<Cause> causes = new ArrayList<>();
		channel.subscribe((event) -> causes.add(((MessagesMissed) event).cause()));
		LossDetector detector = new LossDetector(scheduler, List.of(channel), this.probeInterval, false);
		for (ClusterEvent event : events) {
			this.time.run(Duration.ofSeconds(secondsApart));
			detector.onEvent(event);
		}
		this.time.run(Duration.ofSeconds(10));
		return causes;
	}

	private static MemberEvent failed(Member member, boolean hasEnded) {
		return new MemberEvent.Failed(member, 1, hasEnded, null, 0, Duration.ZERO);
	}

	@Test
	void aSilentMemberThatDoesNotReturnWithTheOthersIsReportedAgain() {
		assertThat(reportsAboutTheLostMember(false, false)).containsExactly(Cause.GONE, Cause.PARTITION);
	}

	@Test
	void aSilentMemberIsReportedAgainWhenOneReturnsThatWasOnlySuspected() {
		assertThat(reportsAboutTheLostMember(100, new MemberEvent.Suspected(RETURNING, 1, LOST.id()),
				failed(LOST, false), new MemberEvent.Recovered(RETURNING, 2)))
			.containsExactly(Cause.GONE, Cause.PARTITION);
	}

	@Test
	void aSilentMemberIsReportedAgainWhenAZoneReturnsWithoutIt() {
		Zone zone = new Zone("east");
		assertThat(reportsAboutTheLostMember(50, failed(LOST, false), new NodeEvent.ZoneUnreachable(zone),
				new NodeEvent.ZoneReachable(zone)))
			.containsExactly(Cause.GONE, Cause.PARTITION);
	}

	@Test
	void aSuspicionWellAfterAFailureIsAnotherIncident() {
		assertThat(reportsAboutTheLostMember(15, failed(LOST, false),
				new MemberEvent.Suspected(RETURNING, 1, LOST.id()), new MemberEvent.Recovered(RETURNING, 2)))
			.containsExactly(Cause.GONE);
	}

	@Test
	void withALongProbeIntervalALaterSuspicionBelongsToTheSameIncident() {
		this.probeInterval = Duration.ofSeconds(10);
		assertThat(reportsAboutTheLostMember(15, failed(LOST, false),
				new MemberEvent.Suspected(RETURNING, 1, LOST.id()), new MemberEvent.Recovered(RETURNING, 2)))
			.containsExactly(Cause.GONE, Cause.PARTITION);
	}

	@Test
	void withALongProbeIntervalALaterFailureBelongsToTheSameIncident() {
		this.probeInterval = Duration.ofSeconds(10);
		assertThat(reportsAboutTheLostMember(90, failed(LOST, false), failed(RETURNING, false),
				new MemberEvent.Joined(RETURNING, 2)))
			.containsExactly(Cause.GONE, Cause.PARTITION);
	}

	@Test
	void aProcessThatHasEndedIsReportedOnlyOnce() {
		assertThat(reportsAboutTheLostMember(true, false)).containsExactly(Cause.GONE);
	}

	@Test
	void afterAPartitionThatLookedLikeCrashesAMissingMemberIsReportedAgain() {
		assertThat(reportsAboutTheLostMember(true, true)).containsExactly(Cause.GONE, Cause.PARTITION);
	}

}
