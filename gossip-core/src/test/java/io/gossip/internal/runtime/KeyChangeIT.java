package io.gossip.internal.runtime;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;

import io.gossip.config.FailureDetectionSettings;
import io.gossip.config.GossipConfig;
import io.gossip.MembershipEvent;
import io.gossip.config.SecuritySettings;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.gossip.internal.runtime.Eventually.eventually;
import static io.gossip.internal.runtime.Eventually.result;
import static org.assertj.core.api.Assertions.assertThat;

/** Rolling deployments that change how the nodes of a running cluster speak. */
class KeyChangeIT {

	private static final String CLUSTER = "orders";

	private static final String KEY = "AwoRGB8mLTQ7QklQV15lbHN6gYiPlp2kq7K5wMfO1dw=";

	private static final String NEW_KEY = "BAsSGSAnLjU8Q0pRWF9mbXR7gomQl56lrLO6wcjP1t0=";

	private static final int NODES = 6;

	private final TestNodes nodes = new TestNodes();

	private final List<NettyGossipCluster> running = new ArrayList<>();

	private final Queue<MembershipEvent> failures = new ConcurrentLinkedQueue<>();

	private final AtomicInteger suspicions = new AtomicInteger();

	private UnaryOperator<FailureDetectionSettings> detection = (fast) -> fast
		.withToleratedPause(Duration.ofSeconds(5));

	@AfterEach
	void closeNodes() {
		this.nodes.close();
	}

	private NettyGossipCluster start(int number, UnaryOperator<SecuritySettings> security) {
		GossipConfig config = TestNodes.fast(CLUSTER, "node-" + number)
			.security(security)
			.failureDetection(this.detection)
			.build();
		NettyGossipCluster node = this.nodes.node(CLUSTER, "node-" + number, (builder) -> builder.config(config),
				this.running.toArray(NettyGossipCluster[]::new));
		node.subscribe((event) -> {
			if (event instanceof MembershipEvent.Failed) {
				this.failures.add(event);
			}
			if (event instanceof MembershipEvent.Suspected) {
				this.suspicions.incrementAndGet();
			}
		});
		node.start();
		return node;
	}

	private void awaitOneView() {
		eventually("one view", () -> TestNodes.isOneView(this.running.toArray(NettyGossipCluster[]::new)));
	}

	private void deploy(UnaryOperator<SecuritySettings> security) throws Exception {
		for (int number = 0; number < NODES; number++) {
			if (this.running.size() == NODES) {
				NettyGossipCluster old = this.running.remove(0);
				result(old.leave());
				old.close();
			}
			this.running.add(start(number, security));
			awaitOneView();
		}
		eventually("nobody is lacking",
				() -> this.running.stream().allMatch((node) -> node.security().lacking().isEmpty()));
		assertThat(this.failures).isEmpty();
	}

	@Test
	void aRunningClusterIsSealedAndOpenedAgainWithoutAFailure() throws Exception {
		deploy((open) -> open);
		deploy((both) -> both.withKey(KEY).withAcceptPlaintext(true));
		deploy((sealed) -> sealed.withKey(KEY));
		deploy((both) -> both.withKey(KEY).withAcceptPlaintext(true));
		deploy((open) -> open);
	}

	@Test
	void theKeyOfARunningClusterChangesAndChangesBackWithoutAFailure() throws Exception {
		deploy((old) -> old.withKey(KEY));
		deploy((both) -> both.withKey(NEW_KEY).withPreviousKey(KEY));
		deploy((fresh) -> fresh.withKey(NEW_KEY));
		deploy((both) -> both.withKey(KEY).withPreviousKey(NEW_KEY));
		deploy((old) -> old.withKey(KEY));
	}

	/** Deploys other keys, and returns how many suspicions that has caused. */
	private int suspicionsDuring(UnaryOperator<SecuritySettings> security) throws Exception {
		int before = this.suspicions.get();
		deploy(security);
		return this.suspicions.get() - before;
	}

	@Test
	@Tag("gate")
	void noChangeOfKeysCausesMoreSuspicionsThanAPlainRollingRestart() throws Exception {
		this.detection = (fast) -> FailureDetectionSettings.DEFAULTS;
		deploy((open) -> open);
		int usual = suspicionsDuring((open) -> open);
		List<UnaryOperator<SecuritySettings>> changes = List.of((both) -> both.withKey(KEY).withAcceptPlaintext(true),
				(sealed) -> sealed.withKey(KEY), (both) -> both.withKey(NEW_KEY).withPreviousKey(KEY),
				(fresh) -> fresh.withKey(NEW_KEY), (both) -> both.withKey(NEW_KEY).withAcceptPlaintext(true),
				(open) -> open);
		for (UnaryOperator<SecuritySettings> change : changes) {
			assertThat(suspicionsDuring(change)).isLessThanOrEqualTo(usual);
		}
	}

	@Test
	void membersThatWereNotDeployedYetAreLacking() throws Exception {
		deploy((old) -> old.withKey(KEY));
		NettyGossipCluster old = this.running.remove(0);
		result(old.leave());
		old.close();
		NettyGossipCluster changed = start(0, (both) -> both.withKey(NEW_KEY).withPreviousKey(KEY));
		this.running.add(changed);
		awaitOneView();
		assertThat(changed.security().lacking()).containsExactly("node-1", "node-2", "node-3", "node-4", "node-5");
		assertThat(this.running.get(0).security().lacking()).as("a node that changes nothing").isEmpty();
	}

}
