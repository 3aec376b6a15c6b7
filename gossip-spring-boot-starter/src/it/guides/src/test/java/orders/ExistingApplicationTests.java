package orders;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;

import com.zaxxer.hikari.HikariDataSource;
import io.gossip.GossipCluster;
import io.micrometer.core.instrument.MeterRegistry;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.cloud.client.loadbalancer.LoadBalanced;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.http.HttpHeaders;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RequestHeader;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.client.RestClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the recipes for a load-balanced client and a separate pool in an application that
 * already has clients and a configured pool.
 */
class ExistingApplicationTests {

	private static ConfigurableApplicationContext context;

	private static OwnClients clients;

	@BeforeAll
	static void start() {
		context = new SpringApplicationBuilder(OrdersApplication.class, OwnClients.class).profiles("jdbc-seeds", "separate-pool")
			.run("--server.port=0", "--gossip.seeds=", "--gossip.transport.bind-address=127.0.0.1", "--gossip.transport.port=0",
					"--gossip.leave.drain-delay=0s", "--gossip.security.allow-unencrypted=true",
					"--management.endpoint.health.show-details=always",
					"--spring.datasource.url=jdbc:h2:mem:existing;INIT=CREATE SCHEMA IF NOT EXISTS SHOP",
					"--spring.datasource.hikari.schema=SHOP", "--spring.datasource.hikari.pool-name=shop",
					"--spring.datasource.hikari.auto-commit=false", "--spring.datasource.hikari.minimum-idle=5",
					"--spring.datasource.hikari.connection-timeout=20000",
					"--spring.datasource.hikari.register-mbeans=true", "--spring.jmx.enabled=true");
		clients = context.getBean(OwnClients.class);
		Awaitility.await()
			.atMost(Duration.ofSeconds(60))
			.until(() -> !context.getBean(GossipCluster.class).view().instancesOf("orders").isEmpty());
	}

	@AfterAll
	static void stop() {
		context.close();
	}

	@Test
	void aClientOfAnExternalHostStillReachesIt() {
		assertThat(get(clients.external, local("/authorization"))).isEqualTo("Bearer external");
	}

	@Test
	void noClientSendsTheHeadersOfAnother() {
		assertThat(get(clients.withToken, "http://orders/authorization")).isEqualTo("Bearer internal");
		assertThat(get(clients.anonymous, "http://orders/authorization")).isEqualTo("none");
	}

	@Test
	void aLoadBalancedClientIsStillConfiguredBySpringBoot() {
		get(clients.anonymous, "http://orders/quote");
		assertThat(context.getBean(MeterRegistry.class).find("http.client.requests").tag("uri", "/quote").timer()).isNotNull();
	}

	@Test
	void theSeedsUseAPoolOfTheirOwnWithTheSchemaOfTheApplication() {
		Map<String, HikariDataSource> pools = context.getBeansOfType(HikariDataSource.class);
		assertThat(pools.values()).extracting(HikariDataSource::getPoolName).containsExactlyInAnyOrder("shop", "gossip");
		assertThat(pools.get("gossipDataSource").isRunning()).isTrue();
		assertThat(pools.get("gossipDataSource").isAutoCommit()).as("in PostgreSQL, a rollback would undo the schema").isTrue();
		assertThat(context.getBean(JdbcTemplate.class)
			.queryForList("SELECT table_schema FROM information_schema.tables WHERE table_name = 'GOSSIP_SEEDS'", String.class))
			.containsExactly("SHOP");
	}

	/** Spring exports the pool too, and fails the start if Hikari has been faster. */
	@Test
	void onlyTheApplicationsPoolRegistersItselfWithJmx() {
		assertThat(context.getBeansOfType(HikariDataSource.class).values()).filteredOn(HikariDataSource::isRegisterMbeans)
			.extracting(HikariDataSource::getPoolName)
			.containsExactly("shop");
	}

	/** Hikari sets this when a pool starts, so the pool that starts last decides. */
	@Test
	void theSeparatePoolLeavesTheLoginTimeoutOfTheJvmAsTheApplicationsPoolSetsIt() {
		assertThat(DriverManager.getLoginTimeout()).isEqualTo(20);
	}

	@Test
	void healthStaysUpWhileAStatementOccupiesAConnectionOfTheSeparatePool() throws SQLException {
		try (Connection occupied = context.getBean("gossipDataSource", HikariDataSource.class).getConnection()) {
			assertThat(get(RestClient.create(), local("/actuator/health/db"))).contains("gossipDataSource").doesNotContain("DOWN");
		}
	}

	private static String local(String path) {
		return "http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port") + path;
	}

	private static String get(RestClient client, String uri) {
		return client.get().uri(uri).retrieve().body(String.class);
	}

	@RestController
	static class OwnClients {

		private final RestClient external;

		private final RestClient withToken;

		private final RestClient anonymous;

		OwnClients(RestClient.Builder external, @LoadBalanced RestClient.Builder withToken,
				@LoadBalanced RestClient.Builder anonymous) {
			this.external = external.defaultHeader(HttpHeaders.AUTHORIZATION, "Bearer external").build();
			this.withToken = withToken.defaultHeader(HttpHeaders.AUTHORIZATION, "Bearer internal").build();
			this.anonymous = anonymous.build();
		}

		@GetMapping("/authorization")
		String authorization(@RequestHeader(name = HttpHeaders.AUTHORIZATION, defaultValue = "none") String header) {
			return header;
		}

	}

}
