package io.gossip.internal.feature.topics;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

import io.gossip.Codec;
import io.gossip.Topic;
import io.gossip.simulator.internal.SimulatedCluster;
import io.gossip.simulator.internal.network.LinkSettings;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Evictions share a connection with the bursts of the application's topics. */
class SharedLinkTests {

	private static final int BYTES_PER_SECOND = 12_500_000;

	private final SimulatedCluster world = SimulatedCluster.builder()
		.nodes(2)
		.withinZone(LinkSettings.ofLatency(Duration.ofMillis(1)).withBytesPerSecond(BYTES_PER_SECOND))
		.recordsEvents(false)
		.build();

	private Topic<String> evictions(int node) {
		return this.world.node(node).gossipNode().services().reservedTopic("cache.a", Codec.string(), (_) -> true);
	}

	@Test
	void anEvictionBesideADozenBurstsWaitsBehindOneWindowOfEachAtMost() {
		List<Duration> delays = new ArrayList<>();
		evictions(1).subscribe((sent) -> delays.add(this.world.now().minus(Duration.parse(sent.payload()))));
		List<Topic<byte[]>> topics = IntStream.range(0, 12)
			.mapToObj((i) -> this.world.node(0).cluster().topic("t" + i, Codec.bytes()))
			.toList();
		topics.forEach((topic) -> this.world.node(1).cluster().topic(topic.name(), Codec.bytes()));
		this.world.startAll();
		this.world.run(Duration.ofSeconds(20));
		for (int i = 1; i <= 21; i++) {
			this.world.after(Duration.ofMillis(100L * i), () -> evictions(0).publishAsync(this.world.now().toString()));
		}

		IntStream.range(0, 30_000).forEach((i) -> topics.get(i % 12).publish(new byte[1000]));
		this.world.run(Duration.ofSeconds(10));
		assertThat(delays).hasSize(21);
		assertThat(delays.stream().sorted().toList().get(10))
			.isLessThan(Duration.ofSeconds(12L * FlowController.MIN_WINDOW_BYTES).dividedBy(BYTES_PER_SECOND));
	}

}
