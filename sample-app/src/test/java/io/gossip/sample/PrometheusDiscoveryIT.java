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
import io.micrometer.core.instrument.MeterRegistry;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * A real Prometheus finds the instances through one of them, and evaluates our queries.
 */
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
		try (ChildProcess prometheus = startPrometheus(first)) {
			prometheus.awaitOutput("Server is ready");
			String address = prometheus.awaitOutput(LISTENING).group(1);
			awaitTargets(address, "quotes zone-a 1 up", "quotes zone-b 1 up", "quotes zone-c 1 up");
			this.instances.remove(2).close();
			awaitTargets(address, "quotes zone-a 1 up", "quotes zone-b 1 up");
		}
	}

	@Test
	void aRunThatFailsBeforeTheFirstScrapeRaisesTheAlertAndTheDashboardShowsJobsAndCaches() throws IOException {
		Member first = start("a");
		start("b", "--gossip.seeds=" + first.address());
		ConfigurableApplicationContext context = this.instances.get(0);
		context.getBean(GossipCluster.class).jobs().scheduleAtFixedRate("broken", Duration.ofDays(1), (time) -> {
			throw new IllegalStateException("planted");
		});
		await().atMost(Duration.ofMinutes(1))
			.until(() -> context.getBean(MeterRegistry.class)
				.get("gossip.jobs.failures")
				.tag("name", "broken")
				.functionCounter()
				.count() == 1);
		Cache cache = context.getBean(CacheManager.class).getCache("greetings");
		try (ChildProcess prometheus = startPrometheus(first)) {
			prometheus.awaitOutput("Server is ready");
			RestClient client = RestClient.create("http://" + prometheus.awaitOutput(LISTENING).group(1));
			awaitSeries(client, "ALERTS{alertname='GossipJobFailed', alertstate='firing', name='broken'}");
			awaitSeries(client, "count(gossip_cache_keys_sent_total) == 2");
			cache.evict("ada");
			cache.clear();
			List<String> queries = JsonMapper.shared()
				.readTree(Path.of("monitoring/grafana-dashboard.json"))
				.findValues("expr")
				.stream()
				.map((query) -> query.asString()
					.replace("$namespace", "")
					.replace("$cluster", "targets")
					.replace("$__rate_interval", "5m"))
				.filter((query) -> query.matches(".*gossip_(jobs|cache)_.*"))
				.toList();
			assertThat(queries).hasSize(6);
			queries.forEach((query) -> awaitSeries(client, query + (query.contains("overdue") ? " == 0" : " > 0")));
		}
	}

	private static void awaitSeries(RestClient prometheus, String query) {
		await(query).atMost(Duration.ofMinutes(1))
			.until(() -> !prometheus.get()
				.uri("/api/v1/query?query={query}", query)
				.retrieve()
				.body(JsonNode.class)
				.at("/data/result")
				.isEmpty());
	}

	private ChildProcess startPrometheus(Member source) throws IOException {
		Path config = Files.writeString(this.folder.resolve("prometheus.yml"), """
				global:
				  evaluation_interval: 1s
				rule_files:
				  - %s
				scrape_configs:
				  - job_name: gossip
				    scrape_interval: 1s
				    http_sd_configs:
				      - url: %s/actuator/gossiptargets
				        refresh_interval: 1s
				""".formatted(Path.of("monitoring/prometheus-rules.yml").toAbsolutePath(), source.uri()));
		return ChildProcess
			.command("prometheus", "--config.file=" + config, "--web.listen-address=127.0.0.1:0",
					"--storage.tsdb.path=" + this.folder.resolve("data"))
			.start();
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
