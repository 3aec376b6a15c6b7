package io.gossip.node;

import java.io.IOException;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;

import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.testing.Eventually;
import org.junit.jupiter.api.Test;

/** Runs the contract on a node without sockets, in real time. */
class StandaloneNodeContractIT extends GossipNodeContract {

	@Override
	GossipNode build(int number, UnaryOperator<GossipConfig.Builder> settings) {
		return GossipNode.builder()
			.config(settings.apply(GossipConfig.builder().set(Settings.TOLERATED_PAUSE, Duration.ofMinutes(10)))
				.build())
			.name("node-" + number)
			.seeds("ignored.invalid")
			.standalone()
			.build();
	}

	@Override
	void eventually(String claim, BooleanSupplier condition) {
		Eventually.eventually(claim, condition);
	}

	@Test
	void aStandaloneNodeDoesNotBindItsPort() throws IOException {
		try (ServerSocket taken = new ServerSocket(0)) {
			join(node((config) -> config.set(Settings.PORT, taken.getLocalPort())));
		}
	}

}
