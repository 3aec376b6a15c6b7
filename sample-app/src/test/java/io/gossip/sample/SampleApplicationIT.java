package io.gossip.sample;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

import io.gossip.ClusterValues;
import io.gossip.testing.Eventually;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.boot.test.web.server.LocalServerPort;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the endpoints of the sample application. */
@SpringBootTest(webEnvironment = SpringBootTest.WebEnvironment.RANDOM_PORT, properties = { "gossip.node.name=lonely",
		"sample.report.cron=* * * * * *", "gossip.transport.bind-address=127.0.0.1" })
class SampleApplicationIT {

	private static final Duration ANSWER_LIMIT = Duration.ofSeconds(30);

	@LocalServerPort
	private int port;

	@Test
	void aGreetingIsCachedUntilItIsEvictedAndFollowsTheFeatureFlag(@Autowired GreetingController greetings,
			@Autowired ClusterValues values) {
		Map<String, String> first = greetings.greet("Ada");
		assertThat(first).containsEntry("text", "Hello, Ada.");
		values.put("greeting.loud", "true");
		assertThat(greetings.greet("Ada")).containsEntry("text", "Hello, Ada!")
			.containsEntry("cachedAt", first.get("cachedAt"));
		Eventually.eventually("the clock ticks", () -> Instant.now().isAfter(Instant.parse(first.get("cachedAt"))));
		greetings.forget("Ada");
		assertThat(greetings.greet("Ada")).doesNotContainEntry("cachedAt", first.get("cachedAt"));
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void theOnlyInstanceRunsTheSingletonJob(CapturedOutput output) {
		Awaitility.await()
			.atMost(ANSWER_LIMIT)
			.untilAsserted(() -> assertThat(output).containsPattern("Report for .*: the cluster size is 1"));
	}

	@Test
	void theGossipEndpointShowsNodeClusterHashAndMembers() throws Exception {
		JsonNode gossip = get("/actuator/gossip");
		assertThat(gossip.at("/caches/shared/0/name").asString()).isEqualTo("greetings");
		assertThat(gossip.has("node")).isTrue();
		assertThat(gossip.path("cluster").asString()).isEqualTo("sample");
		assertThat(gossip.path("viewHash").asString()).isNotEmpty();
		assertThat(gossip.path("members").size()).isOne();
		JsonNode member = gossip.path("members").get(0);
		assertThat(member.propertyNames()).contains("id", "name", "address", "zone", "state", "incarnation",
				"metadata");
		assertThat(member.path("name").asString()).isEqualTo("lonely");
		assertThat(member.path("state").asString()).isEqualTo("ALIVE");
		assertThat(member.path("metadata").path("version").asString()).isEqualTo("1");
	}

	@Test
	void theHealthOfTheNodeIsShownWithDetails() throws Exception {
		JsonNode health = get("/actuator/health").path("components").path("gossip");
		assertThat(health.path("status").asString()).isEqualTo("UP");
		assertThat(health.path("details").isEmpty()).isFalse();
	}

	@Test
	void theMetersOfTheNodeAreListed() throws Exception {
		assertThat(get("/actuator/metrics").path("names").valueStream().map(JsonNode::asString))
			.anyMatch((name) -> name.startsWith("gossip."));
	}

	private JsonNode get(String path) throws IOException, InterruptedException {
		HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + this.port + path))
			.timeout(ANSWER_LIMIT)
			.build();
		HttpResponse<String> response = HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString());
		assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
		return JsonMapper.shared().readTree(response.body());
	}

}
