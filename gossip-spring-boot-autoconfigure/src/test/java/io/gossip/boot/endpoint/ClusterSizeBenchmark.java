package io.gossip.boot.endpoint;

import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.IntToDoubleFunction;
import java.util.stream.IntStream;

import io.gossip.boot.ClusterScheduled;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.simulator.SimulatedNode;
import io.gossip.simulator.Simulation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.caffeine.CaffeineCacheManager;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.support.GenericApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Measures how the CPU time of a web application with a shared cache and a job grows with
 * the cluster. Its service has ten instances, like all the others, whose members are
 * simulated engines. {@code benchmark.members} sets the larger size.
 */
@Tag("benchmark")
class ClusterSizeBenchmark {

	private static final int SMALL = 100;

	private static final int LARGE = Integer.getInteger("benchmark.members", 6000);

	private static final int INSTANCES = 10;

	private static final int ROUNDS = 100;

	private static final String KEY = Base64.getEncoder()
		.encodeToString("a key for a benchmark, not yours".getBytes(StandardCharsets.US_ASCII));

	@Test
	void cpuTimeInASmallAndALargeCluster() {
		measure(SMALL);
		// The small cluster comes last, so that the warm-up cannot flatter the ratio.
		Map<String, Double> large = measure(LARGE);
		Map<String, Double> small = measure(SMALL);
		System.out.printf(Locale.ROOT, "| CPU time of | %d members | %,d | ratio |%n|---|---:|---:|---:|%n", SMALL,
				LARGE);
		small.forEach((figure, millis) -> System.out.printf(Locale.ROOT, "| %s | %.3f ms | %.3f ms | %.1f |%n", figure,
				millis, large.get(figure), large.get(figure) / millis));
	}

	private static Map<String, Double> measure(int members) {
		Simulation world = Simulation.builder()
			.nodes(members)
			.zones(3)
			.recordsEvents(false)
			.configure((node, config) -> config.set(Settings.SERVICE, "service-" + node.index() % (members / INSTANCES))
				.set(Settings.KEY, KEY)
				.set(Settings.HTTP_PORT, 8080)
				.set(Settings.METADATA, metadata(0)))
			.build();
		world.startConverged();
		List<ConfigurableApplicationContext> service = new ArrayList<>();
		for (int i = 0; i < INSTANCES; i++) {
			service.add(start(world.node(i * members / INSTANCES).gossipNode()));
		}
		world.run(Duration.ofSeconds(15));
		Map<String, Double> figures = new LinkedHashMap<>();
		measureLookups(service.get(0), members, figures);
		figures.put("one cache message to nine peers", cacheMessage(world, service));
		figures.put("a change of an unrelated member", median(ROUNDS, (round) -> cpuMillisOfNode(world,
				() -> world.node(1 + round % 9).replaceMetadata(metadata(1 + round)))));
		for (ConfigurableApplicationContext context : service) {
			TestNode.node(context).halt();
			context.close();
		}
		return figures;
	}

	private static Map<String, String> metadata(int version) {
		return Map.of("version", "1.0." + version, "commit", "0".repeat(40));
	}

	private static ConfigurableApplicationContext start(GossipNode node) {
		return TestNode.application(Application.class)
			.web(WebApplicationType.SERVLET)
			.initializers((GenericApplicationContext context) -> context.registerBean(GossipNode.class, () -> node))
			.run("--server.port=0", "--server.address=127.0.0.1", "--gossip.cache.names=prices",
					"--management.endpoints.web.exposure.include=gossip,gossiptargets");
	}

	private static void measureLookups(ConfigurableApplicationContext context, int members,
			Map<String, Double> figures) {
		GossipEndpoint gossip = context.getBean(GossipEndpoint.class);
		PrometheusTargetsEndpoint targets = context.getBean(PrometheusTargetsEndpoint.class);
		DiscoveryClient discovery = context.getBean(DiscoveryClient.class);
		assertThat(targets.targets(null)).hasSize(members);
		assertThat(discovery.getInstances("service-1")).hasSize(INSTANCES);
		JsonMapper json = JsonMapper.shared();
		figures.put("`/actuator/gossip`",
				median(7, (round) -> cpuMillis(() -> json.writeValueAsBytes(gossip.gossip(null)))));
		figures.put("`/actuator/gossiptargets`",
				median(7, (round) -> cpuMillis(() -> json.writeValueAsBytes(targets.targets(null)))));
		figures.put("`DiscoveryClient.getInstances`",
				median(10 * ROUNDS, (round) -> cpuMillis(() -> discovery.getInstances("service-1"))));
	}

	private static double cacheMessage(Simulation world, List<ConfigurableApplicationContext> service) {
		List<Cache> caches = service.stream()
			.map((each) -> each.getBean(CacheManager.class).getCache("prices"))
			.toList();
		return median(ROUNDS, (key) -> {
			caches.forEach((cache) -> cache.get(key, () -> "old"));
			double millis = cpuMillis(() -> {
				caches.get(0).evict(key);
				world.run(Duration.ZERO);
			});
			world.run(Duration.ofMillis(20));
			assertThat(caches).allMatch((cache) -> cache.get(key) == null);
			return millis;
		});
	}

	/**
	 * One thread runs the whole simulation. The first node is therefore paused while a
	 * change spreads, and then catches up alone, including its listeners.
	 */
	private static double cpuMillisOfNode(Simulation world, Runnable change) {
		SimulatedNode node = world.node(0);
		long hash = node.view().hash();
		change.run();
		double millis = 0;
		while (node.view().hash() == hash) {
			node.pause();
			world.run(Duration.ofMillis(100));
			millis = cpuMillis(() -> {
				node.resume();
				world.run(Duration.ZERO);
			});
		}
		return millis;
	}

	private static double median(int rounds, IntToDoubleFunction round) {
		return IntStream.range(0, rounds).mapToDouble(round).sorted().toArray()[rounds / 2];
	}

	private static double cpuMillis(Runnable work) {
		long before = ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime();
		work.run();
		return (ManagementFactory.getThreadMXBean().getCurrentThreadCpuTime() - before) / 1e6;
	}

	@EnableAutoConfiguration
	@EnableCaching
	static class Application {

		@Bean
		CacheManager cacheManager() {
			return new CaffeineCacheManager();
		}

		@ClusterScheduled(fixedRate = 5000)
		void report() {
			// Its records are what the backups keep.
		}

	}

}
