package io.gossip.simulator.internal.world;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.gossip.internal.protocol.GossipMessage;
import io.gossip.internal.protocol.wire.MessageBody;
import io.gossip.simulator.internal.SimulatedCluster;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

class ReusedFramesTests {

	@ParameterizedTest
	@ValueSource(ints = { 2, 301 })
	void aKeptMessageTurnsIntoGarbageButAKeptPayloadDoesNot(int nodes) {
		SimulatedCluster cluster = SimulatedCluster.builder().nodes(nodes).build();
		cluster.startConverged();
		List<GossipMessage> messages = new ArrayList<>();
		List<byte[]> payloads = new ArrayList<>();
		cluster.world().onMessage((_, message) -> {
			messages.add(message);
			payloads.add(message.payload());
		});
		byte[] payload = { 1, 2, 3 };
		byte[] body = MessageBody.encode("prices", payload);

		cluster.node(0).tell((engine, nowNanos) -> engine.send(nowNanos, cluster.node(1).id(), body));
		cluster.run(Duration.ofSeconds(1));

		assertThat(payloads).containsExactly(payload);
		assertThat(messages.getFirst().payload()).containsExactly(0xA5, 0xA5, 0xA5);
		assertThat(MessageBody.payload(body)).as("the sender's array").isEqualTo(payload);
	}

}
