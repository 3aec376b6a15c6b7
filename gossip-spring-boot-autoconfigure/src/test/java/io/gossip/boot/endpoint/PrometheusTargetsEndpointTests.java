package io.gossip.boot.endpoint;

import java.time.Duration;
import java.util.List;
import java.util.Map;

import io.gossip.GossipCluster;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.simulator.Simulation;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class PrometheusTargetsEndpointTests {

	@Test
	void aLabelCannotReplaceAnEntryOfTheLibraryThatHasTheSameNameInPrometheus() {
		GossipConfig config = GossipConfig.builder()
			.set(Settings.SERVICE, "orders")
			.set(Settings.HTTP_HOST, "2001:db8::1")
			.set(Settings.HTTP_PORT, 8080)
			.metadata("gossip_service", "payments")
			.build();
		Simulation world = Simulation.builder().nodes(1).config(config).build();
		GossipCluster cluster = world.node(0).cluster();
		world.startAll();
		world.run(Duration.ofSeconds(1));

		Map<String, Object> target = new PrometheusTargetsEndpoint(cluster, (member) -> true).targets(null).get(0);

		assertThat(target).containsEntry("targets", List.of("[2001:db8::1]:8080"));
		assertThat(target.get("labels")).asInstanceOf(InstanceOfAssertFactories.MAP)
			.containsEntry("__meta_gossip_metadata_gossip_service", "orders");
	}

}
