package orders;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import feign.Client;
import feign.Request;
import io.gossip.boot.TypedValues;
import io.gossip.config.GossipConfig;
import io.gossip.config.Preset;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.http.client.HttpClientSettings;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.openfeign.FeignClientBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.tuple;

/** Starts the application with the configuration from the guides to deployment, security and settings. */
class OperationsTests {

	@Test
	void theProductionSettingsTakeEffect() {
		try (ConfigurableApplicationContext context = run("production,pause,key", "--cluster-secret=" + newKey())) {
			GossipNode node = context.getBean(GossipNode.class);
			assertThat(node.config().get(Settings.CLUSTER)).isEqualTo("shop-production");
			assertThat(node.config().get(Settings.TOLERATED_PAUSE)).isEqualTo(Duration.ofSeconds(10));
			assertThat(node.diagnostics().security().encrypted()).isTrue();
		}
	}

	@Test
	void theConfigurationOfGettingStartedShowsHealthDetailsAndAMetric() {
		try (ConfigurableApplicationContext context = run("started")) {
			RestClient actuator = actuator(context);
			assertThat(actuator.get().uri("/health").retrieve().body(String.class)).contains("\"phase\":\"joined\"",
					"\"suspicionsPerMinute\":0");
			assertThat(actuator.get().uri("/metrics/gossip.failures").retrieve().body(String.class))
				.contains("\"statistic\":\"COUNT\"");
		}
	}

	@Test
	void springSecuritysDefaultsLetAnybodyReadTheStatusButNoDetails() {
		try (ConfigurableApplicationContext context = run("default-security", "--spring.config.name=none",
				"--spring.application.name=orders")) {
			assertThat(actuator(context).get().uri("/health").retrieve().body(String.class)).contains("\"status\":\"UP\"")
				.doesNotContain("gossip");
			assertThatException().isThrownBy(() -> actuator(context).get().uri("/metrics").retrieve().body(String.class))
				.withMessageContaining("401");
		}
	}

	@Test
	void theExampleOfTheSettingsTakesEffect() {
		try (ConfigurableApplicationContext context = run("wan")) {
			GossipConfig config = context.getBean(GossipNode.class).config();
			assertThat(config.get(Settings.PRESET)).isEqualTo(Preset.WAN);
			assertThat(config.get(Settings.METADATA)).containsEntry("version", "2.14.1");
		}
	}

	@Test
	void theSettingsForFasterDetectionTakeEffect() {
		try (ConfigurableApplicationContext context = run("faster")) {
			GossipConfig config = context.getBean(GossipNode.class).config();
			assertThat(config.get(Settings.PROBE_INTERVAL)).isEqualTo(Duration.ofMillis(500));
			assertThat(config.get(Settings.TOLERATED_PAUSE)).isEqualTo(Duration.ofSeconds(1));
		}
	}

