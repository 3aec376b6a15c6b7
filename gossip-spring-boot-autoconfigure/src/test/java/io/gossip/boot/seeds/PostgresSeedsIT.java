package io.gossip.boot.seeds;

import java.io.IOException;

import io.gossip.NodePhase;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.boot.revocation.PostgresServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;

@Tag("system")
class PostgresSeedsIT extends DatabaseServerContract {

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

}
