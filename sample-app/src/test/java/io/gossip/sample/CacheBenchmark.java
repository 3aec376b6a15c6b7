package io.gossip.sample;

import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

import io.gossip.GossipCluster;
import io.gossip.testing.InstanceProcesses;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Measures cache invalidation during a rolling deployment. Three processes with Caffeine
 * each evict 1,000 keys a second, and are replaced one after the other.
 */
@Tag("benchmark")
class CacheBenchmark {

	private static final Pattern RESULT = Pattern.compile("\\S+: sent .* extra loads");

	@Test
	void aRollingDeploymentUnderAThousandEvictionsPerSecond() {
		try (ConfigurableApplicationContext seed = new SpringApplicationBuilder(SampleApplication.class)
			.run(InstanceProcesses.arguments("calls", "seed", "--spring.application.name=other"));
				InstanceProcesses instances = new InstanceProcesses(CacheProbe.class, seed.getBean(GossipCluster.class),
						"--gossip.cache.names=prices")) {
			List.of("old-1", "old-2", "old-3").forEach(instances::start);
			List.of("old-1", "old-2", "old-3").forEach((name) -> awaitLoad(instances, name));
			for (int i = 1; i <= 3; i++) {
				instances.stop("old-" + i);
				instances.start("new-" + i);
				awaitLoad(instances, "new-" + i);
			}
			List.of("new-1", "new-2", "new-3").forEach(instances::stop);
			List<MatchResult> results = RESULT.matcher(instances.output()).results().toList();
			results.forEach((result) -> System.out.println(result.group()));
			assertThat(results).as(instances.output()).hasSize(6);
		}
	}

	private static void awaitLoad(InstanceProcesses instances, String name) {
		instances.await(name + " under load", () -> instances.output().contains(name + CacheProbe.UNDER_LOAD));
	}

}
