package io.gossip.boot.seeds;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import com.zaxxer.hikari.HikariDataSource;
import io.gossip.Address;
import io.gossip.NodePhase;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.testing.TestKeys;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.context.ApplicationContextInitializer;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

import static org.assertj.core.api.Assertions.assertThat;

/** What seeds from the database must do with each kind of database. */
abstract class JdbcSeedsContract {

	private final List<ConfigurableApplicationContext> contexts = new CopyOnWriteArrayList<>();

	abstract String url();

	@AfterEach
	void cleanUp() throws SQLException {
		this.contexts.forEach(ConfigurableApplicationContext::close);
		execute("DROP TABLE IF EXISTS gossip_seeds");
	}

	void execute(String sql) throws SQLException {
		try (Connection connection = DriverManager.getConnection(url());
				Statement statement = connection.createStatement()) {
			statement.execute(sql);
		}
	}

	/** Starts an application that would wait for a silent seed for longer than a test. */
	ConfigurableApplicationContext start(String... arguments) {
		return start((context) -> {
		}, arguments);
	}

	private ConfigurableApplicationContext start(ApplicationContextInitializer<?> initializer, String... arguments) {
		ConfigurableApplicationContext context = TestNode.application(WithDatabase.class)
			.properties("test.url=" + url(), "gossip.security.key=" + TestKeys.KEY, "gossip.cluster=shop",
					"gossip.jdbc-seeds.enabled=true", "gossip.jdbc-seeds.initialize-schema=true",
					"gossip.join.timeout=1h")
			.web(WebApplicationType.NONE)
			.initializers(initializer)
			.run(arguments);
		this.contexts.add(context);
		return context;
	}

	<T> T withTable(TableWork<T> work) throws Exception {
		try (HikariDataSource pool = new HikariDataSource()) {
			pool.setJdbcUrl(url());
			return work.apply(new SeedTable(pool, "shop", true));
		}
	}

	static String unusedAddress() throws IOException {
		try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			return "127.0.0.1:" + socket.getLocalPort();
		}
	}

	@Test
	void instancesThatStartTogetherOnRandomPortsFormOneClusterAndRemoveTheirRows() throws Exception {
		// Two applications must not configure the logging of one JVM at the same time.
		// They do that in turn, and then create their beans together.
		CompletableFuture<ConfigurableApplicationContext> other = new CompletableFuture<>();
		CompletableFuture<Void> prepared = new CompletableFuture<>();
		ConfigurableApplicationContext one = start((first) -> CompletableFuture
			.anyOf(prepared, other.completeAsync(() -> start((second) -> prepared.complete(null)),
					(task) -> new Thread(task).start()))
			.join());

		TestNode.awaitAlive(one, 2);
		TestNode.awaitAlive(other.join(), 2);
		assertThat(TestNode.relevantWarnings(one)).isEmpty();

		other.join().close();
		assertThat(withTable(SeedTable::read))
			.containsExactly(new SeedTable.Row(TestNode.cluster(one).localMember().address(), false));
	}

	@Test
	void rowsExpireByTheClockOfTheDatabaseAndAreDeletedLongAfterThat() throws Exception {
		Address ancient = Address.parse("10.0.0.1:1");
		Address expired = Address.parse("10.0.0.2:1");
		Address back = Address.parse("10.0.0.3:1");
		Address added = Address.parse("10.0.0.4:1");
		List<SeedTable.Row> rows = withTable((table) -> {
			table.refresh(ancient, 1);
			table.refresh(expired, 1);
			table.refresh(back, 1);
			execute("UPDATE gossip_seeds SET refreshed = refreshed - " + SeedTable.EXPIRY.plusSeconds(1).toSeconds());
			execute("UPDATE gossip_seeds SET refreshed = refreshed - " + SeedTable.RETENTION.toSeconds()
					+ " WHERE address = '10.0.0.1:1'");
			execute("INSERT INTO gossip_seeds VALUES ('another', '10.0.0.5:1', 9999999999, 1)");
			table.refresh(back, 1);
			table.refresh(added, 1);
			return table.read();
		});

		assertThat(rows).containsExactlyInAnyOrder(new SeedTable.Row(expired, true), new SeedTable.Row(back, false),
				new SeedTable.Row(added, false));
	}

	@Test
	void aProcessNoticesThatAnotherHasWrittenItsRowAndDeletesOnlyItsOwn() throws Exception {
		Address address = Address.parse("172.17.0.2:7946");
		List<SeedTable.Row> rows = withTable((table) -> {
			assertThat(table.refresh(address, 1)).isFalse();
			assertThat(table.refresh(address, 1)).isFalse();
			assertThat(table.refresh(address, -2)).isTrue();
			table.delete(address, 1);
			return table.read();
		});
		assertThat(rows).hasSize(1);
	}

	@Test
	void aMissingTableIsReportedWithItsRemedyUntilItExists() throws Exception {
		ConfigurableApplicationContext context = start("--gossip.jdbc-seeds.initialize-schema=false");
		assertThat(TestNode.relevantWarnings(context)).singleElement()
			.asString()
			.contains("gossip_seeds does not exist",
					"unless you use Flyway, set gossip.jdbc-seeds.initialize-schema=true");
		assertThat(TestNode.node(context).phase()).isEqualTo(NodePhase.JOINING);

		withTable(SeedTable::read);

		TestNode.awaitPhase(context, NodePhase.JOINED);
		assertThat(TestNode.relevantWarnings(context)).isEmpty();
	}

	interface TableWork<T> {

		T apply(SeedTable table) throws SQLException;

	}

	@Configuration(proxyBeanMethods = false)
	@ImportAutoConfiguration(GossipJdbcSeedsAutoConfiguration.class)
	static class WithDatabase {

		@Bean
		HikariDataSource dataSource(Environment environment) {
			HikariDataSource pool = new HikariDataSource();
			pool.setJdbcUrl(environment.getRequiredProperty("test.url"));
			return pool;
		}

	}

}
