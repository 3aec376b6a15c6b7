package io.gossip.simulator;

import java.time.Duration;

import io.gossip.Codec;
import io.gossip.internal.counters.Counter;
import io.gossip.internal.counters.DropReason;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.world.Node;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/** What the API refuses, a node does not accept from the network either. */
class ForgedFieldsTests {

	private static final long TIMESTAMP = 1_767_225_600_000_000L;

	private final SimulatedCluster world = SimulatedCluster.builder().nodes(3).build();

	private final Node receiver = this.world.node(0);

	private Forger forger;

	@BeforeEach
	void start() {
		this.receiver.cluster();
		this.world.startAll();
		this.world.run(Duration.ofSeconds(20));
		this.world.world().invariants().clear();
		this.forger = new Forger(this.world, this.world.node(2), this.world.node(1));
	}

	@ParameterizedTest
	@ValueSource(strings = { "a\tb", "a\n", " a", "\0", "\0a" })
	void aValueWhoseKeyCannotBeRemovedIsMalformed(String key) {
		this.forger.value(key, "forged", TIMESTAMP);
		this.forger.value("valid", "forged", TIMESTAMP);
		this.world.run(Duration.ofSeconds(1));
		assertThat(this.receiver.cluster().values().all()).containsOnlyKeys("valid");
		assertThat(this.world.statistics().drops(DropReason.MALFORMED)).isOne();
		assertThatIllegalArgumentException().isThrownBy(() -> this.receiver.cluster().values().remove(key));
	}

	@ParameterizedTest
	@ValueSource(strings = { "a\nb", "a ", "\0", "\0a\n", "\0\0a" })
	void aMessageWhoseTopicCannotBeCreatedIsMalformed(String topic) {
		this.forger.broadcast(1, topic, new byte[1]);
		this.forger.broadcast(2, "valid", new byte[1]);
		this.world.run(Duration.ofSeconds(1));
		assertThat(this.receiver.counters().get(Counter.MESSAGES_RECEIVED)).isOne();
		assertThat(this.world.statistics().drops(DropReason.MALFORMED)).isOne();
		assertThatIllegalArgumentException().isThrownBy(() -> this.receiver.cluster().topic(topic, Codec.bytes()));
	}

}
