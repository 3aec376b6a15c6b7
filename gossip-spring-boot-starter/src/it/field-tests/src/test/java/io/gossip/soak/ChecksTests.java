package io.gossip.soak;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.LongStream;
import java.util.stream.Stream;

import io.gossip.soak.Event.Call;
import io.gossip.soak.Event.DelayedRun;
import io.gossip.soak.Event.Fault;
import io.gossip.soak.Event.FlagWriting;
import io.gossip.soak.Event.FlagWritten;
import io.gossip.soak.Event.FlagsRead;
import io.gossip.soak.Event.Hang;
import io.gossip.soak.Event.Health;
import io.gossip.soak.Event.JobRun;
import io.gossip.soak.Event.Logged;
import io.gossip.soak.Event.Missed;
import io.gossip.soak.Event.PriceWritten;
import io.gossip.soak.Event.PricesRead;
import io.gossip.soak.Event.Published;
import io.gossip.soak.Event.Received;
import io.gossip.soak.Event.Resources;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Shows that each check of the soak test can fail. Every test starts from a history that
 * passes, in which {@link #A} and {@link #B} are cut off from {@link #C} between the
 * seconds 100 and 130, and adds what the check must notice.
 */
class ChecksTests {

	private static final String A = "orders-1";

	private static final String B = "orders-2";

	private static final String C = "billing-3";

	private static final long END = 1_000_000;

	private static final Fault KILL_OF_A = new Fault(300_000, Fault.Kind.KILL, Set.of(A), 300_001, 311_000);

	private static final Hang HANG_OF_A = new Hang(400_000, A, 440_000, 441_000);

	private static final String ISOLATED = "This node is isolated: all went silent, which may be a network partition.";

	private final List<Event> events = new ArrayList<>(
			List.of(new Event.Ready(0, A), new Event.Ready(0, B), new Event.Ready(0, C), new Event.Formed(0),
					new Fault(100_000, Fault.Kind.PARTITION, Set.of(C), 125_000, 130_000), new Event.Rotation(END)));

	private Function<History, Check> check;

	private void passes(Function<History, Check> check, Event... events) {
		this.check = check;
		this.events.addAll(List.of(events));
		assertThat(violationsWith()).isEmpty();
	}

	private void fails(String problem, Event... more) {
		assertThat(violationsWith(more)).isNotEmpty().allSatisfy((each) -> assertThat(each).contains(problem));
	}

	private List<String> violationsWith(Event... more) {
		History history = new History(Stream.concat(this.events.stream(), Stream.of(more)).toList());
		return this.check.apply(history).verdict().violations();
	}

	@Test
	void everyOperationOfEveryInstanceMustKeepReturning() {
		for (String name : List.of(A, B, C)) {
			for (long time = 0; time < END; time += 20_000) {
				this.events.addAll(List.of(new Call(time, time, name, C, null), new PriceWritten(time, name, 0, 1),
						new PricesRead(time, time, name, List.of(), 0), new FlagWritten(time, time, name, 0),
						flag(time, name, 0), new Published(time, time, name), health(time, name)));
			}
		}
		passes(ProgressCheck::new);
		this.events.remove(new Published(500_000, 500_000, B));
		fails("no Published of " + B);
		passes(ProgressCheck::new, new Fault(490_000, Fault.Kind.FREEZE, Set.of(B), 510_000, 511_000));
		fails("recovery took too long", new Fault(700_000, Fault.Kind.PARTITION, Set.of(B), 710_000, 731_000));
		this.events.removeIf((event) -> event instanceof Call && event.time() > 900_000);
		fails("no Call of");
	}

	@Test
	void aLostCallNeedsAFaultBetweenTheCallerAndItsTarget() {
		passes(CallsCheck::new, new Call(1, 2, A, C, null), new Call(99_000, 104_000, A, C, "timeout"),
				new Call(110_000, 110_001, A, null, "no instance"),
				new Fault(200_000, Fault.Kind.KILL, Set.of(B), 200_001, 201_000));
		fails("lost without a fault", new Call(50_000, 50_001, A, C, "refused"));
		fails("lost without a fault", new Call(141_000, 141_001, A, C, "refused"));
		fails("lost without a fault", new Call(200_100, 200_101, C, A, "refused"));
		fails("lost without a fault", new Call(200_100, 200_101, C, null, "no instance"));
	}

	@Test
	void aHangExcusesOnlyTheCallsToItsVictim() {
		passes(CallsCheck::new, HANG_OF_A, timeout(400_000));
		fails("lost without a fault", new Call(410_000, 420_000, C, B, "timeout"));
		fails("lost without a fault", new Call(410_000, 420_000, A, C, "timeout"));
		fails("lost without a fault", timeout(442_000));
	}

	@Test
	void aHungInstanceGetsOnlyTrialCallsAfterThreeFailures() {
		LongStream.of(400, 401, 402, 405, 409, 413, 414, 416, 420, 428, 438)
			.forEach((second) -> this.events.add(timeout(second * 1000)));
		passes(HangsCheck::new, HANG_OF_A);
		fails("after the ejection was due", timeout(430_000), timeout(432_000));
	}

	@Test
	void aHungInstanceMustStayAMemberAndGetCallsAgain() {
		passes(HangsCheck::new, HANG_OF_A, health(410_000, C));
		fails("suspected or had failed", new Health(420_000, 420_000, C, "UP", 3, 1, "1", List.of(), "key", List.of()));
		fails("suspected or had failed", new Health(420_000, 420_000, C, "UP", 2, 0, "1", List.of(), "key", List.of()));
		fails("too late", new Hang(500_000, B, 510_000, 531_000));
	}

	private static Call timeout(long time) {
		return new Call(time, time + 10_000, C, A, "timeout");
	}

	@Test
	void aPriceMayBeStaleOnlyUntilItsDeadline() {
		passes(CacheCheck::new, new PriceWritten(105_000, A, 0, 1), prices(0, 0, 1), prices(114_000, 0, 0));
		fails("stale price", prices(116_000, 0, 0));
	}

	@Test
	void aFaultPostponesTheDeadlineOfAPriceButDoesNotLiftIt() {
		passes(CacheCheck::new, new Fault(200_000, Fault.Kind.FREEZE, Set.of(B), 220_000, 221_000),
				new PriceWritten(205_000, A, 0, 1), prices(0, 0, 1), prices(230_000, 0, 0));
		fails("stale price", prices(232_000, 0, 0));
	}

	@Test
	void aVersionThatItsWriterCouldNotRecordHidesNoStalePrice() {
		passes(CacheCheck::new, new PriceWritten(1, A, 0, 2), prices(0, 0, 1));
		fails("stale price", prices(20_000, 0, 0));
	}

	@Test
	void aCacheMayBeClearedOnlyAroundAFaultInItsService() {
		passes(CacheCheck::new, KILL_OF_A, prices(2, 1, 1), prices(301_000, 1, 1));
		fails("cleared", prices(131_000, 1, 1));
		fails("cleared", prices(50_000, 1, 1));
	}

	@Test
	void aClearAroundAFaultMayBeNoticedOnlyByTheNextRead() {
		passes(CacheCheck::new, KILL_OF_A, prices(318_000, 1, 0), prices(323_000, 1, 1));
		fails("cleared", prices(328_000, 1, 1));
	}

	private static PricesRead prices(long time, int version, int loads) {
		return new PricesRead(time, time, B, List.of(version), loads);
	}

	@Test
	void aFlagMayBeOldOnlyUntilItsDeadline() {
		passes(FlagsCheck::new, new FlagWriting(105_000, A, 0), new FlagWritten(105_000, 105_001, A, 0),
				flag(139_000, C, 0));
		fails("old value", flag(116_000, B, 0));
		fails("old value", flag(141_000, C, 0));
	}

	@Test
	void eitherOfTwoConcurrentWritesMayWinButNotBoth() {
		passes(FlagsCheck::new, new FlagWriting(1, A, 0), new FlagWritten(1, 5, A, 0), new FlagWriting(2, B, 0),
				new FlagWritten(2, 5, B, 0), flag(20_000, A, 1));
		fails("disagree", flag(20_000, B, 2));
	}

	private static FlagsRead flag(long time, String instance, long value) {
		return new FlagsRead(time, time, instance, List.of(value));
	}

	@Test
	void aMessageNeedsADeliveryOrATimelyNoticeAboutItsSender() {
		passes(MessagesCheck::new, new Published(1, 1, A), new Received(2, B, A, 1), new Received(2, C, A, 1),
				new Published(110_000, 110_000, A), new Received(110_001, B, A, 110_000), new Missed(131_000, C, A));
		Published second = new Published(20_000, 20_000, A);
		Received atB = new Received(20_001, B, A, 20_000);
		fails("neither", second, atB);
		fails("although nothing happened", second, atB, new Missed(20_001, C, A));
		fails("neither", second, atB, new Missed(20_001, C, B));
		fails("neither", second, atB, new Missed(31_000, C, null));
		fails("neither", second, atB, new Received(31_000, C, A, 20_000));
	}

	@Test
	void aMessageMayNotArriveTwiceOrOutOfOrder() {
		passes(MessagesCheck::new, new Published(5, 5, A), new Received(6, B, A, 5), new Received(6, C, A, 5));
		fails("twice or out of order", new Received(7, B, A, 5));
		fails("twice or out of order", new Received(7, B, A, 4));
	}

	@Test
	void aScheduledTimeMustBeRunOrMadeUpByItsDeadline() {
		addRunsOfAllJobs();
		this.events.removeIf((event) -> event instanceof JobRun && event.time() >= 300_000 && event.time() < 320_000);
		passes(JobsCheck::new, KILL_OF_A);
		this.events.removeIf((event) -> event instanceof JobRun && event.time() == 205_000);
		fails("skipped although nothing happened");
		this.events.removeIf((event) -> event instanceof JobRun && event.time() >= 110_000 && event.time() < 125_000);
		assertThat(violationsWith()).anyMatch((each) -> each.contains("neither run nor made up"));
	}

	@Test
	void runsMayRepeatOrOverlapOnlyAroundAFault() {
		addRunsOfAllJobs();
		passes(JobsCheck::new, KILL_OF_A, new JobRun(300_500, 301_000, B, "job-0", 300_000));
		fails("repeats or overlaps", new JobRun(110_500, 111_000, B, "job-0", 110_000));
		fails("repeats or overlaps", new JobRun(53_000, 53_001, B, "job-0", 50_000));
		this.events.remove(new JobRun(50_000, 51_000, A, "job-0", 50_000));
		fails("repeats or overlaps", new JobRun(50_000, 55_500, B, "job-0", 50_000));
	}

	private void addRunsOfAllJobs() {
		for (long time = 0; time < END; time += 5000) {
			for (int job = 0; job < 4; job++) {
				this.events.add(new JobRun(time, time + 1000, A, "job-" + job, time));
			}
		}
	}

	@Test
	void aFixedDelayMayBeCutShortOnlyAroundAFaultInItsService() {
		addDelayedRuns();
		passes(FixedDelayCheck::new, KILL_OF_A, HANG_OF_A, new DelayedRun(302_000, 303_000, B));
		fails("early", new DelayedRun(50_500, 51_000, B));
		fails("early", new DelayedRun(55_999, 56_000, B));
		fails("early", new DelayedRun(112_000, 113_000, B));
		fails("early", new DelayedRun(412_000, 413_000, B));
	}

	@Test
	void aJobWithAFixedDelayMustNotStall() {
		addDelayedRuns();
		this.events.remove(new DelayedRun(310_000, 311_000, A));
		passes(FixedDelayCheck::new, KILL_OF_A, HANG_OF_A);
		this.events.remove(new DelayedRun(410_000, 411_000, A));
		fails("stalled before");
		this.events.removeIf((event) -> event instanceof DelayedRun && event.time() > 400_000);
		fails("stalled after");
		this.events.removeIf(DelayedRun.class::isInstance);
		fails("never ran");
	}

	private void addDelayedRuns() {
		for (long time = 0; time < END; time += 10_000) {
			this.events.addAll(List.of(new DelayedRun(time, time + 1000, A), new DelayedRun(time, time + 1000, C)));
		}
	}

	@Test
	void eachSideOfAPartitionMustWarnAsDocumented() {
		passes(WarningsCheck::new, health(110_000, A), health(110_000, B), health(110_000, C, ISOLATED));
		fails("does not describe", health(120_000, C));
		fails("does not describe", health(120_000, A, C + " went silent, which may be a network partition."));
	}

	@Test
	void aPartitionWarningMustNameTheSilentMembers() {
		String together = " went silent together, which may be a network partition.";
		this.events.replaceAll((event) -> (event instanceof Fault)
				? new Fault(100_000, Fault.Kind.PARTITION, Set.of(A, B), 125_000, 130_000) : event);
		passes(WarningsCheck::new, health(110_000, A, C + ", billing-4" + together),
				health(110_000, B, C + ", billing-4" + together), health(110_000, C, A + ", " + B + together),
				health(110_000, "billing-4", A + ", " + B + together));
		fails("does not describe", health(120_000, A));
		fails("does not describe", health(120_000, A, C + ", " + B + together));
	}

	@Test
	void aWarningMustEndAfterItsDocumentedTime() {
		passes(WarningsCheck::new, health(110_000, A), health(110_000, B), health(110_000, C, ISOLATED),
				health(259_000, A, "was stalled for"), health(739_000, A, "repeatedly stopped answering"),
				new Logged(110_000, C, false, ISOLATED));
		fails("without a cause", health(50_000, C, ISOLATED));
		fails("without a cause", health(141_000, C, ISOLATED));
		fails("without a cause", health(261_000, A, "was stalled for"));
		fails("without a cause", health(741_000, A, "repeatedly stopped answering"));
		fails("not up", new Health(50_000, 50_000, A, "DOWN", 3, 0, "1", List.of(), "key", List.of()));
		fails("The log has", new Logged(50_000, A, false, "orders-2 failed"));
		fails("The log has", new Logged(110_000, A, true, "a bug"));
	}

	@Test
	void aHangExcusesOnlyTheWarningAboutItsVictim() {
		String unanswered = " (10.0.0.11:7946) is a running member, but has not answered any call";
		passes(WarningsCheck::new, health(110_000, A), health(110_000, B), health(110_000, C, ISOLATED), HANG_OF_A,
				health(450_000, C, A + unanswered),
				new Logged(420_000, C, false, "Gossip node 'billing-3': " + A + unanswered));
		fails("without a cause", health(452_000, C, A + unanswered));
		fails("without a cause", health(420_000, C, B + unanswered));
		fails("without a cause", health(420_000, C, ISOLATED));
		fails("The log has", new Logged(420_000, C, false, A + " failed"));
	}

	private static Health health(long time, String instance, String... warnings) {
		return new Health(time, time, instance, "UP", 3, 0, "1", List.of(warnings), "key", List.of());
	}

	@Test
	void heapThreadsAndDescriptorsMayGrowOnlyDuringTheWarmUp() {
		this.check = ResourcesCheck::new;
		assertThat(violationsWith(samples((i) -> new Resources(i, 1000 * Math.min(i, 25), 30, 100)))).isEmpty();
		fails("KiB of heap", samples((i) -> new Resources(i, 30_000 + 50 * i, 30, 100)));
		fails("threads", samples((i) -> new Resources(i, 30_000, 30 + i / 5, 100)));
		fails("file descriptors", samples((i) -> new Resources(i, 30_000, 30, 100 + i / 4)));
	}

	private static Event[] samples(LongFunction<Event> sample) {
		return LongStream.range(0, 100).mapToObj(sample).toArray(Event[]::new);
	}

}
