package io.gossip.boot.endpoint;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

import io.gossip.Codec;
import io.gossip.Member;
import io.gossip.MemberEvent;
import io.gossip.Topic;
import io.gossip.boot.autoconfigure.SimulatedApplications;
import io.gossip.boot.health.GossipHealthAutoConfiguration;
import io.gossip.boot.metrics.GossipMetricsAutoConfiguration;
import io.gossip.config.AdvancedSettings;
import io.gossip.config.GossipConfig;
import io.gossip.config.InstanceStatus;
import io.gossip.config.Setting;
import io.gossip.config.Settings;
import io.gossip.simulator.LinkProfile;
import io.gossip.simulator.SimulatedNode;
import io.gossip.simulator.Simulation;
import io.gossip.simulator.SimulationBuilder;
import io.gossip.spi.Formats;
import io.gossip.testing.TestKeys;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.core.json.JsonReadFeature;
import tools.jackson.databind.JsonNode;

import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

/**
 * Causes conditions in a simulated cluster, and reads what the application on
 * {@code node-0} shows of them in health, in its meters and in the endpoint.
 */
class FiguresTests {

	@AutoClose
	private SimulatedApplications applications;

	private Simulation world;

	private ConfigurableApplicationContext context;

	private MeterRegistry registry;

	@Test
	void aFalseSuspicionIsNamedAndCountsForAMinute() {
		start(4, with(Settings.TOLERATED_PAUSE, Duration.ofSeconds(20)));
		long incarnation = json("/members/1/incarnation").asLong();
		Instant paused = now();
		node(1).pause(Duration.ofSeconds(15));
		run(10);
		assertThat(health()).containsEntry("suspected", List.of("node-1"))
			.containsEntry("suspicionsPerMinute", 1)
			.containsEntry("members", Map.of("alive", 3, "suspect", 1, "failed", 0, "left", 0));
		assertThat(meter("members", "state", "suspect")).isOne();
		assertThat(meters("suspicions", "suspicions.rate", "suspicions.refuted")).containsExactly(1.0, 1.0, 0.0);
		assertThat(meter("probe.timeouts")).isPositive();
		assertJson("/status", "{ suspicions: 1, suspicionsPerMinute: 1, suspicionsRefuted: 0 }");
		assertThat(time("/members/1/since")).isStrictlyBetween(paused, now())
			.isCloseTo(time("/events/0/time"), within(100, ChronoUnit.MILLIS));
		run(60);
		assertThat(health()).doesNotContainKey("suspected").containsEntry("suspicionsPerMinute", 0);
		assertThat(meter("members", "state", "suspect")).isZero();
		assertThat(meters("suspicions", "suspicions.rate", "suspicions.refuted")).containsExactly(1.0, 0.0, 1.0);
		assertJson("/status", "{ suspicions: 1, suspicionsPerMinute: 0, suspicionsRefuted: 1, failures: 0 }");
		assertThat(json("/members/1/incarnation").asLong()).isGreaterThan(incarnation)
			.isEqualTo(json("/events/0/incarnation").asLong());
	}

	@Test
	void membersThatFailOrLeaveAreCountedUntilTheyReturn() {
		start(8, Simulation.builder());
		node(2).leave();
		node(3).leave();
		run(10);
		node(1).vanish();
		run(10);
		assertThat(health()).containsEntry("members", Map.of("alive", 5, "suspect", 0, "failed", 1, "left", 2));
		assertThat(membersAliveFailedAndLeft()).containsExactly(5.0, 1.0, 2.0);
		assertJson("/events/0", "{ kind: 'Failed', id: '%s', viewHash: '%s' }", node(1).id(), hashOf(0));
		assertThat(json("/events/0/confirmations").asInt()).isBetween(1, 5);
		Stream.of(1, 2, 3).forEach((index) -> node(index).restart());
		run(10);
		assertThat(health()).doesNotContainKey("failed");
		assertThat(membersAliveFailedAndLeft()).containsExactly(8.0, 0.0, 0.0);
		assertThat(meters("failures", "failures.refuted")).containsExactly(1.0, 0.0);
	}

