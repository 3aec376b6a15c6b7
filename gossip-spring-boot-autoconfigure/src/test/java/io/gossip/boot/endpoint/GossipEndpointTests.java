package io.gossip.boot.endpoint;

import java.time.Duration;
import java.time.Instant;
import java.util.List;

import io.gossip.boot.autoconfigure.SimulatedApplications;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.config.Settings;
import io.gossip.simulator.Simulation;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests what the endpoint shows while the members of a simulated cluster change. */
class GossipEndpointTests {

	private static final String EXPOSED = "--management.endpoints.web.exposure.include=gossip";

	@AutoClose
	private final SimulatedApplications applications = new SimulatedApplications(Simulation.builder()
		.zones(2)
		.configure((node, config) -> config.set(Settings.SENTINELS, List.of("node-0", "node-1", "node-2"))
			.set(Settings.TOLERATED_PAUSE, Duration.ofMinutes(1))));

	private final ConfigurableApplicationContext one = this.applications.start(WithEndpoint.class, EXPOSED,
			"--gossip.endpoint.max-events=3");

	private final ConfigurableApplicationContext two = this.applications.start(WithEndpoint.class, EXPOSED);

	private static JsonNode json(ConfigurableApplicationContext context) {
		return json(context, null);
	}

	private static JsonNode json(ConfigurableApplicationContext context, @Nullable String known) {
		return PageServer.MAPPER.valueToTree(context.getBean(GossipEndpoint.class).gossip(known));
	}

	@Test
	void theViewsOfOneClusterHaveOneHash() {
		assertThat(json(this.one).get("viewHash")).isEqualTo(json(this.two).get("viewHash"));
	}

	@Test
	void theCauseOfAFailureIsShown() {
		this.applications.world().node(1).crash();
		this.applications.run(10);
		JsonNode json = json(this.one);
		JsonNode failed = json.get("events").get(0);
		assertThat(failed.get("kind").asString()).isEqualTo("Failed");
		assertThat(failed.get("member").asString()).isEqualTo("node-1");
		assertThat(failed.get("zone").asString()).isEqualTo("zone-1");
		assertThat(failed.get("accuser").asString()).isEqualTo("node-0");
		assertThat(failed.get("confirmations").isIntegralNumber()).isTrue();
		assertThat(failed.get("suspectedMillis").asLong()).isPositive();
		assertThat(Instant.parse(failed.get("time").asString())).isBefore(TestNode.node(this.one).services().now());
		assertThat(json.get("events").get(1).get("kind").asString()).isEqualTo("Suspected");
		// A node that becomes ready after it has joined causes an update.
		assertThat(json.get("events").get(2).get("kind").asString()).isIn("Joined", "Updated");
		assertThat(json.get("status").get("suspicionsPerMinute").asInt()).isOne();
		assertThat(json.get("queues").get("maxRumors").asInt()).isEqualTo(4096);
		assertThat(json.get("queues").get("oldestRumorMillis").isNumber()).isTrue();
		assertThat(json.get("queues").get("maxBroadcasts").asInt()).isEqualTo(256);
		assertThat(json.get("budgets")).hasSize(4);
		assertThat(json.get("budgets").get(0).get("traffic").asString()).isEqualTo("rumor");
		assertThat(json.get("budgets").get(0).get("bytesPerSecond").asLong()).isEqualTo(20 * 1024);
		assertThat(json.get("budgets").get(0).get("postponed").asLong()).isZero();
		assertThat(json.get("zones")).hasSize(2);
		assertThat(json.get("zones").get(1).get("members").get("FAILED").asInt()).isOne();
		assertThat(json.get("zones").get(0).get("name").asString()).isEqualTo("zone-0");
		assertThat(json.get("zones").get(0).get("reachable").asBoolean()).isTrue();

		this.applications.start(Object.class);
		JsonNode events = json(this.one).get("events");
		assertThat(events.get(0).get("member").asString()).isEqualTo("node-2");
		assertThat(events).as("the maximum number of events").hasSize(3);
	}

	@Test
	void whatDidNotChangeIsLeftOut() {
		String version = json(this.one).get("version").asString();
		JsonNode same = json(this.one, version);
		assertThat(same.has("members")).isFalse();
		assertThat(same.has("events")).isFalse();
		assertThat(same.get("zones")).as("their round trips change all the time").hasSize(2);
		assertThat(same.get("status").isObject()).isTrue();

		TestNode.cluster(this.two).putMetadata("colour", "green");
		this.applications.run(1);
		assertThat(json(this.one, version).has("members")).isTrue();
	}

	@Test
	void whoAccusesWhomAndWhoHoldsWhichViewIsShown() {
		JsonNode json = json(this.one);
		assertThat(json.at("/views/0/heardMillisAgo").has("node-1")).isTrue();
		assertThat(json.at("/views/0/viewHash")).isEqualTo(json.get("viewHash"));
		assertThat(json.at("/members/0").has("accusers")).isFalse();

		this.applications.world().node(1).pause(Duration.ofSeconds(15));
		this.applications.run(10);
		assertThat(json(this.one).at("/members/1/accusers/0").asString()).isEqualTo("node-0");
		this.applications.run(10);
	}

	@Test
	void theViewHashOfASentinelIsComparedWithOurs() {
		JsonNode heard = json(this.one).at("/sentinels/0");
		assertThat(heard.get("name").asString()).isEqualTo("node-1");
		assertThat(heard.get("equal").asBoolean()).isTrue();
		assertThat(heard.get("viewHash")).isEqualTo(json(this.two).get("viewHash"));
		assertThat(heard.get("divergent").asBoolean()).isFalse();
		JsonNode absent = json(this.one).at("/sentinels/1");
		assertThat(absent.get("name").asString()).as("a node is not its own sentinel").isEqualTo("node-2");
		assertThat(absent.get("equal").asBoolean()).isFalse();
		assertThat(absent.get("divergent").asBoolean()).isTrue();
		assertThat(absent.has("viewHash")).as("null values are left out").isFalse();
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(GossipEndpointAutoConfiguration.class)
	static class WithEndpoint {

	}

}
