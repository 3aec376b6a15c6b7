package io.gossip.boot.endpoint;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;

import io.gossip.GossipCluster;
import io.gossip.MemberState;
import io.gossip.NodePhase;
import io.gossip.boot.autoconfigure.GossipAutoConfiguration;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.boot.lifecycle.GossipLifecycle;
import io.gossip.node.GossipNode;
import io.gossip.spi.SharedEventLoop;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.channel.DefaultEventLoop;
import io.netty.channel.EventLoopGroup;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

import org.springframework.boot.actuate.endpoint.annotation.Endpoint;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.FilteredClassLoader;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

class GossipEndpointIT {

	private final ApplicationContextRunner runner = new ApplicationContextRunner()
		.withConfiguration(AutoConfigurations.of(GossipAutoConfiguration.class, GossipEndpointAutoConfiguration.class))
		.withPropertyValues(TestNode.properties());

	@Test
	void itIsThereWhereItIsExposed() {
		this.runner.withPropertyValues("management.endpoints.web.exposure.include=gossip")
			.run((context) -> assertThat(context).hasSingleBean(GossipEndpoint.class));
		this.runner.run((context) -> assertThat(context).doesNotHaveBean(GossipEndpoint.class));
	}

	@Test
	void itIsAbsentWhenItsAccessIsNone() {
		this.runner
			.withPropertyValues("management.endpoints.web.exposure.include=gossip",
					"management.endpoint.gossip.access=NONE")
			.run((context) -> assertThat(context).doesNotHaveBean(GossipEndpoint.class));
	}

	@Test
	void itIsAbsentWithoutTheActuator() {
		this.runner.withPropertyValues("management.endpoints.web.exposure.include=gossip")
			.withClassLoader(new FilteredClassLoader(Endpoint.class))
			.run((context) -> assertThat(context).hasNotFailed()
				.hasSingleBean(GossipCluster.class)
				.doesNotHaveBean(GossipEndpoint.class));
	}

	@Test
	void aNodeThatIsStoppedShowsItsPhaseOnly() {
		this.runner.withPropertyValues("management.endpoints.web.exposure.include=gossip").run((context) -> {
			TestNode.node(context).halt();
			NodeDescriptor node = context.getBean(GossipEndpoint.class).gossip(null).node();
			assertThat(node).isEqualTo(NodeDescriptor.stopped());
		});
	}

	@Test
	void theClusterIsServedAsJsonOverHttp() throws Exception {
		try (ConfigurableApplicationContext one = TestNode.web(Web.class, "--gossip.node.name=one",
				"--gossip.node.zone=eu-1", "--gossip.cluster=blue");
				ConfigurableApplicationContext two = TestNode.run(Nothing.class, TestNode.seed(one),
						"--gossip.cluster=blue", "--gossip.node.name=two", "--gossip.node.metadata.colour=green")) {
			TestNode.awaitAlive(one, 2);
			TestNode.awaitAlive(two, 2);
			HttpResponse<String> response = TestNode.get(one, "/actuator/gossip");
			assertThat(response.statusCode()).isEqualTo(200);
			JsonNode json = JsonMapper.shared().readTree(response.body());
			assertThat(json.propertyNames()).containsExactlyInAnyOrder("time", "version", "node", "cluster", "viewHash",
					"members", "zones", "status", "queues", "budgets", "security", "sentinels", "spread", "views",
					"jobs", "caches", "ownership", "values", "events", "settings");
			assertThat(json.get("security").get("encrypted").asBoolean()).isTrue();
			assertThat(json.get("cluster").asString()).isEqualTo("blue");
			assertThat(json.get("viewHash").asString()).matches("[0-9]{7}");
			assertThat(json.get("node").propertyNames()).containsExactlyInAnyOrder("phase", "id", "name", "address",
					"zone", "startId", "incarnation");
			assertThat(json.get("node").get("name").asString()).isEqualTo("one");
			assertThat(json.get("node").get("phase").asString()).isEqualTo("JOINED");
			assertThat(json.get("node").get("zone").asString()).isEqualTo("eu-1");
			assertThat(json.get("members")).hasSize(2);
			JsonNode member = json.get("members").get(1);
			assertThat(member.propertyNames()).contains("id", "name", "address", "zone", "state", "incarnation",
					"metadata");
			assertThat(member.get("name").asString()).isEqualTo("two");
			assertThat(member.get("id").asString()).isEqualTo(TestNode.cluster(two).localMember().id().toString());
			assertThat(member.get("address").asString())
				.isEqualTo(TestNode.cluster(two).localMember().address().toString());
			assertThat(member.get("state").asString()).isEqualTo("ALIVE");
			assertThat(member.get("incarnation").isIntegralNumber()).isTrue();
			assertThat(member.get("metadata").get("colour").asString()).isEqualTo("green");
			assertThat(json.get("status").get("isolated").asBoolean()).isFalse();
			assertThat(json.get("status").get("maxLocalHealth").asInt()).isEqualTo(8);
			assertThat(json.get("status").get("drops").isObject()).isTrue();
		}
	}

