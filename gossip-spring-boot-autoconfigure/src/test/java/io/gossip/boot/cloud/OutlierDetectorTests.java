package io.gossip.boot.cloud;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

import io.gossip.Member;
import io.gossip.boot.cloud.OutlierDetector.Failure;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests which members get no calls because they do not answer, in virtual time. */
class OutlierDetectorTests {

	private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

	private final List<Member> members = List.of(member("a"), member("b"), member("c"), member("d"));

	private final Member first = this.members.get(0);

	private final List<Member> doubted = new ArrayList<>();

	private final List<Member> changed = new ArrayList<>();

	private final PriorityQueue<Task> tasks = new PriorityQueue<>();

	private long nowNanos = Long.MAX_VALUE - SECOND;

	private final OutlierDetector calls = new OutlierDetector(this.doubted::add, () -> this.nowNanos, this::later);

	OutlierDetectorTests() {
		this.calls.listener(this.changed::add);
	}

	@Test
	void afterThreeUnansweredCallsInARowAMemberIsLeftOut() {
		fail(this.first, 2);
		this.calls.onAnswer(this.first);
		fail(this.first, 2);
		assertThat(this.calls.answering(this.members)).isEqualTo(this.members);
		fail(this.first, 1);
		assertThat(this.calls.answering(this.members)).isEqualTo(this.members.subList(1, 4));
		assertThat(this.changed).containsExactly(this.first);
	}

	@Test
	void everyRefusalIsDoubtedButSilenceOnlyOnceInTenSeconds() {
		fail(this.first, 5);
		assertThat(this.doubted).hasSize(5);
		this.doubted.clear();
		Member slow = this.members.get(1);
		for (int second = 0; second < 30; second++) {
			this.calls.onFailure(slow, Failure.SILENT);
			this.calls.onFailure(slow, Failure.SILENT);
			this.calls.onAnswer(slow);
			run(SECOND);
		}
		assertThat(this.doubted).hasSize(3).containsOnly(slow);
	}

	@Test
	void oneCallTriesTheMemberAgainWhileTheOthersWait() {
		fail(this.first, 3);
		this.changed.clear();
		run(SECOND);
		assertThat(this.changed).as("it may be tried").hasSize(1);
		assertThat(this.calls.answering(this.members)).contains(this.first);
		this.calls.onStart(this.first);
		assertThat(this.calls.answering(this.members)).doesNotContain(this.first);
		this.calls.onAnswer(this.first);
		assertThat(this.calls.answering(this.members)).contains(this.first);
		assertThat(this.changed).as("tried, and back").hasSize(3);
	}

	@Test
	void aMemberThatStaysSilentIsTriedEveryTenSeconds() {
		fail(this.first, 3);
		int tried = 0;
		for (int i = 0; i < 600; i++) {
			run(SECOND / 10);
			if (this.calls.answering(this.members).contains(this.first)) {
				this.calls.onStart(this.first);
				this.calls.onFailure(this.first, Failure.SILENT);
				tried++;
			}
		}
		assertThat(tried).as("after 1, 2, 4, 8 and then each 10 s").isBetween(7, 9);
	}

	@Test
	void aTrialWhoseEndIsNeverReportedDoesNotExcludeTheMemberForEver() {
		fail(this.first, 3);
		run(SECOND);
		this.calls.onStart(this.first);
		run(SECOND);
		assertThat(this.calls.answering(this.members)).contains(this.first);
	}

	@Test
	void callsThatWereUnderWayWhenTheMemberWasLeftOutDoNotProlongThat() {
		fail(this.first, 50);
		run(SECOND);
		assertThat(this.calls.answering(this.members)).contains(this.first);
	}

	@Test
	void atMostHalfOfAServiceIsLeftOut() {
		this.members.forEach((member) -> {
			fail(member, 3);
			run(1);
		});
		assertThat(this.calls.answering(this.members)).as("those that failed last")
			.isEqualTo(this.members.subList(2, 4));
		assertThat(this.calls.answering(this.members.subList(0, 3))).hasSize(2);
		assertThat(this.calls.answering(this.members.subList(0, 1))).as("the only one").hasSize(1);
	}

	@Test
	void aMemberThatHasRestartedIsBackAtOnce() {
		fail(this.first, 3);
		Member restarted = new Member(this.first.id(), 2, "a", this.first.address(), this.first.zone(),
				this.first.metadata(), 1, 1, 1);
		assertThat(this.calls.answering(List.of(restarted, this.members.get(1)))).contains(restarted);
		fail(restarted, 2);
		assertThat(this.calls.answering(List.of(restarted, this.members.get(1)))).contains(restarted);
	}

	private void fail(Member member, int times) {
		for (int i = 0; i < times; i++) {
			this.calls.onFailure(member, Failure.REFUSED);
		}
	}

	private void run(long nanos) {
		this.nowNanos += nanos;
		while (!this.tasks.isEmpty() && this.tasks.peek().atNanos - this.nowNanos <= 0) {
			this.tasks.remove().action.run();
		}
	}

	private Executor later(long nanos) {
		return (action) -> this.tasks.add(new Task(this.nowNanos + nanos, action));
	}

	private static Member member(String name) {
		return Member.of(name, "10.0.0.7:7946", Map.of("service", "quotes", "http.port", "80"));
	}

	/** Something to do later. */
	private record Task(long atNanos, Runnable action) implements Comparable<Task> {

		@Override
		public int compareTo(Task other) {
			return Long.signum(this.atNanos - other.atNanos);
		}

	}

}
