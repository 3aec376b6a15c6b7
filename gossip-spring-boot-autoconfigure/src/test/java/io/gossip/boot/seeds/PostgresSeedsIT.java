package io.gossip.boot.seeds;

import java.io.IOException;
import java.sql.SQLException;

import io.gossip.Address;
import io.gossip.NodePhase;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.boot.revocation.PostgresServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.jdbc.datasource.SingleConnectionDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

@Tag("system")
class PostgresSeedsIT extends DatabaseServerContract {

	private static final Address ADDRESS = Address.parse("10.0.0.1:1");

	private static PostgresServer server;

	@BeforeAll
	static void startServer() throws IOException {
		server = PostgresServer.start();
	}

	@AfterAll
	static void stopServer() throws IOException {
		server.close();
	}

	@Override
	String url() {
		return server.url();
	}

	@Override
	String tableLock(String table) {
		return "ALTER TABLE " + table + " ADD COLUMN note TEXT";
	}

	@Override
	String waitingSessions() {
		return "SELECT COUNT(*) FROM pg_stat_activity WHERE wait_event_type = 'Lock'";
	}

	@Test
	void aRunningClusterOutlivesItsDatabaseAndRegistersAgain() throws Exception {
		ConfigurableApplicationContext one = start();
		ConfigurableApplicationContext two = start();
		TestNode.awaitAlive(one, 2);
		execute("DELETE FROM gossip_seeds");

		server.kill();
		ConfigurableApplicationContext three = start();
		TestNode.cluster(one).values().put("flag", "on");
		TestNode.await("the value", () -> TestNode.cluster(two).values().get("flag").isPresent());
		assertThat(TestNode.relevantWarnings(one)).isEmpty();
		assertThat(TestNode.node(three).phase()).isEqualTo(NodePhase.JOINING);

		server.restart();
		TestNode.awaitAlive(three, 3);
		TestNode.await("all rows", () -> withTable(SeedTable::read).size() == 3);
	}

	/** The start ID 1 is that of the running instance, and 2 that of its successor. */
	@ParameterizedTest
	@ValueSource(ints = { 1, 2 })
	void anInstanceWhoseAddressIsInTheDumpWaitsForTheRowsOfARestore(int startId) throws Exception {
		SeedTable running = newTable();
		running.refresh(ADDRESS, 1);
		SeedTable table = (startId == 1) ? running : newTable();
		server.dumpAndEmpty();
		server.restore("pre-data");
		Throwable early = catchThrowable(() -> table.refresh(ADDRESS, startId));
		server.restore("data");
		table.refresh(ADDRESS, startId);
		server.restore("post-data");

		assertThat(early).hasMessageContaining("ALTER TABLE gossip_seeds ADD PRIMARY KEY (cluster_name, address)");
		assertThat(table.read()).extracting(SeedTable.Row::address).containsExactly(ADDRESS);
	}

	@Test
	void anInstanceThatStartsBeforeTheRowsAreRestoredJoinsAfterwards() throws Exception {
		start();
		server.dumpAndEmpty();
		server.restore("pre-data");
		ConfigurableApplicationContext late = start();
		assertThat(TestNode.node(late).phase()).isEqualTo(NodePhase.JOINING);

		server.restore("data", "post-data");
		TestNode.awaitAlive(late, 2);
	}

	@Test
	void instancesFindEachOtherInATableWithRowsButNoKey() throws Exception {
		ConfigurableApplicationContext first = start();
		execute("ALTER TABLE gossip_seeds DROP CONSTRAINT gossip_seeds_pkey");
		TestNode.awaitAlive(start(), 2);
		first.close();
		TestNode.awaitAlive(start(), 2);
	}

	@Test
	void aTableThatHasVanishedIsLeftToTheRestoreEvenIfTheNodeIsRestarted() throws Exception {
		ConfigurableApplicationContext context = start();
		server.dumpAndEmpty();
		context.stop();
		context.start();
		assertThat(TestNode.relevantWarnings(context)).singleElement()
			.asString()
			.contains("gossip_seeds does not exist", "Restore it")
			.doesNotContain("initialize-schema=true");

		server.restore();
		TestNode.awaitPhase(context, NodePhase.JOINED);
		assertThat(TestNode.relevantWarnings(context)).isEmpty();
	}

	@Test
	void aTableThatHasOnlyRefusedItsStatementsIsLeftToTheRestoreToo() throws Exception {
		newTable().read();
		execute("ALTER TABLE gossip_seeds DROP COLUMN start_id");
		SeedTable table = newTable();
		assertThat(catchThrowable(() -> table.refresh(ADDRESS, 1))).hasMessageContaining("start_id");
		server.dumpAndEmpty();
		assertThat(catchThrowable(table::read)).hasMessageContaining("does not exist");
		server.restore();
	}

	@Test
	void aFirstDeploymentCreatesTheTableAfterItHasLostItsConnection() throws Exception {
		try (SingleConnectionDataSource source = new SingleConnectionDataSource(url() + "&ApplicationName=lost",
				true)) {
			SeedTable table = new SeedTable(source, "shop", true);
			source.initConnection();
			execute("SELECT pg_terminate_backend(pid, 60000) FROM pg_stat_activity WHERE application_name = 'lost'");
			assertThat(catchThrowable(table::read)).isInstanceOf(SQLException.class);
			source.resetConnection();
			assertThat(table.read()).isEmpty();
		}
	}

	private SeedTable newTable() {
		return new SeedTable(new DriverManagerDataSource(url()), "shop", true);
	}

}
