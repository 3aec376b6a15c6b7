package io.gossip.sample;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.tools.ToolProvider;

import io.gossip.internal.protocol.wire.VersionRange;
import io.gossip.testing.ChildProcess;
import io.gossip.testing.TestAuthority;
import io.gossip.testing.TestKeys;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Checks the promises of upgrading.md with processes of two services. The newer builds
 * are the current code, compiled with other protocol versions.
 */
@Tag("system")
class RollingUpgradeIT {

	private static final Path WIRE = Path.of("../gossip-core/src/main/java/io/gossip/internal/protocol/wire");

	/**
	 * The instances need few of the sample's libraries, and start faster without the
	 * rest.
	 */
	private static final String CLASS_PATH = Stream.of(ChildProcess.classPath().split(File.pathSeparator))
		.filter((entry) -> !new File(entry).getName()
			.matches(".*(cloud-(?!commons)|web|servlet|tomcat|http|client|actuator|health|metrics|boot-micrometer"
					+ "|jackson|reactor).*jar"))
		.collect(Collectors.joining(File.pathSeparator));

	/**
	 * The instance of billing has no state directory, so that it relies on those of
	 * orders to remember its jobs.
	 */
	private static final List<String> NAMES = List.of("orders-1", "orders-2", "billing-1");

	private static final VersionRange CURRENT = VersionRange.CURRENT;

	private static final VersionRange NEXT = new VersionRange(CURRENT.highest(), CURRENT.highest() + 1);

	/** Has no protocol version in common with the current build. */
	private static final VersionRange AFTER_NEXT = new VersionRange(NEXT.highest(), NEXT.highest() + 1);

	@TempDir
	static Path builds;

	private final Map<String, Instance> instances = new TreeMap<>();

	@TempDir
	Path directory;

	/** Issues the certificates, or is null if the instances share a key. */
	private TestAuthority authority;

	private Instant lastStart;

	private int steps;

	@BeforeAll
	static void compileNewerBuilds() throws IOException {
		for (VersionRange build : List.of(NEXT, AFTER_NEXT)) {
			String source = Files.readString(WIRE.resolve("WireLimits.java"))
				.replaceFirst("\\bPROTOCOL_VERSION = \\d+;", "PROTOCOL_VERSION = " + build.highest() + ";")
				.replaceFirst("MIN_PROTOCOL_VERSION = \\d+;", "MIN_PROTOCOL_VERSION = " + build.lowest() + ";");
			Path limits = Files.writeString(builds.resolve("WireLimits.java"), source);
			// The compiler copies the constants into the classes that use them.
			assertThat(ToolProvider.getSystemJavaCompiler()
				.run(null, null, null, "-proc:none", "-cp", CLASS_PATH, "-d", classesOf(build).toString(),
						limits.toString(), WIRE.resolve("VersionRange.java").toString(),
						WIRE.resolve("PacketEncoder.java").toString()))
				.isZero();
		}
	}

	/** This folder does not exist for the current build. */
	private static Path classesOf(VersionRange build) {
		return builds.resolve("build-" + build.highest());
	}

	@AfterEach
	void killInstances() {
		this.instances.values().forEach((instance) -> instance.process.kill());
	}

	@Test
	void withASharedKeyEveryFeatureWorksWhileTwoServicesAreUpgradedAndRolledBack() throws Exception {
		startCluster();
		deploy(NEXT, NAMES);
		deploy(CURRENT, NAMES);
		stopCluster();
		assertThat(logs()).contains("encrypts its packets with key");
	}

	@Test
	void withCertificatesEveryFeatureWorksWhileOneServiceIsUpgraded() throws Exception {
		this.authority = new TestAuthority("cluster");
		startCluster();
		deploy(NEXT, List.of("orders-2", "orders-1"));
		deploy(CURRENT, List.of("orders-2"));
		stopCluster();
		assertThat(logs()).doesNotContain("encrypts its packets with key");
	}