	@Test
	void aMemberThatFailedIsStillShown() throws Exception {
		try (ConfigurableApplicationContext one = TestNode.web(Web.class, TestNode.DETECTING_CRASHES);
				ConfigurableApplicationContext two = TestNode.run(Nothing.class, TestNode.DETECTING_CRASHES,
						TestNode.seed(one), "--gossip.node.name=two")) {
			TestNode.awaitAlive(one, 2);
			TestNode.crash(two, one);
			TestNode.await("FAILED", () -> TestNode.cluster(one).view().count(MemberState.FAILED) == 1);
			JsonNode member = JsonMapper.shared().readTree(TestNode.get(one, "/actuator/gossip/two").body());
			assertThat(member.get("state").asString()).isEqualTo("FAILED");
			JsonNode health = JsonMapper.shared().readTree(TestNode.get(one, "/actuator/health").body());
			assertThat(health.get("components").get("gossip").get("details").get("failed").get(0).asString())
				.isEqualTo("two");
			assertThat(health.get("status").asString()).isEqualTo("UP");
		}
	}

	@Test
	void aNodeWhoseNameIsTakenShowsTheOtherProcessAndCountsTheConflict() throws Exception {
		try (ConfigurableApplicationContext seed = TestNode.run(Nothing.class);
				ConfigurableApplicationContext second = TestNode.web(Web.class, TestNode.seed(seed),
						"--gossip.node.name=same")) {
			second.getBean(GossipLifecycle.class).leave();
			try (ConfigurableApplicationContext first = TestNode.run(Nothing.class, TestNode.seed(seed),
					"--gossip.node.name=same")) {
				TestNode.awaitAlive(seed, 2);
				second.getBean(GossipLifecycle.class).rejoin();
				TestNode.awaitPhase(second, NodePhase.CONFLICT);
				String address = TestNode.cluster(first).localMember().address().toString();
				TestNode.await("the address",
						() -> address.equals(second.getBean(GossipEndpoint.class).gossip(null).status().duplicate()));
				MeterRegistry registry = second.getBean(MeterRegistry.class);
				assertThat(registry.get("gossip.identity.conflicts").functionCounter().count()).isOne();
				assertThat(registry.get("gossip.phase").tag("phase", "conflict").gauge().value()).isOne();
			}
		}
	}

