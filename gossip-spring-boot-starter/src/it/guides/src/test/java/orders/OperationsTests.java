package orders;

import java.security.SecureRandom;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

import io.gossip.config.GossipConfig;
import io.gossip.config.Preset;
import io.gossip.config.Settings;
import io.gossip.node.GossipNode;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.http.client.HttpClientSettings;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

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
	@CsvSource({ "default-security, secret, 401", "documented-security, secret, 204", "documented-security, wrong, 401" })
	void aScriptCanChangeAValueOnlyIfTheEndpointNeedsNoCsrfToken(String profile, String password, int status) {
		try (ConfigurableApplicationContext context = run("flags," + profile, "--spring.security.user.password=secret")) {
			int answer = actuator(context).post()
				.uri("/gossipvalues/checkout.flow")
				.headers((headers) -> headers.setBasicAuth("user", password))
				.body(Map.of("value", "new"))
				.exchange((request, response) -> response.getStatusCode().value());
			assertThat(answer).isEqualTo(status);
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

}
