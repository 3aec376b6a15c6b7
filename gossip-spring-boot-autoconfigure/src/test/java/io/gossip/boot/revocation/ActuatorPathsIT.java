package io.gossip.boot.revocation;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Map;

import io.gossip.ServiceMetadata;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.revocation.RevocationList;
import io.gossip.revocation.RevocationStore;
import io.gossip.testing.Sweep;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.test.util.TestPropertyValues;
import org.springframework.boot.web.server.WebServerFactoryCustomizer;
import org.springframework.boot.web.server.servlet.ConfigurableServletWebServerFactory;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.reactive.function.server.RouterFunction;
import org.springframework.web.reactive.function.server.RouterFunctions;
import org.springframework.web.reactive.function.server.ServerResponse;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests where an instance answers while it refuses requests because its store is down,
 * and where it tells others to find Actuator. The project {@code src/it/jersey} of the
 * starter does the same for Jersey.
 */
class ActuatorPathsIT {

	private static final String ROOT = "--management.endpoints.web.base-path=/";

	private static final String OWN_PORT = "--management.server.port=0";

	private static final String PROBES = "--management.endpoint.health.probes.add-additional-paths=true";

	private static final String LIVENESS_AT = "--management.endpoint.health.group.liveness.additional-path=";

	private static final String LIVENESS = "--management.endpoint.health.group.liveness.include=livenessState";

	@AutoClose
	private @Nullable ConfigurableApplicationContext context;

	@ParameterizedTest
	@EnumSource(names = { "SERVLET", "REACTIVE" })
	void aBasePathIsOpenAsAWhole(WebApplicationType type) throws Exception {
		run(type);
		assertStatus("server", 200, "/actuator", "/actuator/gossip", "/actuator/legacy/report");
		assertStatus("server", 404, "/actuator/gossip/no%20such%20member");
		assertStatus("server", 503, "/", "/orders", "/actuators", "/livez", "/actuator/../orders",
				"/actuator/%2e%2e/orders", "/actuator/%2E./orders");
	}

	@ParameterizedTest
	@Sweep(sample = "REACTIVE", rest = "SERVLET")
	void withoutABasePathOnlyTheEndpointsAreOpen(WebApplicationType type) throws Exception {
		run(type, ROOT, "--management.endpoints.web.path-mapping.gossip=who/is-here");
		assertStatus("server", 200, "/info", "/who/is-here", "/who/is-here/page/cluster.js", "/legacy/report");
		assertStatus("server", 503, "/", "/orders", "/info/customers", "/healthy", "/who", "/gossip", "/env");
	}

	@ParameterizedTest
	@Sweep(sample = "SERVLET", rest = "REACTIVE")
	void theBasePathOfAManagementPortIsNotOpenOnTheMainPort(WebApplicationType type) throws Exception {
		run(type, OWN_PORT, "--management.endpoints.web.base-path=/admin", LIVENESS, LIVENESS_AT + "management:/alive");
		assertStatus("management", 200, "/admin", "/alive");
		assertStatus("server", 503, "/admin/users", "/admin/health/liveness", "/alive");
	}

	@ParameterizedTest
	@Sweep(sample = "REACTIVE", rest = "SERVLET")
	void aManagementPortWithoutABasePathIsOpen(WebApplicationType type) throws Exception {
		run(type, OWN_PORT, ROOT, PROBES, "--management.server.base-path=/ops");
		assertStatus("management", 200, "/ops/", "/ops/info");
		assertStatus("server", 200, "/livez");
		assertStatus("server", 503, "/", "/info");
	}

	@Test
	void aRouterFunctionThatWebFluxAlsoServesOnTheManagementPortIsRefusedThere() throws Exception {
		run(WebApplicationType.REACTIVE, OWN_PORT, ROOT);
		assertStatus("management", 503, "/orders");
	}

	@Test
	void theRootOfAManagementPortIsRefusedIfTheEndpointsHaveABasePath() throws Exception {
		run(WebApplicationType.REACTIVE, OWN_PORT, "--test.home=true");
		assertStatus("management", 503, "/");
	}

	/** In the management port's own environment, system properties come first. */
	@Test
	void anArgumentOverridesASystemPropertyThatNamesTheMainPortForManagement() throws Exception {
		ConfigurableApplicationContext started = TestPropertyValues
			.of("server.port=8080", "management.server.port=8080")
			.applyToSystemProperties(() -> start(WebApplicationType.SERVLET, "--server.port=0", OWN_PORT));
		assertThat(TestNode.cluster(started).localMember().metadata())
			.containsEntry(ServiceMetadata.HTTP_PORT, port("server"))
			.containsEntry(ServiceMetadata.MANAGEMENT_PORT, port("management"));
		assertStatus("management", 200, "/actuator/health/liveness");
	}

