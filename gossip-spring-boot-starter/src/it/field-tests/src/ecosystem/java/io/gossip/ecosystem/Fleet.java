package io.gossip.ecosystem;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

import io.gossip.GossipCluster;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.testing.ChildProcess;

import org.springframework.http.MediaType;
import org.springframework.web.client.RestClient;

/** The processes of one test, on the loopback interface, and a node as their seed. */
final class Fleet implements AutoCloseable {

	static final Duration MAX_WAIT = Duration.ofMinutes(3);

	/** The settings with which Eureka reacts as quickly as it can. */
	static final List<String> TUNED = List.of("--eureka.client.registry-fetch-interval-seconds=1",
			"--eureka.client.instance-info-replication-interval-seconds=1",
			"--eureka.instance.lease-renewal-interval-in-seconds=1",
			"--eureka.instance.lease-expiration-duration-in-seconds=2",
			"--eureka.server.enable-self-preservation=false", "--eureka.server.eviction-interval-timer-in-ms=1000",
			"--eureka.server.use-read-only-response-cache=false", "--spring.cloud.loadbalancer.cache.ttl=1s");

	private static final Pattern PORT = Pattern.compile("started on port (\\d+)");

	private final Path logs;

	private final List<String> common = new ArrayList<>();

	private final List<ChildProcess> processes = new ArrayList<>();

	private final GossipNode seed = GossipNode.builder()
		.set(Settings.BIND_ADDRESS, "127.0.0.1")
		.set(Settings.PORT, 0)
		.start();

	Fleet() {
		try {
			this.logs = Files.createTempDirectory(Path.of("target"), "ecosystem-");
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		this.common.addAll(List.of("--spring.config.name=none", "--server.address=127.0.0.1", "--server.port=0",
				"--management.endpoints.web.exposure.include=*", "--management.endpoint.health.show-details=always",
				"--gossip.transport.bind-address=127.0.0.1", "--gossip.transport.port=0",
				"--gossip.seeds=" + this.seed.cluster().localMember().address(),
				"--base=" + this.logs.toAbsolutePath()));
	}

	GossipCluster cluster() {
		return this.seed.cluster();
	}

	/** Starts a Eureka server. It and all later processes get the given settings. */
	void startEureka(List<String> settings) {
		this.common.addAll(settings);
		// The host name differs from the gossip address, as it does in production.
		this.common.add("--eureka.instance.hostname=localhost");
		Instance server = start("eureka", "eureka", Applications.Registry.class,
				Set.of(Library.EUREKA_SERVER, Library.EUREKA_CLIENT), "--eureka.client.register-with-eureka=false",
				"--eureka.client.fetch-registry=false",
				"--eureka.client.service-url.defaultZone=http://localhost:1/eureka")
			.ready();
		this.common.add("--eureka.client.service-url.defaultZone=" + server.uri("/eureka"));
	}

	Instance callee(String name, Set<Library> libraries) {
		return start(name, "quotes", Applications.Callee.class, libraries);
	}

	Instance caller(String name, Set<Library> registries) {
		Set<Library> libraries = EnumSet.of(Library.LOAD_BALANCER);
		libraries.addAll(registries);
		return start(name, "caller", Applications.Caller.class, libraries);
	}

	/** Starts a process, without waiting for it. */
	Instance start(String name, String service, Class<?> main, Set<Library> libraries, String... arguments) {
		ChildProcess process = ChildProcess.java("-cp", Library.classPathWith(libraries), main.getName())
			.arguments("--instance=" + name, "--eureka.instance.instance-id=" + name,
					"--spring.application.name=" + service)
			.arguments(this.common)
			.arguments(arguments)
			.log(this.logs.resolve(name + ".log"))
			.start();
		this.processes.add(process);
		return new Instance(name, process);
	}

	@Override
	public void close() {
		this.processes.forEach(ChildProcess::kill);
		this.seed.halt();
		this.seed.close();
	}

	record Instance(String name, ChildProcess process) {

		/** Waits until the application has started. */
		Instance ready() {
			this.process.awaitOutput(": Started ");
			this.process.awaitOutput(PORT);
			return this;
		}

		/** Waits until the start has failed, and returns the log. */
		String failure() {
			this.process.awaitExit();
			return log();
		}

		String log() {
			return this.process.output();
		}

		URI uri(String path) {
			return URI
				.create("http://127.0.0.1:" + PORT.matcher(log()).results().findFirst().orElseThrow().group(1) + path);
		}

		String get(String path) {
			return RestClient.create()
				.get()
				.uri(uri(path))
				.accept(MediaType.APPLICATION_JSON)
				.retrieve()
				.body(String.class);
		}

		void takeOutOfService() {
			RestClient.create()
				.post()
				.uri(uri("/actuator/serviceregistry"))
				.body(Map.of("status", "OUT_OF_SERVICE"))
				.retrieve()
				.toBodilessEntity();
		}

		/** Lets the requests of a callee wait, as for an exhausted connection pool. */
		void hang() {
			this.process.writeLine("hang");
		}

		void recover() {
			this.process.writeLine("recover");
		}

		void stop() {
			this.process.stop();
		}

	}

}