	private Stream<Double> membersAliveFailedAndLeft() {
		return Stream.of("alive", "failed", "left").map((state) -> meter("members", "state", state));
	}

	@Test
	void aNodeWithAFullTableDivergesUntilTheMemberThatItLacksHasLeft() {
		start(3, Simulation.builder()
			.configure((node, config) -> config.set(Settings.SENTINELS, List.of("node-1"))
				.set(AdvancedSettings.MAX_MEMBERS, (node.index() == 0) ? 3 : 4)));
		this.world.addNode().start();
		run(20);
		assertThat(health()).containsEntry("divergence", 1.0)
			.containsEntry("divergentPeers", 2)
			.containsEntry("viewHash", hashOf(0));
		assertThat(meters("view.divergence", "sentinels.divergent")).containsOnly(1.0);
		assertThat(meter("syncs")).isPositive();
		assertThat(meter("drops", "reason", "members-limit")).isPositive()
			.isEqualTo(number("/status/drops/members-limit"));
		assertJson("/status", "{ divergence: 1.0, divergentPeers: 2 }");
		assertJson("/views/1", "{ viewHash: '%s' }", hashOf(1));
		assertThat(number("/views/1/heardMillisAgo/node-1")).isBetween(1.0, 3000.0);
		assertJson("/sentinels/0", "{ viewHash: '%s', equal: false, divergent: true }", hashOf(1));
		assertThat(number("/sentinels/0/heardMillisAgo")).isBetween(10_000.0, 20_000.0);
		assertThat(number("/sentinels/0/matchedMillisAgo")).isBetween(10_000.0, 20_000.0);
		JsonNode comparison = PageServer.MAPPER.valueToTree(endpoint().member("node-1", true)).required("comparison");
		assertThat(comparison.required("equal").asBoolean()).isFalse();
		assertThat(comparison.required("summary").asString()).contains("disagree on 1 member");
		assertThat(comparison.required("differences")).singleElement().asString().contains("node-3");
		node(3).leave();
		run(10);
		assertThat(health()).containsEntry("divergence", 0.0).containsEntry("divergentPeers", 0);
		assertThat(meters("view.divergence", "sentinels.divergent")).containsOnly(0.0);
		assertJson("/status", "{ divergence: 0.0, divergentPeers: 0 }");
		assertJson("/sentinels/0", "{ equal: true, divergent: false, matchedMillisAgo: 0 }");
	}

	@Test
	void anIsolatedNodeCountsTheSilentMembersAndTheirReturn() {
		start(24, Simulation.builder());
		double attempts = meter("join.attempts");
		this.world.isolate(node(0));
		run(120);
		assertThat(meters("isolated", "partition.silent", "failures", "failures.refuted")).containsExactly(1.0, 23.0,
				23.0, 0.0);
		assertThat(health()).containsEntry("isolated", true)
			.containsEntry("failedNotShown", 3)
			.containsEntry("silentTogetherNotShown", 3);
		assertJson("/status", "{ isolated: true, failures: 23, failuresRefuted: 0 }");
		assertThat(json("/status/silentTogether")).hasSize(23);
		assertThat(json("/status/warnings")).isNotEmpty().hasSize((int) meter("warnings"));
		assertThat(json("/status/joinAttempts").asInt()).isGreaterThan(1).isEqualTo(health().get("joinAttempts"));
		assertThat(meter("join.attempts") - attempts).isCloseTo(number("/status/joinAttempts"), within(1.0));
		this.world.healAll();
		run(60);
		assertThat(meters("isolated", "partition.silent", "warnings", "failures.refuted")).containsExactly(0.0, 0.0,
				0.0, 23.0);
		assertThat(health()).containsEntry("isolated", false)
			.containsEntry("failuresRefuted", 23L)
			.doesNotContainKeys("failedNotShown", "silentTogether", "silentTogetherNotShown", "joinAttempts",
					"warnings");
		assertJson("/status",
				"{ isolated: false, silentTogether: [], warnings: [], joinAttempts: 0, failuresRefuted: 23 }");
	}

