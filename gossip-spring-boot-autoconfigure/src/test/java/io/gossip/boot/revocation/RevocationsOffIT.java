package io.gossip.boot.revocation;

import java.util.Map;

import io.gossip.testing.ChildProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Starts an application without a store in a process of its own, which prints its threads
 * and every class that it loads.
 */
@Tag("system")
class RevocationsOffIT {

	@Test
	void withoutAStoreNoClassOfRevocationsOrOfCuratorIsLoaded() {
		String output = run();
		assertThat(output).contains("io.gossip.internal.runtime.NodeRuntime ", "thread gossip-");
		assertThat(output.lines()).noneMatch((line) -> line.contains("org.apache.curator."))
			.noneMatch((line) -> line.contains("org.apache.zookeeper."))
			.noneMatch((line) -> line.contains("com.zaxxer.hikari."))
			.noneMatch((line) -> line.contains("io.gossip.revocation.Revocations "));
		assertThat(run("--gossip.revocation.store=zookeeper", "--gossip.node.name=one")).contains("org.apache.curator.",
				"io.gossip.revocation.Revocations ");
	}

	private static String run(String... arguments) {
		return ChildProcess.java("-Xshare:off", "-Xlog:class+load", Empty.class.getName()).arguments(arguments).run();
	}

	/** An application that prints its threads and ends. */
	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Empty {

		public static void main(String[] args) {
			SpringApplication application = new SpringApplication(Empty.class);
			application.setWebApplicationType(WebApplicationType.NONE);
			application.setDefaultProperties(Map.of("gossip.transport.bind-address", "127.0.0.1",
					"gossip.transport.port", "0", "gossip.leave.timeout", "1s"));
			try (ConfigurableApplicationContext context = application.run(args)) {
				System.out.println("started " + context.isRunning());
				Thread.getAllStackTraces()
					.keySet()
					.forEach((thread) -> System.out.println("thread " + thread.getName()));
			}
		}

	}

}
