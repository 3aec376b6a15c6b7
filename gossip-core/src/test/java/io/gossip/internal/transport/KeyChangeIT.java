package io.gossip.internal.transport;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

import io.gossip.ClusterEvent;
import io.gossip.MemberEvent;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.testing.TestNodes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.gossip.testing.Eventually.eventually;
import static io.gossip.testing.TestNodes.isOneView;
import static org.assertj.core.api.Assertions.assertThat;

/** Rolling deployments that change how the nodes of a running cluster speak. */
class KeyChangeIT {

	private static final String CLUSTER = "orders";

	private static final String KEY = "AwoRGB8mLTQ7QklQV15lbHN6gYiPlp2kq7K5wMfO1dw=";

	private static final String NEW_KEY = "BAsSGSAnLjU8Q0pRWF9mbXR7gomQl56lrLO6wcjP1t0=";

	private static final int NODES = 6;

	private final TestNodes nodes = new TestNodes();

	private final List<GossipNode> running = new ArrayList<>();

	private final Queue<ClusterEvent> failures = new ConcurrentLinkedQueue<>();

	private final AtomicInteger suspicions = new AtomicInteger();

	private UnaryOperator<GossipConfig.Builder> detection = (fast) -> fast.set(Settings.TOLERATED_PAUSE,
			Duration.ofSeconds(5));

	@AfterEach
	void closeNodes() {
		this.nodes.close();
	}

	private GossipNode start(int number, UnaryOperator<GossipConfig.Builder> security) {
		GossipConfig config = security.apply(this.detection.apply(TestNodes.fast(CLUSTER, "node-" + number))).build();
		GossipNode node = this.nodes.node(config.toBuilder(), this.running.toArray(GossipNode[]::new));
		node.cluster().subscribe((event) -> {
			if (event instanceof MemberEvent.Failed) {
				this.failures.add(event);
			}
			if (event instanceof MemberEvent.Suspected) {
				this.suspicions.incrementAndGet();
			}
		});
		node.start();
		return node;
	}

	private void awaitOneView() {
		eventually("one view", () -> isOneView(this.running.toArray(GossipNode[]::new)));
	}

	private void deploy(UnaryOperator<GossipConfig.Builder> security) throws Exception {
		for (int number = 0; number < NODES; number++) {
			if (this.running.size() == NODES) {
				GossipNode old = this.running.remove(0);
				old.close();
			}
			this.running.add(start(number, security));
			awaitOneView();
		}
		eventually("nobody is lacking",
				() -> this.running.stream().allMatch((node) -> node.diagnostics().security().lacking().isEmpty()));
		assertThat(this.failures).isEmpty();
	}

	@Test
	void aRunningClusterTurnsEncryptionOnAndOffWithoutAFailure() throws Exception {
		deploy((open) -> open);
		deploy((both) -> both.set(Settings.KEY, KEY).set(Settings.ACCEPT_PLAINTEXT, true));
		deploy((encrypted) -> encrypted.set(Settings.KEY, KEY));
		deploy((both) -> both.set(Settings.KEY, KEY).set(Settings.ACCEPT_PLAINTEXT, true));
		deploy((open) -> open);
	}

	@Test
	void theKeyOfARunningClusterChangesAndChangesBackWithoutAFailure() throws Exception {
		deploy((old) -> old.set(Settings.KEY, KEY));
		deploy((both) -> both.set(Settings.KEY, NEW_KEY).set(Settings.PREVIOUS_KEY, KEY));
		deploy((fresh) -> fresh.set(Settings.KEY, NEW_KEY));
		deploy((both) -> both.set(Settings.KEY, KEY).set(Settings.PREVIOUS_KEY, NEW_KEY));
		deploy((old) -> old.set(Settings.KEY, KEY));
	}

	/** Deploys other keys, and returns how many suspicions that has caused. */
	private int suspicionsDuring(UnaryOperator<GossipConfig.Builder> security) throws Exception {
		int before = this.suspicions.get();
		deploy(security);
		return this.suspicions.get() - before;
	}

	@Test
	@Tag("gate")
	void noChangeOfKeysCausesMoreSuspicionsThanAPlainRollingRestart() throws Exception {
		this.detection = TestNodes::withDefaultDetection;
		deploy((open) -> open);
		int usual = suspicionsDuring((open) -> open);
		List<UnaryOperator<GossipConfig.Builder>> changes = List.of(
				(both) -> both.set(Settings.KEY, KEY).set(Settings.ACCEPT_PLAINTEXT, true),
				(encrypted) -> encrypted.set(Settings.KEY, KEY),
				(both) -> both.set(Settings.KEY, NEW_KEY).set(Settings.PREVIOUS_KEY, KEY),
				(fresh) -> fresh.set(Settings.KEY, NEW_KEY),
				(both) -> both.set(Settings.KEY, NEW_KEY).set(Settings.ACCEPT_PLAINTEXT, true), (open) -> open);
		for (UnaryOperator<GossipConfig.Builder> change : changes) {
			assertThat(suspicionsDuring(change)).isLessThanOrEqualTo(usual);
		}
	}

	@Test
	void membersThatWereNotDeployedYetAreLacking() throws Exception {
		deploy((old) -> old.set(Settings.KEY, KEY));
		GossipNode old = this.running.remove(0);
		old.close();
		GossipNode changed = start(0, (both) -> both.set(Settings.KEY, NEW_KEY).set(Settings.PREVIOUS_KEY, KEY));
		this.running.add(changed);
		awaitOneView();
		assertThat(changed.diagnostics().security().lacking()).containsExactly("node-1", "node-2", "node-3", "node-4",
				"node-5");
		assertThat(this.running.get(0).diagnostics().security().lacking()).as("a node that changes nothing").isEmpty();
	}

}
