package io.gossip.sample;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import javax.tools.ToolProvider;

import io.gossip.internal.protocol.wire.WireLimits;
import io.gossip.testing.ChildProcess;
import io.gossip.testing.TestKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/**
 * Upgrades three processes one by one to the next build, and rolls them back. The next
 * build is the current code, compiled with a protocol version that is one higher.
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
			.matches(".*(cloud|web|servlet|tomcat|http|client|actuator|health|metrics|boot-micrometer"
					+ "|jackson|reactor).*jar"))
		.collect(Collectors.joining(File.pathSeparator));

	private static final List<String> NAMES = List.of("a", "b", "c");

	private static final int CURRENT = WireLimits.PROTOCOL_VERSION;

	private static final int NEXT = CURRENT + 1;

	private final Map<String, Instance> instances = new TreeMap<>();

	@TempDir
	Path directory;

	private int steps;

	@AfterEach
	void killInstances() {
		this.instances.values().forEach((instance) -> instance.process.kill());
	}

	@Test
	void encryptionValuesCachesAndOwnershipWorkThroughoutAnUpgradeAndItsRollback() throws Exception {
		compileNextBuild();
		start("a", CURRENT).ask("put permanent kept");
		start("b", CURRENT);
		assertEveryFeatureWorks(start("c", CURRENT));
		for (int version : List.of(NEXT, CURRENT)) {
			for (String name : NAMES) {
				this.instances.get(name).stop();
				this.instances.remove(name);
				assertEveryFeatureWorks(start(name, version));
			}
		}
		for (String name : NAMES) {
			assertThat(this.directory.resolve(name + ".log")).content(StandardCharsets.UTF_8)
				.contains("encrypts its packets")
				.doesNotContain(" ERROR ", " failed: ", "state file", "cannot restore");
		}
	}

	private void compileNextBuild() throws IOException {
		Path limits = this.directory.resolve("WireLimits.java");
		Files.writeString(limits, Files.readString(WIRE.resolve("WireLimits.java"))
			.replace("PROTOCOL_VERSION = " + CURRENT + ";", "PROTOCOL_VERSION = " + NEXT + ";"));
		// The compiler copies the constant into VersionRange.
		assertThat(ToolProvider.getSystemJavaCompiler()
			.run(null, null, null, "-proc:none", "-cp", CLASS_PATH, "-d", this.directory.resolve("next").toString(),
					limits.toString(), WIRE.resolve("VersionRange.java").toString()))
			.isZero();
	}

	private Instance start(String name, int version) {
		String classPath = (version == NEXT) ? this.directory.resolve("next") + File.pathSeparator + CLASS_PATH
				: CLASS_PATH;
		String seeds = this.instances.values()
			.stream()
			.map((instance) -> instance.ask("address"))
			.collect(Collectors.joining(","));
		ChildProcess.Command command = ChildProcess.java("-cp", classPath, UpgradeProbe.class.getName())
			.arguments("--spring.config.name=none", "--spring.application.name=orders",

					"--spring.main.banner-mode=off", "--logging.console.enabled=false",
					"--logging.file.name=" + this.directory.resolve(name + ".log"), "--probe.locks=" + this.directory,
					"--gossip.seeds=" + seeds, "--gossip.node.name=" + name,
					"--gossip.node.state-directory=" + this.directory, "--gossip.security.key=" + TestKeys.KEY,
					"--gossip.cache.names=prices", "--gossip.transport.bind-address=127.0.0.1",
					"--gossip.transport.port=0", "--gossip.failure-detection.tolerated-pause=20s",
					"--gossip.ownership.settling-time=2s");
		Instance instance = new Instance(name, version, command.startInteractive());
		this.instances.put(name, instance);
		instance.ask("address");
		return instance;
	}

	private void assertEveryFeatureWorks(Instance newest) {
		String members = this.instances.values()
			.stream()
			.map((instance) -> instance.name + ":" + instance.version)
			.collect(Collectors.joining(" "));
		eventuallyAtAll("members", members);
		eventuallyAtAll("get permanent", "kept");
		Instance other = this.instances.get(NAMES.get((NAMES.indexOf(newest.name) + 1) % NAMES.size()));
		for (Instance origin : List.of(newest, other)) {
			String step = "step-" + this.steps++;
			origin.ask("put flag " + step);
			eventuallyAtAll("get flag", step);
			eventuallyAtAll("load " + step + " old", "old");
			origin.ask("evict " + step);
			eventuallyAtAll("load " + step + " new", "new");
		}
		eventually(() -> assertThat(this.instances.values()
			.stream()
			.flatMap((instance) -> Stream.of(instance.ask("shards").split(" ")))
			.filter((shard) -> !shard.isEmpty())).hasSize(UpgradeProbe.SHARDS).doesNotHaveDuplicates());
		eventuallyAtAll("problems", "[]");
	}

	private void eventuallyAtAll(String question, String answer) {
		this.instances.values()
			.forEach((instance) -> eventually(
					() -> assertThat(instance.ask(question)).as("%s at %s", question, instance.name)
						.isEqualTo(answer)));
	}

	private static void eventually(Runnable assertion) {
		await().atMost(Duration.ofSeconds(60))
			.pollDelay(Duration.ZERO)
			.pollInterval(Duration.ofMillis(20))
			.untilAsserted(assertion::run);
	}

	private record Instance(String name, int version, ChildProcess process) {

		String ask(String command) {
			return this.process.ask(command);
		}

		/** The end of its input makes the instance shut down gracefully. */
		void stop() {
			this.process.closeInput();
			this.process.awaitSuccess();
		}

	}

}
