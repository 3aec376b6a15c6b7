package io.gossip.boot.endpoint;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import io.gossip.ClusterView;
import io.gossip.Member;
import io.gossip.MemberEvent;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class RecentEventsTests {

	private final RecentEvents events = new RecentEvents(10);

	private static Member member(String name) {
		return Member.of(name, "127.0.0.1:7946");
	}

	private void add(MemberEvent event) {
		this.events.add(EventDescriptor.of(event, Instant.EPOCH, ClusterView.of(), member("self")));
	}

	private void join(String name) {
		add(new MemberEvent.Joined(member(name), 1));
	}

	private void fail(String name) {
		add(new MemberEvent.Failed(member(name), 1, false, null, 0, Duration.ZERO));
	}

	private List<String> names() {
		return this.events.newestFirst().stream().map(EventDescriptor::member).toList();
	}

	@Test
	void aRollingRestartDoesNotPushOutTheFailureOfLastNight() {
		fail("last-night");
		for (int i = 0; i < 100; i++) {
			join("node-" + i);
		}
		assertThat(names()).hasSize(10).startsWith("node-99", "node-98").endsWith("node-91", "last-night");
		assertThat(this.events.count()).isEqualTo(101);
	}

	@Test
	void failuresFillAtMostHalfOfTheHistoryWhileOtherEventsCome() {
		for (int i = 0; i < 20; i++) {
			fail("failed-" + i);
		}
		for (int i = 0; i < 20; i++) {
			join("joined-" + i);
		}
		assertThat(names()).hasSize(10).contains("joined-19", "failed-19").doesNotContain("failed-14");
	}

}
