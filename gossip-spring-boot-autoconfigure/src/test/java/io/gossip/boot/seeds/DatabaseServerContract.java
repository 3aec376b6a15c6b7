package io.gossip.boot.seeds;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.UnaryOperator;

import com.zaxxer.hikari.HikariDataSource;
import io.gossip.Address;
import io.gossip.NodePhase;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.boot.revocation.jdbc.JdbcRevocationStore;
import io.gossip.revocation.RevocationList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.context.ConfigurableApplicationContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/** Adds what must hold while somebody locks the library's tables on a database server. */
abstract class DatabaseServerContract extends JdbcSeedsContract {

	private static final Address ADDRESS = Address.parse("10.0.0.1:1");

	private static final RevocationList FIRST = RevocationList.parse(1, "orders-1\n");

	private static final RevocationList SECOND = RevocationList.parse(2, "orders-2\n");

	@AutoClose("shutdownNow")
	private final ExecutorService threads = Executors.newCachedThreadPool();

	/** Returns a statement that keeps readers out of a table until the session ends. */
	abstract String tableLock(String table);

	/** Returns a query for the number of sessions that wait for one of the tables. */
	abstract String waitingSessions();

	@AfterEach
	void dropRevocations() throws SQLException {
		execute("DROP TABLE IF EXISTS gossip_revocations");
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void noStatementKeepsWaitingForALockAndAllWorkAfterIt(boolean isTableLock) throws Exception {
		try (HikariDataSource pool = new HikariDataSource()) {
			pool.setJdbcUrl(url());
			SeedTable seeds = new SeedTable(pool, "shop", true);
			JdbcRevocationStore store = new JdbcRevocationStore(pool, "shop", true);
			seeds.refresh(ADDRESS, 1);
			store.replace(RevocationList.NONE, FIRST);
			List<Callable<Object>> uses = List.of(() -> seeds.refresh(ADDRESS, 1), () -> {
				seeds.delete(ADDRESS, 1);
				return null;
			}, () -> store.replace(FIRST, SECOND), () -> store.replace(RevocationList.NONE, SECOND), seeds::read,
					store::read);

			UnaryOperator<String> locking = isTableLock ? this::tableLock : "DELETE FROM "::concat;
			Connection onSeeds = uncommitted(locking.apply("gossip_seeds"));
			Connection onRevocations = uncommitted(locking.apply("gossip_revocations"));
			try (onSeeds; onRevocations) {
				// Locked rows can still be read.
				List<Future<Object>> results = this.threads.invokeAll(isTableLock ? uses : uses.subList(0, 4));
				TestNode.await("no waiting session", () -> count(waitingSessions()) == 0);
				assertThat(results).allSatisfy(
						(result) -> assertThat(catchThrowable(result::get)).hasMessageContaining("holds a lock"));
			}

			assertThat(store.read()).isEqualTo(FIRST);
			assertThat(store.replace(FIRST, SECOND)).isTrue();
			assertThat(seeds.read()).hasSize(1);
			seeds.delete(ADDRESS, 1);
			assertThat(seeds.read()).isEmpty();
		}
	}

	@Test
	void anInstanceThatStartsDuringALockJoinsAfterIt() throws Exception {
		ConfigurableApplicationContext running = start();
		ConfigurableApplicationContext late;
		Connection operator = uncommitted(tableLock("gossip_seeds"));
		try (operator) {
			late = start();
			assertThat(TestNode.node(late).phase()).isEqualTo(NodePhase.JOINING);
		}
		TestNode.awaitAlive(late, 2);
		TestNode.await("both rows", () -> withTable(SeedTable::read).size() == 2);
		assertThat(TestNode.relevantWarnings(running)).isEmpty();
	}

	/** Runs a statement in a transaction that lasts until the connection is closed. */
	private Connection uncommitted(String sql) throws SQLException {
		Connection connection = DriverManager.getConnection(url());
		connection.setAutoCommit(false);
		try (Statement statement = connection.createStatement()) {
			statement.execute(sql);
		}
		return connection;
	}

	private int count(String query) throws SQLException {
		try (Connection connection = DriverManager.getConnection(url());
				Statement statement = connection.createStatement();
				ResultSet result = statement.executeQuery(query)) {
			result.next();
			return result.getInt(1);
		}
	}

}
