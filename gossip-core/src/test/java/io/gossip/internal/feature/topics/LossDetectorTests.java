package io.gossip.internal.feature.topics;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

import io.gossip.ClusterEvent;
import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.MemberState;
import io.gossip.MemberStatus;
import io.gossip.NodeEvent;
import io.gossip.ServiceMetadata;
import io.gossip.Zone;
import io.gossip.internal.events.Callbacks;
import io.gossip.internal.support.Scheduler;
import io.gossip.internal.support.Warnings;
import io.gossip.testing.VirtualTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class LossDetectorTests {

	private static final Member PUBLISHER = Member.of("orders-1", "10.0.0.1:7946");

	private static final Member SECOND = Member.of("orders-2", "10.0.0.2:7946");

	/** A member that the topic does not concern. */
	private static final Member OUTSIDER = Member.of("quotes-1", "10.0.0.3:7946");

	/** These start times are too recent for a member to have been out of sight. */
	private static final Member HUNG = atReusedAddress("orders-3", "2100-01-01T00:00:10Z");

	private static final Member SUCCESSOR = atReusedAddress("orders-4", "2100-01-01T00:00:20Z");

	private final List<Member> members = new ArrayList<>(List.of(SECOND, OUTSIDER));

	private final VirtualTime time = new VirtualTime();

	private final List<Long> secondsOfReports = new ArrayList<>();

	private final LossDetector detector;

	private int audienceTests;

	private int viewReads;

	LossDetectorTests() {
		Scheduler scheduler = this.time.newScheduler();
		TopicReceiver topicReceiver = new TopicReceiver("prices", scheduler,
				new Callbacks(scheduler, new Warnings(() -> 0, () -> "node")), null, new MessageBudget(), 16,
				(member) -> {
					this.audienceTests++;
					return member.name().startsWith("orders");
				});
		long startNanos = scheduler.nanoTime();
		topicReceiver.subscribe(
				(missed) -> this.secondsOfReports.add(Duration.ofNanos(scheduler.nanoTime() - startNanos).toSeconds()));
		this.detector = new LossDetector(scheduler, List.of(topicReceiver), this::view);
	}

	private ClusterView view() {
		this.viewReads++;
		return ClusterView.of(this.members.stream()
			.map((member) -> new MemberStatus(member, MemberState.ALIVE, 1))
			.toArray(MemberStatus[]::new));
	}

	private static Member atReusedAddress(String name, String started) {
		return Member.of(name, "10.0.0.9:7946", Map.of(ServiceMetadata.STARTED, started));
	}

	/** Plays events from second 0 on, and then waits for three days. */
	private List<Long> secondsOfReports(int secondsApart, ClusterEvent... events) {
		for (ClusterEvent event : events) {
			this.detector.onEvent(event);
			this.time.run(Duration.ofSeconds(secondsApart));
		}
		this.time.run(Duration.ofDays(3));
		return this.secondsOfReports;
	}

	private static MemberEvent silent(Member member) {
		return new MemberEvent.Failed(member, 1, false, null, 0, Duration.ZERO);
	}

	private static MemberEvent killed(Member member) {
		return new MemberEvent.Failed(member, 1, true, null, 0, Duration.ZERO);
	}

	private static MemberEvent back(Member member) {
		return new MemberEvent.Joined(member, 2);
	}

	@Test
	void aSilentMemberIsReportedWheneverItsAbsenceHasDoubledForADay() {
		assertThat(secondsOfReports(0, silent(PUBLISHER))).startsWith(0L, 33L, 63L, 123L, 243L)
			.endsWith(61_443L, 86_403L)
			.hasSize(14);
	}

	@Test
	void membersThatWentSilentTogetherShareTheRepeatedReports() {
		assertThat(secondsOfReports(2, silent(PUBLISHER), silent(SECOND))).startsWith(0L, 2L, 33L, 63L).hasSize(15);
	}

	@Test
	void aProcessThatHasEndedIsReportedOnlyOnce() {
		assertThat(secondsOfReports(10, killed(PUBLISHER), silent(OUTSIDER), back(OUTSIDER))).containsExactly(0L);
	}

	@Test
	void aMemberThatReturnsIsReportedOnceMore() {
		assertThat(secondsOfReports(1, silent(PUBLISHER), back(PUBLISHER))).containsExactly(0L, 4L);
	}

	@Test
	void aZoneThatReturnsCostsAFewStepsForEachMemberAndHidesNoLaterFailure() {
		List<Member> zone = IntStream.range(0, 2000)
			.mapToObj((i) -> Member.of("quotes-" + i, "10.0.0.3:7946"))
			.toList();
		zone.forEach((member) -> this.detector.onEvent(silent(member)));
		zone.forEach((member) -> this.detector.onEvent(back(member)));
		assertThat(this.audienceTests).isLessThan(4 * zone.size());
		assertThat(secondsOfReports(1, silent(PUBLISHER), silent(OUTSIDER), back(OUTSIDER))).startsWith(0L, 5L);
	}

	@Test
	void aSilentMemberIsReportedOnceMoreWhenALaterOneHasItsAddress() {
		assertThat(secondsOfReports(40, silent(HUNG), back(SUCCESSOR), silent(OUTSIDER), back(OUTSIDER)))
			.containsExactly(0L, 33L, 43L);
	}

	@Test
	void aSuccessorMayJoinBeforeItsPredecessorHasFailed() {
		this.members.add(SUCCESSOR);
		assertThat(secondsOfReports(10, back(SUCCESSOR), silent(HUNG))).containsExactly(10L, 16L);
	}

	@Test
	void aSuccessorMayBeAKnownMemberOfAnotherService() {
		Member moved = atReusedAddress(OUTSIDER.name(), "2100-01-01T00:00:20Z");
		assertThat(secondsOfReports(10, silent(HUNG), new MemberEvent.Updated(moved, 2, OUTSIDER))).containsExactly(0L,
				13L);
	}

	@Test
	void aSuccessorEndsTheReportsAboutAllItsPredecessors() {
		Member third = atReusedAddress("orders-5", "2100-01-01T00:00:30Z");
		assertThat(secondsOfReports(10, silent(SUCCESSOR), silent(HUNG), back(third))).containsExactly(0L, 10L, 23L);
	}

	@ParameterizedTest
	@ValueSource(strings = { "2100-01-01T00:00:09Z", "2100-01-01T00:00:10Z", "unknown" })
	void aMemberThatIsNotKnownToHaveStartedLaterIsNoSuccessor(String started) {
		Member other = atReusedAddress("orders-4", started);
		this.members.add(other);
		assertThat(secondsOfReports(10, silent(HUNG), back(other))).hasSize(14);
	}

	@Test
	void aLaterMemberOnAnotherPortIsNoSuccessor() {
		Member other = Member.of("orders-4", "10.0.0.9:7947", SUCCESSOR.metadata());
		this.members.add(other);
		assertThat(secondsOfReports(10, silent(HUNG), back(other))).hasSize(14);
	}

	@Test
	void aMemberThatReturnsAlthoughItHadASuccessorIsReported() {
		assertThat(secondsOfReports(10, silent(HUNG), back(SUCCESSOR), back(HUNG))).containsExactly(0L, 13L, 23L);
	}

	@Test
	void theSuccessorOfAMemberThatIsNoLongerSilentCausesNoReport() {
		assertThat(secondsOfReports(10, silent(HUNG), back(HUNG), killed(HUNG), back(SUCCESSOR))).containsExactly(0L,
				13L, 20L);
	}

	@Test
	void membersThatFailTogetherShareOneSearchOfTheView() {
		this.viewReads = 0;
		secondsOfReports(1, silent(PUBLISHER), silent(HUNG), silent(OUTSIDER));
		assertThat(this.viewReads).isOne();
	}

	@Test
	void aMemberThatFailsAgainStartsANewSeries() {
		assertThat(secondsOfReports(10, silent(PUBLISHER), back(PUBLISHER), silent(PUBLISHER))).startsWith(0L, 13L, 20L,
				53L, 83L);
	}

	@Test
	void aSilentMemberIsReportedWhenAnotherReturnsWithoutIt() {
		assertThat(secondsOfReports(10, silent(PUBLISHER), silent(OUTSIDER), back(OUTSIDER))).startsWith(0L, 23L, 33L);
	}

	@Test
	void anUnreachableZoneIsReportedWheneverItsAbsenceHasDoubledUntilItReturns() {
		assertThat(secondsOfReports(100, new NodeEvent.ZoneUnreachable(SECOND.zone()),
				new NodeEvent.ZoneReachable(SECOND.zone()), new NodeEvent.ZoneUnreachable(new Zone("other"))))
			.containsExactly(3L, 33L, 63L, 103L);
	}

	@Test
	void aNodeThatHasStoppedRepeatsNothingAboutAZone() {
		this.detector.onEvent(new NodeEvent.ZoneUnreachable(SECOND.zone()));
		this.detector.stop();
		assertThat(secondsOfReports(0)).containsExactly(3L);
	}

	@ParameterizedTest
	@CsvSource({ "432, 0", "60000, 1" })
	void aLeaveNoticeIsKeptOnlyIfGossipCouldHaveCarriedIt(int bytes, int reports) {
		this.time.run(Duration.ofSeconds(1));
		this.detector.onNotice(PUBLISHER, new byte[bytes]);
		assertThat(secondsOfReports(0, new MemberEvent.Left(PUBLISHER, 1))).hasSize(reports);
	}

	@Test
	void aZoneThatReturnsIsReportedOnceIfItHasPublishers() {
		assertThat(secondsOfReports(10, new NodeEvent.ZoneReachable(SECOND.zone()),
				new NodeEvent.ZoneReachable(new Zone("other"))))
			.containsExactly(3L);
	}

	@Test
	void afterAPartitionThatLookedLikeCrashesAMissingMemberIsReportedAgain() {
		assertThat(secondsOfReports(10, killed(PUBLISHER), killed(OUTSIDER), back(OUTSIDER))).containsExactly(0L, 23L);
	}

	@Test
	void aNodeThatHasStoppedRepeatsNothing() {
		this.detector.onEvent(silent(PUBLISHER));
		this.detector.stop();
		assertThat(secondsOfReports(0)).containsExactly(0L);
	}

}