	/** No other member is left to remember anything. */
	@Test
	void theStateDirectoryKeepsValuesAndJobsThroughASkippedVersionAndARollback() throws Exception {
		start("orders-1", CURRENT).ask("put permanent kept");
		awaitRuns("orders");
		for (VersionRange build : List.of(AFTER_NEXT, NEXT)) {
			stop("orders-1");
			assertThat(start("orders-1", build).ask("get permanent")).isEqualTo("kept");
			awaitRuns("orders");
		}
		stopCluster();
	}

	private void startCluster() throws Exception {
		for (String name : NAMES) {
			start(name, CURRENT);
		}
		eventuallyAt(this.instances.values(), "members", describe(this.instances.values()));
		this.instances.get("orders-1").ask("put permanent kept");
		assertEveryFeatureWorks();
	}

	private void deploy(VersionRange build, List<String> names) throws Exception {
		for (String name : names) {
			stop(name);
			start(name, build);
			assertEveryFeatureWorks();
		}
	}

	/** Stops all instances, and checks what they have left behind. */
	private void stopCluster() throws IOException {
		Set<String> services = services();
		List.copyOf(this.instances.keySet()).forEach(this::stop);
		assertThat(logs()).doesNotContain(" ERROR ", " failed: ", "state file", "cannot restore");
		for (String service : services) {
			assertThat(runs(service, "daily")).as("runs of the daily job of %s", service).hasSize(1);
			assertEveryTimeWasRunOnceOrMadeUp(service);
		}
	}

	private Instance start(String name, VersionRange build) throws Exception {
		String service = name.substring(0, name.indexOf('-'));
		String seeds = this.instances.values()
			.stream()
			.map((instance) -> instance.ask("address"))
			.collect(Collectors.joining(","));
		ChildProcess.Command command = ChildProcess
			.java("-cp", classesOf(build) + File.pathSeparator + CLASS_PATH, UpgradeProbe.class.getName())
			.arguments("--spring.config.name=none", "--spring.application.name=" + service,
					"--spring.main.banner-mode=off", "--logging.console.enabled=false",
					"--logging.file.name=" + this.directory.resolve(name + ".log"),
					"--probe.shared=" + Files.createDirectories(this.directory.resolve(service)),
					"--gossip.seeds=" + seeds, "--gossip.node.name=" + name, "--gossip.cache.names=prices",
					"--gossip.transport.bind-address=127.0.0.1", "--gossip.transport.port=0",
					"--gossip.failure-detection.tolerated-pause=20s", "--gossip.ownership.settling-time=2s",
					"--gossip.leave.drain-delay=0s")
			.arguments(credentials(name));
		if (service.equals("orders")) {
			command.arguments("--gossip.node.state-directory=" + this.directory.resolve("state"));
		}
		Instance instance = new Instance(name, service, build, command.startInteractive(), new TreeSet<>());
		this.instances.put(name, instance);
		instance.ask("address");
		this.lastStart = Instant.now();
		return instance;
	}

	private List<String> credentials(String name) throws Exception {
		if (this.authority == null) {
			return List.of("--gossip.security.key=" + TestKeys.KEY);
		}
		TestAuthority.Pem pem = this.authority.issuePem(name, Duration.ofMinutes(1), Duration.ofDays(30));
		String bundle = "--spring.ssl.bundle.pem.gossip.";
		return List.of("--gossip.security.ssl.bundle=gossip", bundle + "keystore.certificate=" + pem.certificate(),
				bundle + "keystore.private-key=" + pem.privateKey(),
				bundle + "truststore.certificate=" + pem.authority());
	}

	/** The end of its input makes an instance shut down gracefully. */
	private void stop(String name) {
		ChildProcess process = this.instances.get(name).process;
		process.closeInput();
		process.awaitSuccess();
		this.instances.remove(name);
	}

