package io.gossip.sample;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import io.gossip.GossipCluster;
import io.gossip.Member;
import io.gossip.testing.InstanceProcesses;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Measures how many calls fail while instances stop, crash and are not ready: 200 calls a
 * second to three processes, with the default settings. Needs two idle cores.
 */
@Tag("benchmark")
class CallsBenchmark {

	private static final List<String> NAMES = List.of("one", "two", "three");

	private static final String VICTIM = "three";

	/** The time that the calls go on after a step, so that late failures are counted. */
	private static final Duration AFTERMATH = Duration.ofSeconds(4);

	/** The number of calls after which the compiler has optimized the callers. */
	private static final int WARM_UP_CALLS = 3000;

	private final HttpClient http = HttpClient.newHttpClient();

	private ConfigurableApplicationContext caller;

	private ConfigurableApplicationContext repeatingCaller;

	private InstanceProcesses instances;

	@BeforeEach
	void start() {
		long beginNanos = System.nanoTime();
		this.caller = caller("caller", "--spring.cloud.loadbalancer.retry.enabled=false");
		GossipCluster cluster = this.caller.getBean(GossipCluster.class);
		this.repeatingCaller = caller("repeating-caller", "--gossip.seeds=" + cluster.localMember().address());
		this.instances = new InstanceProcesses(InstanceProbe.class, cluster,
				"--management.endpoint.health.group.readiness.include=readinessState,instanceProbe");
		NAMES.forEach(this.instances::start);
		awaitAll();
		for (ConfigurableApplicationContext application : List.of(this.caller, this.repeatingCaller)) {
			try (SteadyCalls calls = SteadyCalls.atFixedRate(application)) {
				this.instances.await(WARM_UP_CALLS + " calls", () -> calls.since(beginNanos).size() >= WARM_UP_CALLS);
			}
		}
	}

	private static ConfigurableApplicationContext caller(String name, String setting) {
		return new SpringApplicationBuilder(SampleApplication.class)
			.run(InstanceProcesses.arguments("calls", name, "--spring.application.name=caller", setting));
	}

	@AfterEach
	void stop() {
		this.instances.close();
		this.repeatingCaller.close();
		this.caller.close();
	}

	@Test
	void aCrashWithAndWithoutRetries() {
		during("kill -9", this.caller, () -> this.instances.kill(VICTIM));
		restart(VICTIM);
		during("kill -9, calls repeated", this.repeatingCaller, () -> this.instances.kill(VICTIM));
	}

	@Test
	void instancesThatStopOrTurnUnready() {
		during("graceful stop", this.caller, () -> this.instances.stop(VICTIM));
		restart(VICTIM);
		during("rolling restart of all", this.caller, () -> NAMES.forEach((name) -> {
			this.instances.stop(name);
			restart(name);
		}));
		during("REFUSING_TRAFFIC", this.caller, () -> probe(VICTIM, "refuse"));
		awaitInstances(2);
		probe(VICTIM, "accept");
		awaitAll();
		during("readiness group down", this.caller, () -> {
			probe(VICTIM, "fail");
			awaitInstances(2);
		});
		int wrong = NAMES.stream().mapToInt((name) -> probe(name, "count")).sum();
		System.out.println(wrong + " calls before an instance was ready, or 200 ms after it turned unready");
	}

	private void during(String step, ConfigurableApplicationContext application, Runnable action) {
		try (SteadyCalls calls = SteadyCalls.atFixedRate(application)) {
			List<Integer> ports = ports();
			this.instances.await("answers of all", () -> ports.stream().allMatch(calls::isAnsweredBy));
			long beginNanos = System.nanoTime();
			action.run();
			long enoughNanos = System.nanoTime() + AFTERMATH.toNanos();
			this.instances.await("later calls", () -> !calls.since(enoughNanos).isEmpty());
			List<SteadyCalls.Call> all = calls.since(beginNanos);
			List<SteadyCalls.Call> failed = all.stream().filter((call) -> !call.isAnswered()).toList();
			long lastMillis = failed.stream()
				.mapToLong((call) -> Duration.ofNanos(call.startNanos() - beginNanos).toMillis())
				.max()
				.orElse(0);
			System.out.printf(Locale.ROOT, "%-24s%4d of %5d calls failed, the last after %d ms%n", step, failed.size(),
					all.size(), lastMillis);
		}
	}

	private void restart(String name) {
		awaitInstances(NAMES.size() - 1);
		this.instances.start(name);
		awaitAll();
	}

	private void awaitAll() {
		awaitInstances(NAMES.size());
	}

	/** Waits until both callers see this number of instances. */
	private void awaitInstances(int number) {
		for (ConfigurableApplicationContext application : List.of(this.caller, this.repeatingCaller)) {
			this.instances.await(number + " instances", () -> members(application).size() == number);
		}
	}

	private static List<Member> members(ConfigurableApplicationContext application) {
		return application.getBean(GossipCluster.class).view().instancesOf("quotes");
	}

	private List<Integer> ports() {
		List<Integer> ports = new ArrayList<>();
		members(this.caller).forEach((member) -> ports.add(member.uri().getPort()));
		return ports;
	}

	/**
	 * Sends a command to an {@link InstanceProbe}, and returns its count of wrong calls.
	 */
	private int probe(String name, String command) {
		URI uri = this.caller.getBean(GossipCluster.class)
			.view()
			.members()
			.stream()
			.filter((member) -> member.name().equals(name))
			.map((member) -> member.uri().resolve("/probe/" + command))
			.findFirst()
			.orElseThrow();
		try {
			return Integer.parseInt(
					this.http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofString()).body());
		}
		catch (IOException | InterruptedException ex) {
			throw new IllegalStateException(ex);
		}
	}

}
