package io.gossip.boot;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import io.gossip.ClusterValues;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.testing.ChildProcess;
import io.gossip.testing.Lab;
import io.gossip.testing.TemporaryHome;
import io.gossip.testing.TestKeys;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** A process that systemd has started is a deployed instance whose files last. */
@ExtendWith(OutputCaptureExtension.class)
class SystemdServiceIT {

	private static final String SERVICE = "--SYSTEMD_EXEC_PID=" + ProcessHandle.current().pid();

	/** Overrides the value {@code none}, which the build sets for all tests. */
	private static final String NO_PLATFORM_SET = "--spring.main.cloud-platform=";

	private static final String KEY = "--gossip.security.key=" + TestKeys.KEY;

	private static final String FILE = "--gossip.values.store=file";

	/** Sets the variable as systemd does, to the id of the process that it executes. */
	private static final String AS_SERVICE = "export SYSTEMD_EXEC_PID=$$; exec \"$@\"";

	private static final String AS_ITS_CHILD = "export SYSTEMD_EXEC_PID=$$; \"$@\"; true";

	private static ConfigurableApplicationContext run(String... arguments) {
		return TestNode.run(Orders.class, arguments);
	}

	private static ChildProcess.Command process(String script) {
		return ChildProcess.java(Orders.class.getName(), NO_PLATFORM_SET, "--gossip.transport.port=0")
			.through("sh", "-c", script, "sh");
	}

	private static void saveAFlag() {
		try (ConfigurableApplicationContext before = run(FILE)) {
			before.getBean(ClusterValues.class).put("sms", "off");
		}
	}

	@Test
	void aServiceWithAJobAndNoSeedsIsRefusedWithARemedyForEachSetUp(CapturedOutput output) {
		assertThatException().isThrownBy(() -> run(SERVICE, NO_PLATFORM_SET));
		assertThat(output)
			.contains("APPLICATION FAILED TO START", "gossip.seeds", "gossip.enabled=false",
					"whole cluster runs on this machine", "spring.main.cloud-platform=none")
			.doesNotContain("container");
	}

	@Test
	void aSoleInstanceThatTurnsGossipOffKeepsItsFlagsAndRunsItsJob() {
		saveAFlag();
		try (ConfigurableApplicationContext service = run(SERVICE, NO_PLATFORM_SET, FILE, "--gossip.enabled=false")) {
			assertThat(service.getBean(ClusterValues.class).get("sms")).contains("off");
			TestNode.await("the job", () -> service.getBean(Orders.class).hasRun);
		}
	}

	@Test
	void twoServicesOnOneMachineThatNameNoPlatformKeepTheirFlagsAndTheirCluster() {
		saveAFlag();
		String none = "--spring.main.cloud-platform=none";
		try (ConfigurableApplicationContext first = run(SERVICE, FILE, none);
				ConfigurableApplicationContext second = run(SERVICE, FILE, none, TestNode.seed(first),
						"--spring.application.name=mail")) {
			TestNode.awaitAlive(second, 2);
			assertThat(first.getBean(ClusterValues.class).get("sms")).contains("off");
			TestNode.await("both jobs",
					() -> first.getBean(Orders.class).hasRun && second.getBean(Orders.class).hasRun);
		}
	}

	@Test
	void aServiceAcceptsChangesOfFlagsInItsHomeWithoutAWarning() throws IOException {
		Path seeds = Files.writeString(TemporaryHome.path().resolve("seeds"), "optional:127.0.0.1:1");
		try (ConfigurableApplicationContext service = TestNode.web(Orders.class, SERVICE, NO_PLATFORM_SET, FILE, KEY,
				"--gossip.seeds=file:" + seeds, "--management.endpoints.web.exposure.include=gossipvalues",
				"--management.endpoint.gossipvalues.access=unrestricted")) {
			service.getBean(ClusterValues.class).put("sms", "off");
			assertThat(TestNode.relevantWarnings(service)).noneMatch((warning) -> warning.contains("cluster values"));
		}
	}

	@Test
	@Tag("system")
	void theProcessThatSystemdExecutesIsDeployedButNotAChildThatInheritsTheVariable() {
		try (ChildProcess service = process(AS_SERVICE).start(); ChildProcess child = process(AS_ITS_CHILD).start()) {
			child.awaitOutput(Orders.RUNS);
			assertThat(service.awaitExit()).isOne();
			assertThat(service.output()).contains("This instance is deployed").doesNotContain(Orders.RUNS);
		}
	}

	@Test
	@Tag("system")
	void twoServicesFormAClusterWithAKeyAndTheAddressOfTheirHostAsTheSeed(@TempDir Path folder) {
		try (Lab lab = new Lab(folder)) {
			Lab.Host host = lab.hosts(1).getFirst();
			List<ChildProcess> services = Stream.of("orders", "mail").map((name) -> {
				ChildProcess service = host.start(
						ChildProcess
							.java(Orders.class.getName(), NO_PLATFORM_SET, KEY, "--gossip.seeds=" + host.ip(),
									"--spring.application.name=" + name)
							.through("sh", "-c", AS_SERVICE, "sh"));
				service.awaitOutput(Orders.RUNS);
				return service;
			}).toList();
			services.getLast().awaitOutput("2 members");
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Orders {

		static final String RUNS = "The job runs";

		private volatile boolean hasRun;

		static void main(String[] arguments) {
			// Unlike other test nodes, this one has the default address and port.
			new SpringApplicationBuilder(Orders.class).web(WebApplicationType.NONE).run(arguments);
		}

		@ClusterScheduled(fixedRateString = "100ms")
		void sweep() {
			if (!this.hasRun) {
				System.out.println(RUNS);
			}
			this.hasRun = true;
		}

	}

}
