package io.gossip.boot;

import java.io.File;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.gossip.ServiceMetadata;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.boot.ports.ActuatorPaths;
import io.gossip.testing.ChildProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.LoggerFactory;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.support.GenericApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs applications in processes whose class path lacks some jars. A filtering class
 * loader would not do, because it hides nothing from the library's own classes.
 */
@Tag("system")
class MissingLibrariesIT {

	private static String runWithout(String jars, Class<?> main, String... arguments) {
		String classPath = Stream.of(ChildProcess.classPath().split(File.pathSeparator))
			.filter((entry) -> !new File(entry).getName().matches(jars))
			.collect(Collectors.joining(File.pathSeparator));
		return ChildProcess.java("-cp", classPath, main.getName())
			.arguments(Stream.of(TestNode.properties()).map("--"::concat).toList())
			.arguments(arguments)
			.run();
	}

	@Test
	void anApplicationWithLatencyAwareBalancingStartsWithoutSpringWeb() {
		assertThat(runWithout(".*(web|feign|restclient|http-client|servlet|tomcat|reactor-netty|jersey|rsocket|grpc).*",
				Balancing.class, "--gossip.discovery.balancing=latency"))
			.contains("Measures latencies: true");
	}

	/** A WAR need not contain that module. */
	@Test
	void theEndpointsAreFoundWithoutSpringBootsWebServerModule() {
		assertThat(runWithout("spring-boot-web-server-.*", War.class)).contains("Has endpoints: true");
	}

	/** Only with Netty does Spring Boot bind this property again in the child context. */
	@Test
	void webFluxOnTomcatPublishesTheManagementPathOfAnArgumentThatOverridesASystemProperty() {
		assertThat(runWithout(".*reactor-netty.*", Reactive.class, "--spring.main.web-application-type=reactive",
				"--server.port=0", "--server.address=127.0.0.1", "--management.server.port=0",
				"--management.server.address=127.0.0.1", "--management.server.base-path=/ops"))
			.contains("Status of /ops/actuator: 200");
	}

	@EnableAutoConfiguration
	static class Reactive {

		public static void main(String[] arguments) throws Exception {
			System.setProperty("management.server.base-path", "/unused");
			try (ConfigurableApplicationContext context = SpringApplication.run(Reactive.class, arguments)) {
				Map<String, String> metadata = TestNode.cluster(context).localMember().metadata();
				String path = metadata.get(ServiceMetadata.MANAGEMENT_PATH);
				URI uri = URI.create("http://127.0.0.1:" + metadata.get(ServiceMetadata.MANAGEMENT_PORT) + path);
				int status = TestNode.HTTP
					.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.discarding())
					.statusCode();
				LoggerFactory.getLogger(Reactive.class).info("Status of {}: {}", path, status);
			}
		}

	}

	@EnableAutoConfiguration
	static class Balancing {

		public static void main(String[] arguments) {
			try (ConfigurableApplicationContext context = SpringApplication.run(Balancing.class, arguments)) {
				LoggerFactory.getLogger(Balancing.class)
					.info("Measures latencies: {}", context.containsBean("gossipLatencyFeedback"));
			}
		}

	}

	static class War {

		public static void main(String[] arguments) {
			LoggerFactory.getLogger(War.class)
				.info("Has endpoints: {}", ActuatorPaths.hasEndpoints(new GenericApplicationContext()));
		}

	}

}