	@Test
	void aZoneIsNamedWhileItIsUnreachable() {
		start(18, Simulation.builder().zones(3).betweenZones(LinkProfile.ofLatency(Duration.ofMillis(40))));
		assertThat(json("/zones").findValues("roundTripMillis"))
			.anySatisfy((millis) -> assertThat(millis.asDouble()).isBetween(60.0, 100.0));
		this.world.cutZone(2);
		run(30);
		assertThat(meter("zones.unreachable")).isOne();
		assertThat(health()).containsEntry("unreachableZones", List.of("zone-2"));
		assertJson("/zones/2", "{ name: 'zone-2', reachable: false }");
		this.world.healAll();
		run(30);
		assertThat(meter("zones.unreachable")).isZero();
		assertThat(health()).doesNotContainKey("unreachableZones");
		assertJson("/zones/2", "{ reachable: true, members: { ALIVE: 6 } }");
	}

	@Test
	void aNodeMeasuresItsOwnPauseAndRecovers() {
		start(4, with(AdvancedSettings.MAX_LOCAL_HEALTH, 6));
		assertJson("/status", "{ maxLocalHealth: 6 }");
		double incarnation = number("/node/incarnation");
		node(0).pause(Duration.ofSeconds(8));
		run(8.1);
		assertThat(timer("stall").totalTime(TimeUnit.SECONDS)).isBetween(6.5, 8.1);
		assertThat(meter("self.refutations")).isOne();
		assertThat(number("/node/incarnation")).isGreaterThan(incarnation);
		assertThat(meter("local.health")).isPositive().isEqualTo(number("/status/localHealth"));
		assertThat(health()).containsEntry("localHealth", (int) meter("local.health") + " of 6");
		run(60);
		assertThat(meter("local.health")).isZero().isEqualTo(number("/status/localHealth"));
		assertThat(health()).containsEntry("localHealth", "0 of 6");
	}

	@Test
	void theLocalHealthScoreIsZeroWhileNobodyIsLeftToProbe() {
		start(2, Simulation.builder());
		node(0).pause(Duration.ofSeconds(8));
		run(8.1);
		assertThat(meter("local.health")).isPositive();
		node(1).leave();
		run(60);
		assertThat(meter("local.health")).isZero().isEqualTo(number("/status/localHealth"));
		assertThat(health()).containsEntry("localHealth", "0 of 8");
	}

	@Test
	void probesAndUpdatesAreCountedAndTimed() {
		start(12, Simulation.builder().withinZone(LinkProfile.ofLatency(Duration.ofMillis(20))));
		assertThat(meter("packets", "direction", "sent", "class", "probe")).isBetween(30.0, 200.0);
		assertThat(meter("data", "direction", "sent", "class", "probe")).isBetween(1_000.0, 50_000.0);
		assertThat(meter("packets", "direction", "received")).isBetween(30.0, 500.0);
		assertThat(meter("data", "direction", "received")).isBetween(1_000.0, 50_000.0);
		assertThat(timer("probe").mean(TimeUnit.MILLISECONDS)).isBetween(30.0, 50.0);
		double pushed = meter("updates", "source", "push");
		long timed = timer("convergence").count();
		for (int i = 0; i < 30; i++) {
			node(1).cluster().putMetadata("version", "v" + i);
			run(2);
		}
		assertThat(meter("updates", "source", "push")).as("a rumor can overtake a push")
			.isBetween(pushed + 20, pushed + 30);
		assertThat(timer("convergence").count()).isEqualTo(timed + 30);
		assertThat(meter("rumors.duplicate")).isPositive();
		assertThat(number("/spread/medianMillis")).isBetween(10.0, 100.0).isLessThan(number("/spread/p99Millis"));
		long late = timer("probe.indirect").count();
		this.world.blockUdp((from, to) -> to.index() == 0);
		run(10);
		assertThat(timer("probe.indirect").count()).isGreaterThan(late);
	}

