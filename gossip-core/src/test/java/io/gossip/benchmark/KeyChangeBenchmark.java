package io.gossip.benchmark;

import java.util.function.UnaryOperator;

import io.gossip.MemberEvent;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.testing.RollingDeployment;
import io.gossip.testing.TestNodes;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static io.gossip.testing.TestKeys.KEY;
import static io.gossip.testing.TestKeys.OTHER_KEY;

/**
 * Counts the suspicions that each step of a key change causes with the default failure
 * detection, for comparison with a plain rolling restart.
 */
@Tag("benchmark")
class KeyChangeBenchmark {

	private static final int NODES = 6;

	@AutoClose
	private final RollingDeployment cluster = new RollingDeployment(NODES);

	private final FigureTable table = new FigureTable();

	@Test
	void suspicionsDuringEachStep() {
		deploy("first start", (open) -> open);
		deploy("plain rolling restart", (open) -> open);
		deploy("key added", (both) -> both.set(Settings.KEY, KEY).set(Settings.ACCEPT_PLAINTEXT, true));
		deploy("plaintext refused", (encrypted) -> encrypted.set(Settings.KEY, KEY));
		deploy("new key added", (both) -> both.set(Settings.KEY, OTHER_KEY).set(Settings.PREVIOUS_KEY, KEY));
		deploy("previous key removed", (fresh) -> fresh.set(Settings.KEY, OTHER_KEY));
		deploy("plaintext accepted", (both) -> both.set(Settings.KEY, OTHER_KEY).set(Settings.ACCEPT_PLAINTEXT, true));
		deploy("key removed", (open) -> open);
		this.table.row(NODES, "failures", "", this.cluster.count(MemberEvent.Failed.class));
	}

	private void deploy(String step, UnaryOperator<GossipConfig.Builder> security) {
		long before = this.cluster.count(MemberEvent.Suspected.class);
		this.cluster.replaceAll((config) -> security.apply(TestNodes.withDefaultDetection(config)));
		this.table.row(NODES, "suspicions: " + step, "", this.cluster.count(MemberEvent.Suspected.class) - before);
	}

}