	@ParameterizedTest
	@CsvSource({ "default-security, secret, CLUSTER_OPERATOR, 401", "documented-security, secret, CLUSTER_OPERATOR, 204",
			"documented-security, wrong, CLUSTER_OPERATOR, 401", "documented-security, secret, USER, 403" })
	void aScriptCanChangeAValueOnlyWithTheRoleAndIfTheEndpointNeedsNoCsrfToken(String profile, String password, String role, int status) {
		try (ConfigurableApplicationContext context = run("flags," + profile, "--spring.security.user.password=secret",
				"--spring.security.user.roles=" + role)) {
			// The key that the guide posts must be in the record that it binds.
			new Sharing().bind(context.getBean(TypedValues.class));
			int answer = actuator(context).post()
				.uri("/gossipvalues/checkout.flow")
				.headers((headers) -> headers.setBasicAuth("user", password))
				.body(Map.of("value", "new"))
				.exchange((request, response) -> response.getStatusCode().value());
			assertThat(answer).isEqualTo(status);
		}
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void theProtectedEndpointsAdmitProbesAndTakeOnlyJsonFromAnOperator(CapturedOutput output) {
		try (ConfigurableApplicationContext context = run("flags,documented-security", "--spring.security.user.password=secret",
				"--spring.security.user.roles=CLUSTER_OPERATOR", "--management.endpoint.gossip.access=unrestricted")) {
			assertThat(actuator(context).get().uri("/health/liveness").retrieve().body(String.class)).contains("UP");
			Function<MediaType, Integer> status = (type) -> actuator(context).post()
				.uri("/gossip?action=leave")
				.headers((headers) -> headers.setBasicAuth("user", "secret"))
				.contentType(type)
				.body("{}")
				.exchange((request, response) -> response.getStatusCode().value());
			assertThat(status.apply(MediaType.TEXT_PLAIN)).isEqualTo(401);
			assertThat(status.apply(MediaType.APPLICATION_FORM_URLENCODED)).isEqualTo(401);
			int withoutBody = actuator(context).post()
				.uri("/gossip?action=leave")
				.headers((headers) -> headers.setBasicAuth("user", "secret"))
				.exchange((request, response) -> response.getStatusCode().value());
			assertThat(withoutBody).isEqualTo(401);
			assertThat(status.apply(MediaType.APPLICATION_JSON)).isBetween(200, 204);
			assertThat(output).containsOnlyOnce("The user 'user' has asked this node to leave");
		}
	}

	@ParameterizedTest
	@CsvSource({ "default-security, 200", "documented-security, 403", "'documented-security,page-password', 401" })
	void theProbesOfTheManifestAndPrometheusGetThrough(String profiles, int pageStatus) throws IOException {
		List<String> probes = Pattern.compile("httpGet:\\s+path: (\\S+)\\s+port: http\\b")
			.matcher(Files.readString(Path.of("cluster.yaml")))
			.results()
			.map((probe) -> probe.group(1))
			.toList();
		try (ConfigurableApplicationContext context = run(profiles, "--management.server.port=0",
				"--management.endpoint.health.probes.add-additional-paths=true",
				"--management.endpoints.web.exposure.include=health,gossip,gossiptargets,prometheus",
				"--cluster-page.password=other", "--spring.security.user.password=secret", "--spring.security.user.roles=METRICS")) {
			assertThat(probes).hasSize(6).allMatch((path) -> status(context, "server", path, null) == 200);
			for (String path : List.of("/actuator/prometheus", "/actuator/gossiptargets")) {
				assertThat(status(context, "management", path, "secret")).as(path).isEqualTo(200);
				assertThat(status(context, "management", path, null)).as(path).isEqualTo(401);
			}
			assertThat(status(context, "management", "/actuator/gossip", "secret")).isEqualTo(pageStatus);
		}
	}

	@Test
	void behindBearerTokensAPasswordOpensThePageAndNothingElse() {
		try (ConfigurableApplicationContext context = run("bearer-tokens", "--cluster-page.password=secret")) {
			ResponseEntity<Void> challenge = browse(context, "gossip", null);
			assertThat(challenge.getStatusCode().value()).isEqualTo(401);
			assertThat(challenge.getHeaders().get(HttpHeaders.WWW_AUTHENTICATE)).anyMatch((it) -> it.startsWith("Basic"));
			assertThat(browse(context, "gossip", "secret").getStatusCode().value()).isEqualTo(200);
			assertThat(browse(context, "gossip", "wrong").getStatusCode().value()).isEqualTo(401);
			assertThat(browse(context, "health", "secret").getStatusCode().value()).isEqualTo(401);
		}
	}

	@Test
	void theSessionOfACustomerDoesNotOpenThePage() {
		try (ConfigurableApplicationContext context = run("bearer-tokens", "--cluster-page.password=secret")) {
			String session = RestClient.create()
				.post()
				.uri("http://127.0.0.1:{port}/login?username=customer&password=tea", context.getEnvironment().getProperty("local.server.port"))
				.exchange((request, response) -> response.getHeaders().getFirst(HttpHeaders.SET_COOKIE).split(";")[0]);
			Function<String, Integer> status = (path) -> actuator(context).get()
				.uri(path)
				.header(HttpHeaders.COOKIE, session)
				.exchange((request, response) -> response.getStatusCode().value());
			assertThat(status.apply("/health")).as("the control, which only needs authentication").isEqualTo(200);
			assertThat(status.apply("/gossip")).isEqualTo(403);
			assertThat(status.apply("/gossip/orders")).isEqualTo(403);
		}
	}

	@ParameterizedTest
	@CsvSource({ "timeouts, 10000, 60000", "feign-timeouts, 1000, 5000" })
	void feignTakesItsTimeoutsOnlyFromItsOwnProperties(String profile, int connectMillis, int readMillis) {
		try (ConfigurableApplicationContext context = run(profile)) {
			List<Request.Options> used = new ArrayList<>();
			Client http = new Client.Default(null, null);
			Actuator client = new FeignClientBuilder(context).forType(Actuator.class, "orders")
				.url("http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port"))
				.customize((feign) -> feign.client((request, options) -> {
					used.add(options);
					return http.execute(request, options);
				}))
				.build();
			assertThat(client.health()).contains("UP");
			assertThat(used).extracting(Request.Options::connectTimeoutMillis, Request.Options::readTimeoutMillis)
				.containsExactly(tuple(connectMillis, readMillis));
		}
	}