	@Test
	void anUpdateIsQueuedUntilItHasBeenSentOftenEnough() {
		start(12, Simulation.builder());
		node(0).cluster().putMetadata("version", "2");
		run(0.02);
		assertThat(meters("rumors.queued", "rumors.oldest")).containsExactly(1.0, 0.02);
		assertJson("/queues", "{ rumors: 1, oldestRumorMillis: 20 }");
		run(30);
		assertThat(meters("rumors.queued", "rumors.oldest")).containsOnly(0.0);
		assertJson("/queues", "{ rumors: 0, oldestRumorMillis: 0 }");
	}

	@Test
	void messagesAreCountedInEachDirection() {
		start(2, Simulation.builder());
		Topic<String> own = topic(0);
		Topic<String> other = topic(1);
		double sent = meter("messages.sent");
		double received = meter("messages.received");
		own.send(node(1).cluster().localMember(), "tea");
		other.send(node(0).cluster().localMember(), "coffee");
		other.send(node(0).cluster().localMember(), "milk");
		run(1);
		assertThat(meters("messages.sent", "messages.received")).containsExactly(sent + 1, received + 2);
	}

	/** Messages are gossiped only among more than 65 members. */
	@Test
	@Tag("slow")
	void trafficBeyondItsBudgetIsPostponedAndGossipArrivesMoreThanOnce() {
		start(70, Simulation.builder().configure((node, config) -> {
			if (node.index() == 0) {
				config.set(AdvancedSettings.MAX_RUMOR_TRAFFIC, 2048)
					.set(AdvancedSettings.MAX_SYNC_TRAFFIC, 1024)
					.set(AdvancedSettings.MAX_SNAPSHOT_TRAFFIC, 65_536);
			}
		}));
		for (int i = 0; i < 20; i++) {
			for (int publisher = 0; publisher < 5; publisher++) {
				topic(publisher).publish("x".repeat(500));
			}
			node(i).cluster().putMetadata("note", "x".repeat(2000));
		}
		run(0.01);
		assertThat(number("/queues/broadcasts")).isBetween(1.0, 100.0);
		run(60);
		assertThat(number("/queues/broadcasts")).isZero();
		assertThat(meter("messages.duplicate")).isPositive();
		for (int i = 0; i < 30; i++) {
			this.world.addNode().start();
		}
		run(1);
		assertBudget(0, "rumor", 2048, "rumor-budget");
		assertBudget(1, "message", AdvancedSettings.MESSAGES_FACTOR * 2048, "message-budget");
		assertBudget(2, "bulk", 1024, "bulk-budget");
		assertBudget(3, "snapshot", 65_536, "snapshots-limit");
	}

	@Test
	void anUpdateThatNobodyGossipsArrivesByAntiEntropy() {
		start(3, Simulation.builder().configure((node, config) -> config.set(AdvancedSettings.MAX_SENDS, 0)));
		double before = meter("updates", "source", "anti-entropy");
		node(1).cluster().putMetadata("note", "x");
		run(60);
		assertThat(meter("updates", "source", "anti-entropy")).isGreaterThan(before);
	}

	private void assertBudget(int index, String traffic, long bytesPerSecond, String reason) {
		assertJson("/budgets/" + index, "{ traffic: '%s', bytesPerSecond: %s }", traffic, bytesPerSecond);
		assertThat(number("/budgets/" + index + "/postponed")).as(traffic)
			.isPositive()
			.isEqualTo(meter("drops", "reason", reason));
	}

	@Test
	void eventsQueueUpBehindASlowListenerAndItsExceptionIsCounted() {
		start(4, Simulation.builder()
			.configure((node, config) -> config.set(AdvancedSettings.MAX_QUEUED_EVENTS, 16)
				.set(AdvancedSettings.MAX_RUMORS, 500)
				.set(AdvancedSettings.MAX_QUEUED_BROADCASTS, 100)));
		List<Double> queued = new ArrayList<>();
		node(0).cluster().subscribe(MemberEvent.Left.class, (event) -> {
			for (int i = 1; i <= 20; i++) {
				node(2).cluster().putMetadata("version", "v" + i);
				run(2);
				if (i == 10) {
					queued.addAll(List.of(meter("events.queued"), number("/queues/events")));
				}
			}
			throw new IllegalStateException("planted");
		});
		node(1).leave();
		run(60);
		assertThat(queued).containsExactly(10.0, 10.0);
		assertThat(meters("events.queued", "listener.errors")).containsExactly(0.0, 1.0);
		assertThat(meter("events.coalesced")).isBetween(4.0, 19.0).isEqualTo(number("/queues/eventsCoalesced"));
		assertJson("/queues", "{ events: 0, maxEvents: 16, listenerErrors: 1, maxRumors: 500, maxBroadcasts: 100 }");
	}

