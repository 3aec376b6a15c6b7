package io.gossip.internal.runtime;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutionException;

import io.gossip.ClusterValueChanged;
import io.gossip.GossipException;
import io.gossip.internal.events.ValueDispatcher;
import io.gossip.internal.support.DaemonThreads;
import org.junit.jupiter.api.Test;

import static io.gossip.internal.runtime.Eventually.eventually;
import static io.gossip.internal.runtime.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class ClusterValuesIT {

	@Test
	void aJoinerHasTheValuesAndAllHearOfChanges() throws Exception {
		try (TestNodes nodes = new TestNodes()) {
			NettyGossipCluster one = nodes.node("values", "one");
			Queue<String> seen = new ConcurrentLinkedQueue<>();
			one.values().subscribe((change) -> seen.add(text(change, one)));
			one.start();
			result(one.joined());
			result(one.values().put("flag", "on"));
			result(one.values().put("limit", "5"));
			assertThat(one.values().get("flag")).contains("on");

			NettyGossipCluster two = nodes.node("values", "two", one);
			two.start();
			result(two.joined());
			assertThat(two.values().all()).isEqualTo(Map.of("flag", "on", "limit", "5"));
			result(two.values().put("flag", "off"));
			result(two.values().remove("limit"));
			eventually("the changes arrive", () -> one.values().all().equals(Map.of("flag", "off")));
			eventually("the listener hears of all", () -> seen.size() == 4);
			assertThat(seen).contains("flag null on by one", "limit null 5 by one", "flag on off by two",
					"limit 5 null by two");

			two.stop();
			assertThat(two.values().get("flag")).contains("off");
			two.start();
			result(two.joined());
			assertThat(two.values().get("flag")).contains("off");
		}
	}

	@Test
	void aNodeThatComesBackReportsTheValuesThatWereRemovedMeanwhile() throws Exception {
		try (TestNodes nodes = new TestNodes()) {
			NettyGossipCluster one = nodes.node("values", "one");
			one.start();
			result(one.joined());
			result(one.values().put("flag", "on"));
			result(one.values().put("limit", "5"));
			NettyGossipCluster two = nodes.node("values", "two", one);
			two.start();
			result(two.joined());
			two.stop();
			result(one.values().remove("flag"));
			Queue<String> seen = new ConcurrentLinkedQueue<>();
			two.values().subscribe((change) -> seen.add(change.key() + change.oldValue() + change.newValue()));
			two.start();
			eventually("the removal is reported", () -> seen.contains("flagonnull"));
			assertThat(seen).doesNotContain("limit5null");
		}
	}

	private static String text(ClusterValueChanged change, NettyGossipCluster node) {
		return change.key() + " " + change.oldValue() + " " + change.newValue() + " by "
				+ node.view().find(change.writer()).orElseThrow().member().name();
	}

	@Test
	void aValueThatCannotBeSetFailsWithTheReason() throws Exception {
		try (TestNodes nodes = new TestNodes()) {
			NettyGossipCluster one = nodes.node("values", "one");
			assertThatExceptionOfType(GossipException.class).isThrownBy(() -> one.values().put("a", "1"))
				.withMessageContaining("call start() first");
			one.start();
			result(one.joined());
			assertThatExceptionOfType(GossipException.class).isThrownBy(() -> one.values().put("", "1"))
				.withMessageContaining("1 to 127");
			assertThatExceptionOfType(GossipException.class).isThrownBy(() -> one.values().put("a", "v".repeat(448)))
				.withMessageContaining("must not exceed 448");
			assertThatExceptionOfType(ExecutionException.class).isThrownBy(() -> {
				for (int i = 0; i < 1000; i++) {
					result(one.values().put("key-" + i, "v".repeat(400)));
				}
			}).withCauseInstanceOf(GossipException.LimitReached.class).withMessageContaining("64 KB");
		}
	}

	@Test
	void aSlowListenerMissesNoLastValue() throws Exception {
		SlowListener slow = new SlowListener();
		Queue<String> last = new ConcurrentLinkedQueue<>();
		ValueDispatcher dispatcher = new ValueDispatcher(new DaemonThreads("values-test"));
		try {
			dispatcher.open();
			dispatcher.subscribe((change) -> {
				last.add(change.key() + change.newValue());
				slow.block();
			});
			dispatcher.dispatch(List.of(change("first", "", "x")));
			slow.awaitBlocked();
			for (int i = 0; i < 5000; i++) {
				assertThat(
						dispatcher.dispatch(List.of(change("a", "" + i, "" + (i + 1)), change("b", "" + i, "x" + i))))
					.isZero();
			}
			assertThat(dispatcher.queued()).isLessThanOrEqualTo(1001);
			slow.release();
			eventually("the last changes", () -> last.contains("a5000") && last.contains("bx4999"));
		}
		finally {
			slow.release();
			dispatcher.close();
		}
	}

	@Test
	void aSlowListenerDoesNotEndWithAValueThatWasTakenBack() throws Exception {
		SlowListener slow = new SlowListener();
		Map<String, String> heard = new ConcurrentHashMap<>();
		ValueDispatcher dispatcher = new ValueDispatcher(new DaemonThreads("values-test"));
		try {
			dispatcher.open();
			dispatcher.subscribe((change) -> {
				heard.put(change.key(), change.newValue());
				slow.block();
			});
			dispatcher.dispatch(List.of(change("first", "", "x")));
			slow.awaitBlocked();
			for (int i = 0; i < 1000; i++) {
				dispatcher.dispatch(List.of(change("a", "" + i, "" + (i + 1))));
			}
			dispatcher.dispatch(List.of(change("a", "1000", "0"), change("last", "", "x")));
			slow.release();
			eventually("the last change", () -> heard.containsKey("last"));
			assertThat(heard.getOrDefault("a", "0")).isEqualTo("0");
		}
		finally {
			slow.release();
			dispatcher.close();
		}
	}

	private static ClusterValueChanged change(String key, String before, String after) {
		return new ClusterValueChanged(key, before, after, Events.member(1).id(), Duration.ZERO);
	}

}
