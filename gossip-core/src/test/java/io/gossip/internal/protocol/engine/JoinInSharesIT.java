package io.gossip.internal.protocol.engine;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;

import io.gossip.Address;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.internal.counters.Counter;
import io.gossip.internal.counters.Counters;
import io.gossip.internal.runtime.NodeRuntime;
import io.gossip.internal.transport.EventLoopScheduler;
import io.gossip.internal.transport.NettyTransport;
import io.gossip.node.GossipNode;
import io.gossip.testing.Eventually;
import io.gossip.testing.Sweep;
import io.gossip.testing.TestKeys;
import io.gossip.testing.TestNodes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.params.ParameterizedTest;

import static org.assertj.core.api.Assertions.assertThat;

/** Twelve real nodes with 4 KB of metadata each have a table of about six shares. */
class JoinInSharesIT {

	private static final int MEMBERS = 12;

	@AutoClose
	private final TestNodes nodes = new TestNodes();

	/** Where the requests for shares have gone. */
	private final Queue<Address> helpers = new ConcurrentLinkedQueue<>();

	private static GossipConfig.Builder config(String name) {
		return TestNodes.patient("shares", name)
			.set(Settings.KEY, TestKeys.KEY)
			.set(Settings.PROBE_INTERVAL, Duration.ofSeconds(10))
			.set(AdvancedSettings.JOIN_ATTEMPT_TIMEOUT, Eventually.LIMIT)
			.metadata("k", "v".repeat(3800));
	}

	@ParameterizedTest
	@Sweep(sample = "false", rest = "true")
	void aJoinerGetsAllMembersAndTheValuesAtItsFirstAttempt(boolean reachesOnlyItsSeed) {
		GossipNode[] members = new GossipNode[MEMBERS];
		for (int i = 0; i < MEMBERS; i++) {
			members[i] = this.nodes.started(config("node-" + i), Arrays.copyOf(members, Math.min(i, 1)));
			assertThat(members[i].awaitJoined(Eventually.LIMIT)).isTrue();
		}
		Eventually.eventually("one view", () -> TestNodes.isOneView(members));
		members[0].cluster().values().put("flag", "on");
		Address seed = TestNodes.addressOf(members[0]);
		EventLoopScheduler scheduler = new EventLoopScheduler("gossip-joiner", null, true, null);
		Counters counters = new Counters();
		try (GossipNode joiner = GossipNode.of(new NodeRuntime(config("joiner").build(), () -> List.of(seed.toString()),
				scheduler, new NettyTransport(scheduler),
				(setup) -> tapped(setup, (to) -> !reachesOnlyItsSeed || to.equals(seed)), counters))) {
			joiner.start();
			assertThat(joiner.awaitJoined(Eventually.LIMIT)).isTrue();
			assertThat(joiner.cluster().view().size()).isEqualTo(MEMBERS + 1);
			assertThat(joiner.cluster().values().get("flag")).hasValue("on");
			assertThat(counters.get(Counter.JOIN_ATTEMPTS)).as("failed attempts").isZero();
			assertThat(this.helpers).hasSizeGreaterThanOrEqualTo(4);
		}
	}

	/** Records the requests for shares, and loses those that may not pass. */
	private GossipEngine tapped(EngineSetup setup, Predicate<Address> passes) {
		return PlantedFaults.intercepted(setup, (proxy, method, arguments) -> {
			if (method.getName().equals("sendFrame")) {
				int offset = (int) arguments[3];
				byte[] frame = Arrays.copyOfRange((byte[]) arguments[2], offset, offset + (int) arguments[4]);
				if (TestPeer.read(frame).stream().anyMatch((line) -> line.matches("join .*count=[2-9]]"))) {
					if (!passes.test((Address) arguments[0])) {
						return null;
					}
					this.helpers.add((Address) arguments[0]);
				}
			}
			return method.invoke(setup.effects(), arguments);
		});
	}

}
