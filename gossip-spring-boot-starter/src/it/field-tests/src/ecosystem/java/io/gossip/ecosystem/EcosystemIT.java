package io.gossip.ecosystem;

import java.util.List;
import java.util.Set;

import io.gossip.Member;
import io.gossip.ServiceMetadata;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

/** Tests the library with the real gateway, config client and Spring Boot Admin. */
@Tag("system")
class EcosystemIT {

	private static final String ROUTE = "--spring.cloud.gateway.server.webflux.routes[0].";

	private static final String[] GATEWAY = { "--spring.main.web-application-type=reactive", ROUTE + "id=quotes",
			ROUTE + "uri=lb://QUOTES", ROUTE + "predicates[0]=Path=/who" };

	@AutoClose
	private final Fleet fleet = new Fleet();

	@Test
	void aGatewaySpreadsCallsOverTheInstancesOfBothRegistries() {
		this.fleet.startEureka(Fleet.TUNED.stream().filter((setting) -> !setting.contains("expiration")).toList());
		List<Fleet.Instance> callees = List.of(this.fleet.callee("old", Set.of(Library.EUREKA_CLIENT)).ready(),
				this.fleet.callee("both", Set.of(Library.EUREKA_CLIENT, Library.GOSSIP)).ready(),
				this.fleet.callee("new", Set.of(Library.GOSSIP)).ready());
		Fleet.Instance gateway = this.fleet
			.start("gateway", "gateway", Applications.Plain.class,
					Set.of(Library.GATEWAY, Library.LOAD_BALANCER, Library.EUREKA_CLIENT, Library.GOSSIP), GATEWAY)
			.ready();
		try (Load load = new Load(gateway)) {
			load.awaitCallees(callees);
			assertThat(load.next(300).values()).hasSize(3).allMatch((count) -> count >= 80 && count <= 120);
		}
		assertThat(gateway.log())
			.contains("'quotes' come from Spring Cloud Eureka Reactive Discovery Client, and gossip");
	}

	@Test
	void aGatewayWithoutALoadBalancerComplainsOnlyIfARouteNeedsOne() {
		Set<Library> libraries = Set.of(Library.GATEWAY, Library.GOSSIP);
		assertThat(this.fleet.start("routes", "gateway", Applications.Plain.class, libraries, GATEWAY).failure())
			.contains("APPLICATION FAILED TO START", "is 'lb://QUOTES'", "spring-cloud-starter-loadbalancer");
		assertThat(this.fleet.start("code", "gateway", Applications.Plain.class, libraries, GATEWAY[0])
			.ready()
			.get("/actuator/health")).doesNotContain("spring-cloud-starter-loadbalancer");
	}

	@Test
	void adminShowsACrashedInstanceAsOfflineAndForgetsOneThatHasLeft() {
		Fleet.Instance crashing = this.fleet.callee("crashing", Set.of(Library.GOSSIP)).ready();
		Fleet.Instance leaving = this.fleet.callee("leaving", Set.of(Library.GOSSIP)).ready();
		Fleet.Instance admin = this.fleet
			.start("admin", "admin", Applications.Admin.class, Set.of(Library.ADMIN, Library.GOSSIP),
					"--spring.boot.admin.discovery.ignored-services=admin")
			.ready();
		awaitStatuses(admin, "UP", "UP");
		crashing.process().kill();
		await().atMost(Fleet.MAX_WAIT).until(() -> admin.log().contains(" failed: "));
		leaving.stop();
		awaitStatuses(admin, "OFFLINE");
		assertThat(admin.get("/instances")).contains(crashing.uri("/actuator/health").toString());
	}

	private static void awaitStatuses(Fleet.Instance admin, String... statuses) {
		await().atMost(Fleet.MAX_WAIT)
			.untilAsserted(() -> assertThat(JsonMapper.shared().readTree(admin.get("/instances")))
				.map((instance) -> instance.at("/statusInfo/status").asString())
				.containsExactly(statuses));
	}

	@Test
	void discoveryFirstConfigurationIsExplained() {
		assertThat(this.fleet
			.start("client", "quotes", Applications.Plain.class, Set.of(Library.CONFIG_CLIENT, Library.GOSSIP),
					"--spring.cloud.config.discovery.enabled=true", "--spring.config.import=configserver:")
			.failure()).contains("APPLICATION FAILED TO START", "gossip cannot find the config server");
	}

	@Test
	void aWarPublishesThePortOfItsTomcat() {
		Fleet.Instance war = this.fleet.start("war", "quotes", Applications.War.class, Set.of(Library.GOSSIP)).ready();
		await().atMost(Fleet.MAX_WAIT).until(() -> !this.fleet.cluster().view().instancesOf("quotes").isEmpty());
		Member member = this.fleet.cluster().view().instancesOf("quotes").get(0);
		assertThat(member.uri()).isEqualTo(war.uri(""));
		assertThat(member.metadata()).containsEntry(ServiceMetadata.MANAGEMENT_PATH, "/shop/actuator");
		assertThat(war.get("/shop/who")).isEqualTo("war");
	}

}
