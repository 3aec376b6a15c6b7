package io.gossip.node;

import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

import io.gossip.config.GossipConfig;
import io.gossip.testing.Eventually;
import io.gossip.testing.TestNodes;

/** Runs the contract on real sockets and threads. */
class NettyNodeContractIT extends MultiNodeContract {

	private final TestNodes nodes = new TestNodes();

	private GossipNode seed;

	@Override
	GossipNode build(int number, UnaryOperator<GossipConfig.Builder> settings) {
		GossipConfig.Builder config = settings.apply(TestNodes.patient("contract", "node-" + number));
		if (number == 0) {
			this.seed = this.nodes.node(config);
			return this.seed;
		}
		return this.nodes.node(config, this.seed);
	}

	@Override
	void eventually(String claim, BooleanSupplier condition) {
		Eventually.eventually(claim, condition);
	}

}
