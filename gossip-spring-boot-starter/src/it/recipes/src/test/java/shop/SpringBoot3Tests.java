package shop;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.jar.JarFile;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;

import io.gossip.MemberEvent;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import io.gossip.testing.ChildProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static support.Instances.await;

/**
 * Tests the recipe with processes: the service "legacy" runs on Spring Boot 3.5, and
 * "modern" on Spring Boot 4 with the starter. Their seed is a node in the test's JVM.
 */
class SpringBoot3Tests {

	private static final String JAR = System.getProperty("boot3.jar");

	private static final String KEY = "QSBrZXkgZm9yIHRoaXMgdGVzdCBvbmx5OiA3UXojJTk=";

	private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

	private static final List<String> LEFT = new CopyOnWriteArrayList<>();

	private static final List<ChildProcess> PROCESSES = new ArrayList<>();

	private static GossipNode seed;

	private static Instance legacy;

	private static Instance modern;

	@BeforeAll
	static void start() {
		seed = GossipNode.builder()
			.cluster("shop-production")
			.set(Settings.KEY, KEY)
			.set(Settings.BIND_ADDRESS, "127.0.0.1")
			.set(Settings.PORT, 0)
			.set(Settings.TOLERATED_PAUSE, Duration.ofMinutes(1))
			.start();
		seed.cluster().subscribe(MemberEvent.Left.class, (event) -> LEFT.add(event.member().name()));
		legacy = new Instance("legacy", "legacy-1");
		modern = new Instance("modern", "modern-1");
		legacy.becomeReady();
		modern.becomeReady();
		await().until(() -> legacy.knows("modern", "[modern-1]") && modern.knows("legacy", "[legacy-1]"));
	}

	@AfterAll
	static void stop() {
		PROCESSES.forEach(ChildProcess::close);
		seed.close();
	}

	@Test
	void theOldServiceHasSpringBoot35AndNetty41ButNoStarter() throws IOException {
		assertThat(legacy.started().group(2)).startsWith("3.5.");
		assertThat(modern.started().group(2)).startsWith("4.");
		try (JarFile jar = new JarFile(JAR)) {
			assertThat(jar.stream().map(ZipEntry::getName)).anyMatch((name) -> name.contains("netty-transport-4.1."))
				.noneMatch((name) -> name.contains("gossip-spring-boot"));
		}
	}

	@Test
	void anOldInstanceGetsCallsOnlyOnceItIsReadyAndLosesNoneWhenItStops() throws Exception {
		startAndStopUnderLoad(modern, "legacy");
	}

	@Test
	void anOldCallerCallsAnInstanceOnlyOnceItIsReadyAndLosesNoCallWhenItStops() throws Exception {
		startAndStopUnderLoad(legacy, "modern");
	}

	@Test
	void anOldInstanceIsNotOfferedToCallersWhileItRefusesTraffic() throws Exception {
		legacy.get("/readiness/REFUSING_TRAFFIC");
		await().until(() -> modern.knows("legacy", "[]"));
		legacy.get("/readiness/ACCEPTING_TRAFFIC");
		await().until(() -> modern.knows("legacy", "[legacy-1]"));
	}

	private static void startAndStopUnderLoad(Instance caller, String service) throws Exception {
		String name = service + "-2";
		Instance added = new Instance(service, name);
		added.started();
		await().until(() -> seed.cluster().view().members().stream().anyMatch((member) -> member.name().equals(name)));
		try (Load load = new Load(caller, service)) {
			load.awaitMoreCalls();
			assertThat(added.get("/received")).as("calls before it is ready").isEqualTo("0");
			added.becomeReady();
			await().until(() -> load.answers().contains(name));
			long signalledNanos = System.nanoTime();
			added.process.signal("TERM");
			added.process.awaitOutput("Commencing graceful shutdown");
			// On loopback, callers hear of the stop so quickly that no lost call would reveal a missing delay.
			assertThat(Duration.ofNanos(System.nanoTime() - signalledNanos)).isGreaterThanOrEqualTo(Duration.ofSeconds(2));
			added.process.awaitExit();
			await().until(() -> LEFT.contains(name));
			load.awaitMoreCalls();
			assertThat(load.finish().stream().distinct()).containsExactlyInAnyOrder(service + "-1", name);
		}
	}

	/** Makes an instance call a service, one call after the other and without retries. */
	private static final class Load implements AutoCloseable {

		private final ExecutorService executor = Executors.newSingleThreadExecutor();

		private final List<String> answers = Collections.synchronizedList(new ArrayList<>());

		private final Future<?> calls;

		private volatile boolean isFinished;

		Load(Instance caller, String service) {
			this.calls = this.executor.submit(() -> {
				while (!this.isFinished) {
					this.answers.add(caller.get("/call/" + service));
				}
				return null;
			});
		}

		List<String> answers() {
			return List.copyOf(this.answers);
		}

		void awaitMoreCalls() {
			int goal = this.answers.size() + 200;
			await().until(() -> this.answers.size() >= goal || this.calls.isDone());
		}

		/** Returns the name of the instance that answered each call, or the caller's error. */
		List<String> finish() throws Exception {
			this.isFinished = true;
			this.calls.get();
			return answers();
		}

		@Override
		public void close() {
			this.executor.shutdownNow();
		}

	}

	private static final class Instance {

		private static final Pattern STARTED = Pattern.compile("Warming up on port (\\d+) with Spring Boot (\\S+);");

		private final ChildProcess process;

		private volatile MatchResult started;

		Instance(String service, String name) {
			ChildProcess.Command command = service.equals("legacy") ? ChildProcess.java("-jar", JAR)
					: ChildProcess.java(ShopApplication.class.getName(), "--spring.cloud.bus.enabled=false",
							"--gossip.cluster=shop-production", "--gossip.security.key=" + KEY);
			this.process = command.environment("SHOP_GOSSIP_KEY", KEY)
				.arguments("--spring.application.name=" + service, "--server.address=127.0.0.1", "--server.port=0",
						"--gossip.seeds=" + seed.cluster().localMember().address(), "--gossip.node.name=" + name,
						"--gossip.node.metadata.shop.label=" + name, "--gossip.transport.bind-address=127.0.0.1",
						"--gossip.transport.port=0", "--gossip.failure-detection.tolerated-pause=1m")
				.log(Path.of("target", name + ".log"))
				.start();
			PROCESSES.add(this.process);
		}

		/** Waits until the instance warms up, and returns its port and its Spring Boot version. */
		MatchResult started() {
			if (this.started == null) {
				this.started = this.process.awaitOutput(STARTED);
			}
			return this.started;
		}

		void becomeReady() {
			started();
			this.process.writeLine("");
		}

		boolean knows(String service, String instances) throws Exception {
			return get("/instances/" + service).equals(instances);
		}

		String get(String path) throws Exception {
			HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + started().group(1) + path))
				.timeout(Duration.ofSeconds(60))
				.build();
			HttpResponse<String> response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
			return (response.statusCode() == 200) ? response.body() : "status " + response.statusCode();
		}

	}

}