	private void assertEveryFeatureWorks() {
		Collection<Instance> all = this.instances.values();
		eventuallyAt(all, "members", describe(all));
		eventuallyAt(all, "get permanent", "kept");
		for (Instance origin : all) {
			String step = "step-" + this.steps++;
			origin.ask("put flag " + step);
			eventuallyAt(all, "get flag", step);
			eventuallyAt(instancesOf(origin.service), "load " + step + " old", "old");
			origin.ask("evict " + step);
			eventuallyAt(instancesOf(origin.service), "load " + step + " new", "new");
			assertMessagesArriveOnce(origin, step);
		}
		for (String service : services()) {
			eventuallyAt(all, "call " + service, describe(instancesOf(service)));
			eventually(() -> assertThat(instancesOf(service).stream()
				.flatMap((instance) -> Stream.of(instance.ask("shards").split(" ")))
				.filter((shard) -> !shard.isEmpty())).hasSize(UpgradeProbe.SHARDS).doesNotHaveDuplicates());
			awaitRuns(service);
		}
		eventuallyAt(all, "problems", "[]");
	}

	private void assertMessagesArriveOnce(Instance origin, String step) {
		origin.ask("publish " + step);
		for (Instance receiver : this.instances.values()) {
			if (!receiver.equals(origin)) {
				String direct = step + "-for-" + receiver.name;
				origin.ask("send " + receiver.name + " " + direct);
				receiver.messages.addAll(List.of(origin.name + ":" + step, origin.name + ":" + direct));
			}
			eventuallyAt(List.of(receiver), "received", String.join(" ", receiver.messages));
		}
	}

	/** Waits until both jobs have run, and the frequent one since the last start. */
	private void awaitRuns(String service) {
		eventually(() -> {
			assertThat(runs(service, "tick")).as("runs of %s", service).anyMatch(this.lastStart::isBefore);
			assertThat(runs(service, "daily")).isNotEmpty();
		});
	}

	/**
	 * An owner can log the first time that it makes up only if the record of the previous
	 * run has reached it.
	 */
	private void assertEveryTimeWasRunOnceOrMadeUp(String service) throws IOException {
		List<Instant> times = runs(service, "tick");
		assertThat(times).as("runs of %s", service).isSorted().doesNotHaveDuplicates();
		List<String> madeUp = logs(service).lines().filter((line) -> line.contains("Making up the run")).toList();
		for (int i = 1; i < times.size(); i++) {
			Instant owed = times.get(i - 1).plusSeconds(1);
			Instant run = times.get(i);
			if (!run.equals(owed)) {
				assertThat(madeUp).as("%s makes up the time %s", service, owed)
					.anyMatch((line) -> line.contains(" for " + owed) && line.endsWith(" up to " + run));
			}
		}
	}

	/** Returns the scheduled times of the runs of a job, in the order of the runs. */
	private List<Instant> runs(String service, String job) throws IOException {
		Path file = this.directory.resolve(service).resolve(job);
		return Files.exists(file) ? Files.readAllLines(file).stream().map(Instant::parse).toList() : List.of();
	}

	private String logs() throws IOException {
		return logs("");
	}

	private String logs(String service) throws IOException {
		List<String> logs = new ArrayList<>();
		for (String name : NAMES) {
			Path file = this.directory.resolve(name + ".log");
			if (name.startsWith(service) && Files.exists(file)) {
				logs.add(Files.readString(file));
			}
		}
		return String.join("", logs);
	}

	private Set<String> services() {
		return this.instances.values().stream().map(Instance::service).collect(Collectors.toSet());
	}

	private List<Instance> instancesOf(String service) {
		return this.instances.values().stream().filter((instance) -> instance.service.equals(service)).toList();
	}

	private static String describe(Collection<Instance> instances) {
		return instances.stream()
			.map((instance) -> instance.name + ":" + instance.build.highest())
			.collect(Collectors.joining(" "));
	}

	private static void eventuallyAt(Collection<Instance> instances, String question, String answer) {
		instances.forEach((instance) -> eventually(
				() -> assertThat(instance.ask(question)).as("%s at %s", question, instance.name).isEqualTo(answer)));
	}

	private static void eventually(ThrowingRunnable assertion) {
		await().atMost(Duration.ofSeconds(60))
			.pollDelay(Duration.ZERO)
			.pollInterval(Duration.ofMillis(20))
			.untilAsserted(assertion);
	}

	/** A running process, with the messages that it must have received. */
	private record Instance(String name, String service, VersionRange build, ChildProcess process,
			Set<String> messages) {

		String ask(String command) {
			return this.process.ask(command);
		}

	}

}
