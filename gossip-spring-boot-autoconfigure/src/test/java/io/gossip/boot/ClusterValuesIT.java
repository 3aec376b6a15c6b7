package io.gossip.boot;

import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;

import io.gossip.ClusterValueChanged;
import io.gossip.ClusterValues;
import io.gossip.boot.autoconfigure.SimulatedApplications;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.testing.TestKeys;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.actuate.audit.AuditEvent;
import org.springframework.boot.actuate.audit.listener.AuditApplicationEvent;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.cloud.context.refresh.ContextRefresher;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.event.EventListener;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

class ClusterValuesIT {

	private static final String KEY = "--gossip.security.key=" + TestKeys.KEY;

	/** No setting turns values into properties, so this one must have no effect. */
	private static final String PREFIX = "--gossip.values.property-prefixes=checkout";

	@Test
	void aValueIsAnEventInTheOtherApplicationAndIsNeverEvaluated() {
		String expression = "#{T(java.lang.System).setProperty('gossip-test.evaluated','true')}";
		GossipConfig encrypted = GossipConfig.builder().set(Settings.KEY, TestKeys.KEY).build();
		try (SimulatedApplications applications = new SimulatedApplications(encrypted)) {
			ConfigurableApplicationContext one = applications.start(Object.class);
			ConfigurableApplicationContext two = applications.start(Flags.class, KEY, PREFIX, "--checkout.flow=old");
			one.getBean(ClusterValues.class).put("checkout.flow", expression);
			applications.run(1);
			assertThat(two.getBean(Flags.class).changes).extracting(ClusterValueChanged::newValue)
				.containsExactly(expression);

			two.getBean(ContextRefresher.class).refresh();
			assertThat(two.getBean(Flow.class).name()).as("a bean in the refresh scope").isEqualTo("old");
			assertThat(System.getProperty("gossip-test.evaluated")).isNull();
		}
	}

	@Test
	void theEndpointShowsValuesAndChangesThemIfAccessIsUnrestricted() throws Exception {
		String exposed = "--management.endpoints.web.exposure.include=gossipvalues";
		try (ConfigurableApplicationContext one = TestNode.web(Flags.class, exposed, "--gossip.node.name=one",
				"--management.endpoint.gossipvalues.access=unrestricted")) {
			TestNode.awaitAlive(one, 1);
			assertThat(request(one, "/flow", "POST", "{\"value\": \"new\"}").statusCode()).isEqualTo(204);
			assertThat(request(one, "", "GET", "").body())
				.matches("\\{\"flow\":\\{\"value\":\"new\",\"writer\":\"one\",\"time\":\"20[^\"]+Z\"}}");
			assertThat(request(one, "/flow", "GET", "").body()).isEqualTo("new");
			HttpResponse<String> tooLong = request(one, "/flow", "POST", "{\"value\": \"" + "v".repeat(500) + "\"}");
			assertThat(tooLong.statusCode()).isEqualTo(400);
			assertThat(tooLong.body()).containsPattern("\"problem\":\".*448");
			assertThat(request(one, "/flow", "POST", "{}").body()).contains("must be a JSON object");
			assertThat(request(one, "/flow", "DELETE", "").statusCode()).isEqualTo(204);
			assertThat(request(one, "/flow", "GET", "").statusCode()).isEqualTo(404);
			assertThat(one.getBean(Flags.class).audited).extracting(AuditEvent::getType, AuditEvent::getData)
				.containsExactly(tuple("GOSSIP_VALUE_SET", Map.of("key", "flow", "value", "new")),
						tuple("GOSSIP_VALUE_REMOVED", Map.of("key", "flow", "previousValue", "new")));
		}
		try (ConfigurableApplicationContext one = TestNode.web(Flags.class, exposed)) {
			assertThat(request(one, "", "GET", "").body()).isEqualTo("{}");
			assertThat(request(one, "/flow", "POST", "{\"value\": \"new\"}").statusCode()).isEqualTo(405);
		}
	}

	private static HttpResponse<String> request(ConfigurableApplicationContext context, String path, String method,
			String body) throws Exception {
		String port = context.getEnvironment().getRequiredProperty("local.server.port");
		URI uri = URI.create("http://127.0.0.1:" + port + "/actuator/gossipvalues" + path);
		HttpRequest request = HttpRequest.newBuilder(uri)
			.header("Content-Type", "application/json")
			.method(method, HttpRequest.BodyPublishers.ofString(body))
			.build();
		return TestNode.HTTP.send(request, HttpResponse.BodyHandlers.ofString());
	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Flags {

		final List<ClusterValueChanged> changes = new CopyOnWriteArrayList<>();

		final List<AuditEvent> audited = new CopyOnWriteArrayList<>();

		@EventListener
		void on(AuditApplicationEvent event) {
			this.audited.add(event.getAuditEvent());
		}

		@Bean
		@RefreshScope
		Flow flow(@Value("${checkout.flow:none}") String name) {
			return new Flow(name);
		}

		@EventListener
		void on(ClusterValueChanged change) {
			this.changes.add(change);
		}

	}

	static class Flow {

		private final String name;

		Flow(String name) {
			this.name = name;
		}

		String name() {
			return this.name;
		}

	}

}