	@Test
	void aNodeWhoseThreadHasEndedShowsTheFailure() {
		EventLoopGroup loop = new DefaultEventLoop();
		this.runner.withPropertyValues("management.endpoints.web.exposure.include=gossip")
			.withBean(GossipNode.class,
					() -> GossipNode.builder().standalone().eventLoop(new SharedEventLoop(loop)).build())
			.run((context) -> {
				TestNode.awaitPhase(context, NodePhase.JOINED);
				GossipEndpoint endpoint = context.getBean(GossipEndpoint.class);
				assertThat(endpoint.gossip(null).status().failure()).isNull();
				loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).sync();
				assertThat(endpoint.gossip(null).status().failure()).contains("thread of the node has ended");
			});
	}

	@Test
	void theKnownVersionIsAQueryParameter() {
		try (ConfigurableApplicationContext one = TestNode.web(Web.class)) {
			TestNode.await("an answer without members", () -> {
				String version = JsonMapper.shared()
					.readTree(TestNode.get(one, "/actuator/gossip").body())
					.get("version")
					.asString();
				return !JsonMapper.shared()
					.readTree(TestNode.get(one, "/actuator/gossip?known=" + version).body())
					.has("members");
			});
		}
	}

	@Test
	void nothingCanBeChangedUnlessAccessIsUnrestricted() throws Exception {
		try (ConfigurableApplicationContext one = TestNode.web(Web.class)) {
			assertThat(post(one, "leave").statusCode()).isEqualTo(405);
			assertThat(run(one, "report").statusCode()).isEqualTo(405);
			assertThat(TestNode.node(one).phase()).isEqualTo(NodePhase.JOINED);
		}
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void aNodeCanLeaveAndRejoinWhereThatIsAllowed(CapturedOutput output) throws Exception {
		try (ConfigurableApplicationContext one = TestNode.run(Nothing.class);
				ConfigurableApplicationContext two = TestNode.web(Web.class, TestNode.seed(one),
						"--management.endpoint.gossip.access=unrestricted", "--gossip.node.name=two")) {
			TestNode.awaitAlive(one, 2);
			TestNode.awaitPhase(two, NodePhase.JOINED);
			HttpResponse<String> left = post(two, "leave");
			assertThat(left.statusCode()).as(left.body()).isEqualTo(200);
			assertThat(JsonMapper.shared().readTree(left.body()).get("phase").asString()).isEqualTo("LEFT");
			TestNode.await("LEFT", () -> TestNode.cluster(one).view().count(MemberState.LEFT) == 1);
			assertThat(post(two, "rejoin").statusCode()).isEqualTo(200);
			assertThat(output).containsOnlyOnce("The user 'anonymous' has asked this node to leave")
				.containsOnlyOnce("The user 'anonymous' has asked this node to rejoin");
			TestNode.awaitAlive(one, 2);
			TestNode.awaitAlive(two, 2);
			assertThat(post(two, "dance").statusCode()).isEqualTo(400);
		}
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void aJobCanBeRunThroughAnInstanceThatDoesNotOwnIt(CapturedOutput output) throws Exception {
		try (ConfigurableApplicationContext one = TestNode.run(Nothing.class, "--gossip.node.name=one")) {
			List<Instant> runs = new CopyOnWriteArrayList<>();
			TestNode.cluster(one).jobs().scheduleAtFixedRate("report", Duration.ofDays(1), runs::add);
			TestNode.await("the scheduled run", () -> runs.size() == 1);
			try (ConfigurableApplicationContext two = TestNode.web(Web.class, TestNode.seed(one),
					"--management.endpoint.gossip.access=unrestricted", "--gossip.ownership.enabled=false")) {
				TestNode.cluster(two).jobs().scheduleAtFixedRate("report", Duration.ofDays(1), runs::add);
				TestNode.cluster(two).jobs().scheduleAtFixedRate("unowned", Duration.ofDays(1), runs::add);
				TestNode.await("the owner", () -> TestNode.node(two).diagnostics().jobs().get(0).owner() != null);
				assertAnswer(run(two, "report"), 200, "\"owner\":\"one\"}");
				TestNode.await("the extra run", () -> runs.size() == 2);
				assertAnswer(run(two, "unowned"), 503, "has no owner");
				assertAnswer(run(two, "other"), 400, "no job named 'other'");
				assertAnswer(post(two, "run"), 400, "must name the job");
				assertThat(output).contains("The user 'anonymous' has asked for a run of the job 'report'")
					.doesNotContain("the job 'other'");
			}
		}
	}

	private static void assertAnswer(HttpResponse<String> response, int status, String text) {
		assertThat(response.body()).contains(text);
		assertThat(response.statusCode()).isEqualTo(status);
	}

	private static HttpResponse<String> run(ConfigurableApplicationContext context, String job) throws Exception {
		return post(context, Map.of("action", "run", "job", job));
	}

	private static HttpResponse<String> post(ConfigurableApplicationContext context, String action) throws Exception {
		return post(context, Map.of("action", action));
	}

	private static HttpResponse<String> post(ConfigurableApplicationContext context, Map<String, String> body)
			throws Exception {
		String port = context.getEnvironment().getRequiredProperty("local.server.port");
		HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/actuator/gossip"))
			.header("Content-Type", "application/json")
			.POST(HttpRequest.BodyPublishers.ofString(JsonMapper.shared().writeValueAsString(body)))
			.build();
		return TestNode.HTTP.send(request, HttpResponse.BodyHandlers.ofString(StandardCharsets.UTF_8));
	}

	@Test
	void aMemberIsFoundByNameAndByIdAndElseIsNotFound() throws Exception {
		try (ConfigurableApplicationContext one = TestNode.web(Web.class, "--gossip.node.name=one")) {
			String id = TestNode.cluster(one).localMember().id().toString();
			JsonNode byName = JsonMapper.shared().readTree(TestNode.get(one, "/actuator/gossip/one").body());
			JsonNode byId = JsonMapper.shared().readTree(TestNode.get(one, "/actuator/gossip/" + id).body());
			assertThat(byName.get("id").asString()).isEqualTo(id);
			assertThat(byId.get("id").asString()).isEqualTo(id);
			assertThat(Instant.parse(byId.get("since").asString())).isBefore(Instant.now());
			assertThat(TestNode.get(one, "/actuator/gossip/nobody").statusCode()).isEqualTo(404);
		}
	}

	@Test
	void theViewOfAMemberIsComparedInWords() throws Exception {
		try (ConfigurableApplicationContext one = TestNode.web(Web.class, "--gossip.node.name=one");
				ConfigurableApplicationContext two = TestNode.run(Nothing.class, TestNode.seed(one),
						"--gossip.node.name=two")) {
			TestNode.awaitAlive(one, 2);
			TestNode.awaitAlive(two, 2);
			TestNode.await("equal views", () -> comparison(one, "two").path("equal").asBoolean());
			assertThat(comparison(one, "two").get("summary").asString())
				.isEqualTo("This node and two see the same members.");
			assertThat(comparison(one, "one").get("summary").asString()).startsWith("This is the node itself.");
			assertThat(comparison(one, "one").has("equal")).as("null values are left out").isFalse();
			JsonNode plain = JsonMapper.shared().readTree(TestNode.get(one, "/actuator/gossip/two").body());
			assertThat(plain.has("comparison")).isFalse();
			TestNode.node(two).leave();
			TestNode.await("LEFT", () -> TestNode.cluster(one).view().count(MemberState.LEFT) == 1);
			assertThat(comparison(one, "two").get("summary").asString())
				.isEqualTo("two cannot be asked: this node sees it as left.");
		}
	}

	private static JsonNode comparison(ConfigurableApplicationContext context, String member)
			throws IOException, InterruptedException {
		return JsonMapper.shared()
			.readTree(TestNode.get(context, "/actuator/gossip/" + member + "?compare=true").body())
			.path("comparison");
	}

	@Configuration(proxyBeanMethods = false)
	static class Nothing {

	}

	@Configuration(proxyBeanMethods = false)
	@EnableAutoConfiguration
	static class Web {

	}

}