	@Test
	void theTimeoutsOfTheGuideTakeEffect() {
		try (ConfigurableApplicationContext context = run("timeouts")) {
			HttpClientSettings settings = context.getBean(HttpClientSettings.class);
			assertThat(settings.connectTimeout()).isEqualTo(Duration.ofSeconds(1));
			assertThat(settings.readTimeout()).isEqualTo(Duration.ofSeconds(5));
		}
	}

	@Test
	void aMissingSecretFailsTheStartup() {
		assertThatException().isThrownBy(() -> run("key").close())
			.withStackTraceContaining("nothing defines 'cluster-secret'");
	}

	private static int status(ConfigurableApplicationContext context, String server, String path, String password) {
		return RestClient.create("http://127.0.0.1:" + context.getEnvironment().getProperty("local." + server + ".port") + path)
			.get()
			.accept(MediaType.ALL)
			.headers((headers) -> Optional.ofNullable(password).ifPresent((it) -> headers.setBasicAuth("user", it)))
			.exchange((request, response) -> response.getStatusCode().value());
	}

	private static RestClient actuator(ConfigurableApplicationContext context) {
		return RestClient.create("http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port") + "/actuator");
	}

	private static ResponseEntity<Void> browse(ConfigurableApplicationContext context, String endpoint, String password) {
		return actuator(context).get()
			.uri("/" + endpoint)
			.accept(MediaType.TEXT_HTML)
			.headers((headers) -> Optional.ofNullable(password).ifPresent((it) -> headers.setBasicAuth("operator", it)))
			.retrieve()
			.onStatus((status) -> true, (request, response) -> {
			})
			.toBodilessEntity();
	}

	private static ConfigurableApplicationContext run(String profiles, String... arguments) {
		Stream<String> isolated = Stream.of("--spring.profiles.active=" + profiles, "--server.port=0",
				"--gossip.seeds=", "--gossip.transport.port=0", "--gossip.transport.bind-address=127.0.0.1",
				"--gossip.leave.drain-delay=0s");
		return SpringApplication.run(OrdersApplication.class,
				Stream.concat(isolated, Stream.of(arguments)).toArray(String[]::new));
	}

	private static String newKey() {
		byte[] key = new byte[32];
		new SecureRandom().nextBytes(key);
		return Base64.getEncoder().encodeToString(key);
	}

	interface Actuator {

		@GetMapping("/actuator/health")
		String health();

	}

}
