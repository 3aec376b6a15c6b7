package io.gossip.internal.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import io.gossip.Codec;
import io.gossip.GossipCluster;
import io.gossip.MemberEvent;
import io.gossip.Topic;
import io.gossip.node.GossipNode;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.world.Threads;
import io.gossip.testing.CapturedLog;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.gossip.testing.TestNodes.warningsOf;
import static org.assertj.core.api.Assertions.assertThat;

/** A listener blocks in a cluster in which nothing else happens. */
class BlockedListenerTests {

	private static final String WARNING = "has been running for more than 10 s";

	private final SimulatedHosts hosts = new SimulatedHosts();

	private final GossipNode node = this.hosts.first("listening");

	private final GossipCluster other = this.hosts.joined("other", this.node).cluster();

	@AutoClose
	private final CapturedLog log = new CapturedLog();

	/** How often the warning had been logged when each call of the listener ended. */
	private final List<Integer> logged = new ArrayList<>();

	private final List<String> shown = new ArrayList<>();

	/** Delivers events that were all queued before the listener got the first. */
	private void deliver(String kind, int events, int secondsEach) {
		Consumer<Object> listener = (event) -> {
			this.hosts.run(Duration.ofSeconds(secondsEach));
			this.logged.add(this.log.linesWith(WARNING).size());
			this.shown.addAll(warningsOf(this.node));
		};
		this.hosts.run(Duration.ofSeconds(5));
		this.node.services().start().setEventsHeld(true);
		switch (kind) {
			case "topic" -> this.node.cluster().topic("news", Codec.string()).subscribe(listener);
			case "values" -> this.node.cluster().values().subscribe(listener);
			default -> this.node.cluster().subscribe(MemberEvent.Updated.class, listener);
		}
		for (int i = 0; i < events; i++) {
			this.hosts.run(Duration.ofSeconds(15));
			this.other.topic("news", Codec.string()).publish("" + i);
			this.other.values().put("key-" + i, "on");
			this.other.putMetadata("label", "" + i);
		}
		this.hosts.run(Duration.ofSeconds(15));
		this.node.services().start().setEventsHeld(false);
		this.hosts.until("all events are delivered", () -> this.logged.size() == events);
	}

	@ParameterizedTest
	@ValueSource(strings = { "events", "topic", "values" })
	void theWarningIsLoggedOnceWithoutAFurtherEventAndEndsWithTheBacklog(String kind) {
		deliver(kind, 3, 12);
		assertThat(this.logged).containsExactly(1, 1, 1);
		assertThat(this.shown).hasSize(3).allSatisfy((warning) -> assertThat(warning).contains(kind, WARNING));
		assertThat(warningsOf(this.node)).isEmpty();
	}

	@Test
	void anEventThatArrivesSoonAfterTheListenerHasBlockedCausesTheWarning() {
		this.node.cluster().values().subscribe((change) -> {
			if (change.key().equals("first")) {
				this.hosts.run(Duration.ofSeconds(3));
				this.other.values().put("second", "on");
				this.hosts.run(Duration.ofSeconds(9));
				this.logged.add(this.log.linesWith(WARNING).size());
			}
		});
		this.other.values().put("first", "on");
		this.hosts.until("the listener returns", () -> !this.logged.isEmpty());
		assertThat(this.logged).containsExactly(1);
	}

	@Test
	void aListenerThatStillWaitsForABackgroundThreadCausesNoWarning() {
		SimulatedCluster world = SimulatedCluster.builder().nodes(1).build();
		Topic<String> topic = world.node(0).cluster().topic("news", Codec.string());
		topic.subscribe((message) -> this.shown.add(message.payload()));
		world.startAll();
		world.run(Duration.ofSeconds(5));
		world.world().setThreads(new Threads() {
			@Override
			public void run(Runnable task) {
				world.after(Duration.ofSeconds(15), task);
			}
		});
		topic.publishToAll("first");
		topic.publishToAll("second");
		world.run(Duration.ofSeconds(20));
		assertThat(this.shown).containsExactly("first", "second");
		assertThat(this.log.linesWith(WARNING)).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "1, 40", "5, 9" })
	void aListenerThatHoldsUpNothingOrKeepsReturningCausesNoWarning(int events, int secondsEach) {
		deliver("topic", events, secondsEach);
		assertThat(this.logged).containsOnly(0);
	}

}
