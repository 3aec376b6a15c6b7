package io.gossip.sample;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;

import io.gossip.GossipCluster;
import io.gossip.MemberEvent;
import io.gossip.node.GossipNode;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests calls while instances stop. This process steadily calls two other processes of
 * the sample. One of them is killed with {@code kill -9}, the other one shuts down
 * gracefully. {@link CallsBenchmark} has the exact limits.
 */
class LoadUnderFailureIT {

	private static final Duration DEADLINE = Duration.ofSeconds(60);

	private static final long LATE_NANOS = Duration.ofMillis(500).toNanos();

	private static final String[] FAST = { "--gossip.failure-detection.probe-interval=400ms",
			"--gossip.advanced.failure-detection.probe-timeout=200ms", "--gossip.failure-detection.tolerated-pause=1s",
			"--spring.cloud.loadbalancer.cache.ttl=1h", "--spring.cloud.loadbalancer.retry.enabled=false" };

	@TempDir
	private Path logs;

	@Test
	void noCallStartsToADeadInstanceAndAGracefulStopLosesNone() {
		try (ConfigurableApplicationContext caller = new SpringApplicationBuilder(SampleApplication.class)
			.run(InstanceProcesses.arguments("calls", "caller", FAST));
				InstanceProcesses instances = new InstanceProcesses(this.logs, SampleApplication.class,
						caller.getBean(GossipCluster.class), FAST)) {
			GossipCluster cluster = caller.getBean(GossipCluster.class);
			instances.start("victim");
			instances.start("leaver");
			await(instances, "three instances", () -> cluster.view().instancesOf("quotes").size() == 3);
			int victimPort = port(cluster, "victim");
			int leaverPort = port(cluster, "leaver");
			try (SteadyCalls calls = new SteadyCalls(caller)) {
				await(instances, "calls to both",
						() -> calls.isAnsweredBy(victimPort) && calls.isAnsweredBy(leaverPort));

				CompletableFuture<Long> failure = new CompletableFuture<>();
				cluster.subscribe(MemberEvent.Failed.class, (event) -> {
					if (event.member().name().equals("victim")) {
						failure.complete(System.nanoTime());
					}
				});
				long killNanos = System.nanoTime();
				instances.kill("victim");
				await(instances, "Failed", failure::isDone);
				long failedNanos = failure.join();
				awaitCallsAfter(instances, calls, failedNanos + 2 * LATE_NANOS);
				assertThat(calls.since(killNanos)).filteredOn((call) -> call.port() == victimPort)
					.as("calls to the failed instance")
					.noneMatch((call) -> call.startNanos() - failedNanos > LATE_NANOS);

				long stopNanos = System.nanoTime();
				instances.stop("leaver");
				awaitCallsAfter(instances, calls, System.nanoTime() + LATE_NANOS);
				List<SteadyCalls.Call> sinceStop = calls.since(stopNanos);
				assertThat(sinceStop).hasSizeGreaterThan(20).allMatch(SteadyCalls.Call::isAnswered);
				assertThat(caller.getBean(GossipNode.class).diagnostics().status().failures())
					.as("only the killed instance failed")
					.isOne();
			}
		}
	}

	private static void awaitCallsAfter(InstanceProcesses instances, SteadyCalls calls, long nanos) {
		await(instances, "calls", () -> !calls.since(nanos).isEmpty());
	}

	private static int port(GossipCluster cluster, String name) {
		return cluster.view()
			.instancesOf("quotes")
			.stream()
			.filter((member) -> member.name().equals(name))
			.mapToInt((member) -> member.uri().getPort())
			.findFirst()
			.orElseThrow();
	}

	static void await(InstanceProcesses instances, String what, Callable<Boolean> condition) {
		try {
			Awaitility.await(what).atMost(DEADLINE).pollInterval(Duration.ofMillis(20)).until(condition);
		}
		catch (RuntimeException ex) {
			throw new AssertionError(what + " did not happen; " + instances.output(), ex);
		}
	}

}