	@ParameterizedTest
	@Sweep(sample = "SERVLET, /shop/mvc", rest = "REACTIVE, /flux")
	void onlyThePathsOfTheRunningStackCount(WebApplicationType type, String prefix) throws Exception {
		run(type, PROBES, "--server.servlet.context-path=/shop", "--spring.mvc.servlet.path=/mvc",
				"--spring.webflux.base-path=/flux");
		assertStatus("server", 200, prefix + "/livez");
		assertStatus("server", 503, prefix + "/orders", prefix + "/livez/orders");
	}

	@ParameterizedTest
	@Sweep(sample = "REACTIVE", rest = "SERVLET")
	void theAdditionalPathOfAHealthGroupIsOpen(WebApplicationType type) throws Exception {
		run(type, LIVENESS, LIVENESS_AT + "server:alive");
		assertStatus("server", 200, "/alive");
	}

	@ParameterizedTest
	@Sweep(sample = "SERVLET", rest = "REACTIVE")
	void aManagementPortThatARefreshHasAddedDoesNotCloseTheProbes(WebApplicationType type) throws Exception {
		TestPropertyValues.of("management.server.port=9090").applyTo(start(type));
		assertStatus("server", 200, "/actuator/health/liveness");
	}

	@Test
	void aContextPathThatIsSetInCodeCounts() throws Exception {
		run(WebApplicationType.SERVLET, "--test.customizer=true");
		assertStatus("server", 200, "/coded/actuator");
	}

	@Test
	void withoutActuatorOverHttpNothingIsOpen() throws Exception {
		start(WebApplicationType.SERVLET, "--management.server.port=-1");
		assertStatus("server", 503, "/actuator/health/liveness");
	}

	/** Starts an instance, and probes its liveness at the address that it publishes. */
	private void run(WebApplicationType type, String... arguments) throws Exception {
		Map<String, String> metadata = TestNode.cluster(start(type, arguments)).localMember().metadata();
		assertStatus(metadata.containsKey(ServiceMetadata.MANAGEMENT_PORT) ? "management" : "server", 200,
				metadata.getOrDefault(ServiceMetadata.MANAGEMENT_PATH, "/actuator").replaceAll("/$", "")
						+ "/health/liveness");
	}

	private ConfigurableApplicationContext start(WebApplicationType type, String... arguments) {
		// The tests have two reactive servers, whose beans collide on a management port.
		this.context = TestNode.application(Shop.class)
			.web(type)
			.properties("server.port=0", "server.address=127.0.0.1", "gossip.node.name=one",
					"gossip.revocation.when-unconfirmed=refuse", "spring.main.allow-bean-definition-overriding=true",
					"management.endpoints.web.exposure.include=health,info,gossip,legacy")
			.run(arguments);
		return this.context;
	}

	private String port(String server) {
		return requireNonNull(this.context).getEnvironment().getRequiredProperty("local." + server + ".port");
	}

	private void assertStatus(String server, int status, String... paths) throws Exception {
		String port = port(server);
		for (String path : paths) {
			HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build();
			HttpResponse<String> response = TestNode.HTTP.send(request, HttpResponse.BodyHandlers.ofString());
			assertThat(response.statusCode()).as("%s on the %s port", path, server).isEqualTo(status);
		}
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Shop {

		@Bean
		RevocationStore unreachableStore() {
			return new RevocationStore() {

				@Override
				public RevocationList read() throws IOException {
					throw new IOException("The store is down");
				}

				@Override
				public boolean replace(RevocationList expected, RevocationList next) {
					return false;
				}

			};
		}

		@Bean
		LegacyEndpoint legacyEndpoint() {
			return new LegacyEndpoint();
		}

		@Bean
		RouterFunction<ServerResponse> orders() {
			return RouterFunctions.route().GET("/orders", (request) -> ServerResponse.ok().build()).build();
		}

		@Bean
		@ConditionalOnProperty("test.home")
		RouterFunction<ServerResponse> home() {
			return RouterFunctions.route().GET("/", (request) -> ServerResponse.ok().build()).build();
		}

		@Bean
		@ConditionalOnProperty("test.customizer")
		WebServerFactoryCustomizer<ConfigurableServletWebServerFactory> contextPath() {
			return (factory) -> factory.setContextPath("/coded");
		}

	}

	@SuppressWarnings("removal")
	@org.springframework.boot.actuate.endpoint.web.annotation.RestControllerEndpoint(id = "legacy")
	static class LegacyEndpoint {

		@GetMapping("/report")
		String report() {
			return "report";
		}

	}

}