	@Test
	void aJobIsOverdueWithoutAnOwnerAndThenRunsLate() {
		start(1, with(Settings.SERVICE, "shop"));
		node(0).gossipNode().setInstanceStatus(InstanceStatus.OUT_OF_SERVICE);
		node(0).cluster().ownership().watch("leader");
		Instant due = now().plusSeconds(10);
		node(0).cluster().jobs().schedule("report", (after) -> after.isBefore(due) ? due : null, (time) -> {
			run(2);
			throw new IllegalStateException("planted");
		});
		run(100);
		assertThat(meters("jobs.overdue", "jobs.runs", "jobs.failures")).containsExactly(90.0, 0.0, 0.0);
		assertJson("/jobs/0",
				"{ name: 'report', owner: null, awaitsInitialDelay: false, nextTime: '%s', overdueMillis: 90000 }",
				due);
		assertJson("/ownership", "{ eligibleInstances: 0 }");
		assertThat(json("/ownership/ineligibleReason").asString()).contains("out of service");
		node(0).gossipNode().setInstanceStatus(InstanceStatus.UP);
		run(30);
		assertThat(meters("jobs.overdue", "jobs.runs", "jobs.failures")).containsExactly(0.0, 1.0, 1.0);
		assertThat(timer("jobs.lateness").totalTime(TimeUnit.SECONDS)).isBetween(90.0, 120.0);
		assertJson("/jobs/0", "{ owner: 'node-0', nextTime: null, overdueMillis: 0 }");
		assertJson("/jobs/0/lastRun",
				"{ scheduledTime: '%s', durationMillis: 2000, instance: 'node-0', outcome: 'FAILED' }", due);
		assertThat(time("/jobs/0/lastRun/startTime")).isBetween(due.plusSeconds(90), now());
		assertJson("/ownership", "{ ineligibleReason: null, eligibleInstances: 1 }");
		assertJson("/ownership/keys/0", "{ key: 'leader', owner: 'node-0' }");
		node(0).cluster().jobs().scheduleAtFixedRate("warm-up", Duration.ofHours(1), Duration.ofHours(1), (time) -> {
		});
		run(1);
		assertJson("/jobs/1", "{ name: 'warm-up', awaitsInitialDelay: true }");
	}

	@Test
	void membersWithoutTheKeyAreCountedUntilTheyAreGone() {
		start(23, Simulation.builder().configure((node, config) -> {
			if (node.index() == 0) {
				config.set(Settings.KEY, TestKeys.KEY).set(Settings.ACCEPT_PLAINTEXT, true);
			}
		}));
		assertThat(meter("security.pending")).isEqualTo(22);
		assertThat(health().get("security")).asInstanceOf(InstanceOfAssertFactories.MAP)
			.containsEntry("acceptPlaintext", true)
			.containsEntry("pendingMembersNotShown", 2);
		assertJson("/security", "{ acceptPlaintext: true }");
		this.world.nodes().subList(1, 23).forEach(SimulatedNode::leave);
		run(10);
		assertThat(meter("security.pending")).isZero();
		assertThat(health().get("security")).asInstanceOf(InstanceOfAssertFactories.MAP)
			.containsEntry("pendingMembers", List.of())
			.doesNotContainKey("pendingMembersNotShown");
	}

