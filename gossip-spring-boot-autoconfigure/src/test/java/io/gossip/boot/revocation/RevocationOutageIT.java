package io.gossip.boot.revocation;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;

import io.gossip.config.WhenUnconfirmed;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/** Kills the real servers of the stores while nodes use them. */
@Tag("system")
class RevocationOutageIT {

	private static final Duration INTERVAL = Duration.ofSeconds(1);

	private static final Duration MAX_AGE = Duration.ofSeconds(5);

	@TempDir
	private Path folder;

	@Test
	void theListIsUnconfirmedWhilePostgresIsDownAndConfirmedAgainAfterwards() throws Exception {
		try (PostgresServer server = PostgresServer.start();
				RevocationFleet fleet = new RevocationFleet(server::newStore, INTERVAL, MAX_AGE, this.folder)) {
			fleet.startAlone(2, WhenUnconfirmed.SERVE);
			fleet.startAlone(1, WhenUnconfirmed.REFUSE);
			revoke(fleet, "node-0");

			server.kill();
			fleet.awaitAll((node) -> !node.status().confirmed());
			assertThat(fleet.node(1).isRefusing()).isFalse();
			assertThat(fleet.node(2).isRefusing()).isTrue();
			assertThat(fleet.restart(0).isRefusing()).as("a revoked node that restarts during the outage").isTrue();

			server.restart();
			fleet.awaitAll((node) -> node.status().confirmed());
			assertThat(fleet.node(2).isRefusing()).isFalse();

			restoreEmptyBackup(server);
			fleet.awaitAll((node) -> node.status().lost().equals(List.of("node-0")));
		}
	}

	@Test
	void revocationsSurviveTheLossOfTheZooKeeperLeaderAndOfAllServers() throws Exception {
		try (ZooKeeperEnsemble ensemble = new ZooKeeperEnsemble(this.folder);
				RevocationFleet fleet = new RevocationFleet(ensemble::newStore, INTERVAL, MAX_AGE, null)) {
			fleet.startTogether(3);
			revoke(fleet, "first");

			ensemble.killLeader();
			revoke(fleet, "second");

			ensemble.kill();
			fleet.awaitAll((node) -> !node.status().confirmed());

			ensemble.restart();
			fleet.awaitAll((node) -> node.status().confirmed());
			assertThat(fleet.node(0).status().list().revocations()).containsOnlyKeys("first", "second");
		}
	}

	private static void revoke(RevocationFleet fleet, String victim) {
		fleet.node(1).revoke(victim, "");
		fleet.awaitAll((node) -> node.isRevoked(victim));
	}

	private static void restoreEmptyBackup(PostgresServer server) throws SQLException {
		try (Connection connection = server.dataSource().getConnection();
				Statement statement = connection.createStatement()) {
			statement.executeUpdate("UPDATE gossip_revocations SET version = 0, decisions = ''");
		}
	}

}
