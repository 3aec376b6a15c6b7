package io.gossip.sample;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.gossip.GossipCluster;
import io.gossip.Member;
import io.gossip.testing.ChildProcess;
import io.gossip.testing.InstanceProcesses;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** A real Prometheus finds the instances through one of them. */
@Tag("system")
class PrometheusDiscoveryIT {

	private static final Pattern LISTENING = Pattern.compile("Listening on\" address=(\\S+)");

	private final List<ConfigurableApplicationContext> instances = new ArrayList<>();

	@TempDir
	private Path folder;

	@AfterEach
	void stop() {
		this.instances.forEach(ConfigurableApplicationContext::close);
	}

	private Member start(String name, String... arguments) {
		ConfigurableApplicationContext context = new SpringApplicationBuilder(SampleApplication.class)
			.properties("gossip.node.zone=zone-" + name, "gossip.failure-detection.tolerated-pause=10m",
					"gossip.leave.drain-delay=0")
			.run(InstanceProcesses.arguments("targets", name, arguments));
		this.instances.add(context);
		return context.getBean(GossipCluster.class).localMember();
	}

	@Test
	void prometheusScrapesThreeInstancesAndDropsOneThatHasLeft() throws IOException {
		Member first = start("a");
		String seed = "--gossip.seeds=" + first.address();
		start("b", seed, "--management.server.port=0", "--management.endpoints.web.base-path=/manage");
		start("c", seed, "--server.servlet.context-path=/shop");
		Path config = Files.writeString(this.folder.resolve("prometheus.yml"), """
				scrape_configs:
				  - job_name: gossip
				    scrape_interval: 1s
				    http_sd_configs:
				      - url: %s/actuator/gossiptargets
				        refresh_interval: 1s
				""".formatted(first.uri()));
		try (ChildProcess prometheus = ChildProcess
			.command("prometheus", "--config.file=" + config, "--web.listen-address=127.0.0.1:0",
					"--storage.tsdb.path=" + this.folder.resolve("data"))
			.start()) {
			prometheus.awaitOutput("Server is ready");
			String address = prometheus.awaitOutput(LISTENING).group(1);
			awaitTargets(address, "quotes zone-a 1 up", "quotes zone-b 1 up", "quotes zone-c 1 up");
			this.instances.remove(2).close();
			awaitTargets(address, "quotes zone-a 1 up", "quotes zone-b 1 up");
		}
	}

	/** Waits for the service, the zone, the metadata "version" and the health of each. */
	private static void awaitTargets(String prometheus, String... expected) {
		RestClient client = RestClient.create("http://" + prometheus);
		await().atMost(Duration.ofMinutes(1))
			.untilAsserted(() -> assertThat(
					client.get().uri("/api/v1/targets").retrieve().body(JsonNode.class).at("/data/activeTargets"))
				.map((target) -> Stream
					.of("/labels/service", "/labels/zone", "/discoveredLabels/__meta_gossip_metadata_version",
							"/health")
					.map((path) -> target.at(path).asString())
					.collect(Collectors.joining(" ")))
				.containsExactlyInAnyOrder(expected));
	}

}