	@Test
	void theNodeItsMembersAndTheirValuesAreIdentified() {
		start(2, with(Settings.CLUSTER, "shop").zones(2));
		int version = json("/members/1/contentVersion").asInt();
		Instant written = now();
		node(1).cluster().values().put("checkout", "on");
		node(1).cluster().putMetadata("version", "2");
		run(5);
		assertThat(health()).containsEntry("cluster", "shop").containsEntry("viewHash", hashOf(0));
		assertThat(meter("node", "gossip.cluster", "shop", "name", "node-0", "zone", "zone-0")).isOne();
		assertThat(Stream.of("joined", "joining").map((phase) -> meter("phase", "phase", phase))).containsExactly(1.0,
				0.0);
		assertJson("", "{ time: '%s', viewHash: '%s' }", now(), hashOf(0));
		assertIdentity("/node", node(0).cluster().localMember());
		assertIdentity("/members/1", node(1).cluster().localMember());
		assertThat(json("/members/1/contentVersion").asInt()).isGreaterThan(version);
		assertJson("/values/0", "{ key: 'checkout', value: 'on', writer: 'node-1' }");
		assertThat(time("/values/0/time")).isCloseTo(written, within(1, ChronoUnit.SECONDS));
	}

	private void assertIdentity(String path, Member member) {
		assertJson(path, "{ id: '%s', address: '%s', zone: '%s', startId: '%08x' }", member.id(), member.address(),
				member.zone().name(), member.startId());
	}

	private static <T> SimulationBuilder with(Setting<T> setting, T value) {
		return Simulation.builder().config(GossipConfig.builder().set(setting, value).build());
	}

	private void start(int size, SimulationBuilder builder) {
		this.world = builder.nodes(size).seedNodes(2).build();
		this.applications = new SimulatedApplications(this.world);
		this.context = this.applications.start(Monitored.class,
				"--management.endpoints.web.exposure.include=gossip,gossipvalues");
		this.registry = this.context.getBean(MeterRegistry.class);
		this.context.getBeansOfType(MeterBinder.class).values().forEach((binder) -> binder.bindTo(this.registry));
		for (int i = 1; i < size; i++) {
			node(i).gossipNode().start();
		}
		run(30);
	}

	private void run(double seconds) {
		this.applications.run(seconds);
	}

	private SimulatedNode node(int index) {
		return this.world.node(index);
	}

	private Topic<String> topic(int index) {
		return node(index).cluster().topic("prices", Codec.string());
	}

	private String hashOf(int index) {
		return Formats.viewHash(node(index).view().hash());
	}

	private Instant now() {
		return node(0).gossipNode().services().now();
	}

	private Map<String, Object> health() {
		return this.context.getBean("gossipHealthContributor", HealthIndicator.class).health().getDetails();
	}

	private Stream<Double> meters(String... names) {
		return Stream.of(names).map((name) -> meter(name));
	}

	private double meter(String name, String... tags) {
		return this.registry.get("gossip." + name).tags(tags).meter().measure().iterator().next().getValue();
	}

	private Timer timer(String name) {
		return this.registry.get("gossip." + name).timer();
	}

	private GossipEndpoint endpoint() {
		return this.context.getBean(GossipEndpoint.class);
	}

	private JsonNode json(String path) {
		return PageServer.MAPPER.valueToTree(endpoint().gossip(null)).requiredAt(path);
	}

	private double number(String path) {
		return json(path).doubleValue();
	}

	private Instant time(String path) {
		return Instant.parse(json(path).asString());
	}

	/** Compares the fields that are named, where null stands for an absent one. */
	@SuppressWarnings("AnnotateFormatMethod")
	private void assertJson(String path, String fields, Object... arguments) {
		JsonNode actual = json(path);
		PageServer.MAPPER.reader()
			.withFeatures(JsonReadFeature.ALLOW_SINGLE_QUOTES, JsonReadFeature.ALLOW_UNQUOTED_PROPERTY_NAMES)
			.readTree(fields.formatted(arguments))
			.forEachEntry((name, value) -> assertThat(String.valueOf(actual.get(name))).as(path + "/" + name)
				.isEqualTo(value.toString()));
	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration({ GossipEndpointAutoConfiguration.class, GossipHealthAutoConfiguration.class,
			GossipMetricsAutoConfiguration.class })
	static class Monitored {

		@Bean
		MeterRegistry registry() {
			return new SimpleMeterRegistry();
		}

	}

}
