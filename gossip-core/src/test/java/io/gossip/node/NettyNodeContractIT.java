package io.gossip.node;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

import io.gossip.Topic;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.testing.Eventually;
import io.gossip.testing.TestNodes;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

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

	@Test
	void aLargerMaxFrameSizeLetsALargerMessageThrough() {
		UnaryOperator<GossipConfig.Builder> larger = (config) -> config.set(AdvancedSettings.MAX_FRAME_SIZE,
				128 * 1024);
		GossipNode receiver = join(node(larger));
		List<String> received = new CopyOnWriteArrayList<>();
		topicOf(receiver).subscribe((message) -> received.add(message.payload()));
		Topic<String> topic = topicOf(join(node(larger)));
		eventually("the sender is a member", () -> receiver.cluster().view().size() == 2);
		String largest = "x".repeat(128 * 1024 - 64 - topic.name().length());
		topic.send(receiver.cluster().localMember(), largest);
		topic.publish(largest);
		eventually("both messages arrive", () -> received.equals(List.of(largest, largest)));
		assertThatIllegalArgumentException().isThrownBy(() -> topic.publish(largest + "x"))
			.withMessageContaining("max-frame-size");
	}

}
