package io.gossip.boot.discovery;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.ServiceMetadata;
import io.gossip.boot.discovery.OutlierDetector.Failure;
import io.gossip.internal.protocol.wire.MemberRecord;
import io.gossip.simulator.Simulation;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests which members get no calls because they do not answer, in virtual time. */
class OutlierDetectorTests {

	private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

	private final List<Member> members = List.of(member("a"), member("b"), member("c"), member("d"));

	private final Member first = this.members.get(0);

	private final List<Member> probed = new ArrayList<>();

	private final List<Member> changed = new ArrayList<>();

	private final Simulation world = Simulation.builder().nodes(1).build();

	private final OutlierDetector calls = new OutlierDetector(this.probed::add, ClusterView::of,
			this.world.node(0).gossipNode().services());

	OutlierDetectorTests() {
		this.world.node(0).start();
		this.calls.onChange(this.changed::add);
	}

	@Test
	void afterThreeUnansweredCallsInARowAMemberIsEjected() {
		fail(this.first, 2);
		this.calls.onAnswer(this.first, "call");
		fail(this.first, 2);
		assertThat(this.calls.withoutEjected(this.members)).isEqualTo(this.members);
		fail(this.first, 1);
		assertThat(this.calls.withoutEjected(this.members)).isEqualTo(this.members.subList(1, 4));
		assertThat(this.changed).containsExactly(this.first);
	}

	@Test
	void everyRefusalIsProbedButSilenceOnlyOnceInTenSeconds() {
		fail(this.first, 5);
		assertThat(this.probed).hasSize(5);
		this.probed.clear();
		Member slow = this.members.get(1);
		for (int second = 0; second < 30; second++) {
			this.calls.onFailure(slow, "call", Failure.SILENT);
			this.calls.onFailure(slow, "call", Failure.SILENT);
			this.calls.onAnswer(slow, "call");
			run(SECOND);
		}
		assertThat(this.probed).hasSize(3).containsOnly(slow);
	}

	@Test
	void oneCallTriesTheMemberAgainWhileTheOthersWait() {
		fail(this.first, 3);
		this.changed.clear();
		run(SECOND);
		assertThat(this.changed).as("it may be tried").hasSize(1);
		assertThat(this.calls.withoutEjected(this.members)).contains(this.first);
		this.calls.onStart(this.first, "call");
		assertThat(this.calls.withoutEjected(this.members)).doesNotContain(this.first);
		this.calls.onAnswer(this.first, "call");
		assertThat(this.calls.withoutEjected(this.members)).contains(this.first);
		assertThat(this.changed).as("tried, and back").hasSize(3);
	}

	@Test
	void aMemberThatStaysSilentIsTriedEveryTenSeconds() {
		fail(this.first, 3);
		int tried = 0;
		for (int i = 0; i < 600; i++) {
			run(SECOND / 10);
			if (this.calls.withoutEjected(this.members).contains(this.first)) {
				this.calls.onStart(this.first, "call");
				this.calls.onFailure(this.first, "call", Failure.SILENT);
				tried++;
			}
		}
		assertThat(tried).as("after 1, 2, 4, 8 and then each 10 s").isBetween(7, 9);
	}

	@Test
	void aTrialWhoseEndIsNeverReportedDoesNotExcludeTheMemberForEver() {
		fail(this.first, 3);
		run(SECOND);
		this.calls.onStart(this.first, "call");
		run(SECOND);
		assertThat(this.calls.withoutEjected(this.members)).contains(this.first);
	}

	@Test
	void callsThatWereUnderWayWhenTheMemberWasEjectedDoNotProlongThat() {
		fail(this.first, 50);
		run(SECOND);
		assertThat(this.calls.withoutEjected(this.members)).contains(this.first);
	}

	@Test
	void atMostHalfOfAServiceIsEjected() {
		this.members.forEach((member) -> {
			fail(member, 3);
			run(1);
		});
		assertThat(this.calls.withoutEjected(this.members)).as("those that failed last")
			.isEqualTo(this.members.subList(2, 4));
		assertThat(this.calls.withoutEjected(this.members.subList(0, 3))).hasSize(2);
		assertThat(this.calls.withoutEjected(this.members.subList(0, 1))).as("the only one").hasSize(1);
	}

	@Test
	void aMemberThatHasRestartedIsBackAtOnce() {
		fail(this.first, 3);
		Member restarted = new MemberRecord(this.first.id(), 2, "a", this.first.address(), this.first.zone(),
				this.first.metadata(), 1, 1, 1);
		assertThat(this.calls.withoutEjected(List.of(restarted, this.members.get(1)))).contains(restarted);
		fail(restarted, 2);
		assertThat(this.calls.withoutEjected(List.of(restarted, this.members.get(1)))).contains(restarted);
	}

	private void fail(Member member, int times) {
		for (int i = 0; i < times; i++) {
			this.calls.onFailure(member, "call", Failure.REFUSED);
		}
	}

	private void run(long nanos) {
		this.world.run(Duration.ofNanos(nanos));
	}

	private static Member member(String name) {
		return Member.of(name, "10.0.0.7:7946",
				Map.of(ServiceMetadata.SERVICE, "quotes", ServiceMetadata.HTTP_PORT, "80"));
	}

}
