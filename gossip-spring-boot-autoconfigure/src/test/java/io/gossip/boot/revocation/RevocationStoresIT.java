package io.gossip.boot.revocation;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.gossip.GossipException;
import io.gossip.Subscription;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.boot.revocation.jdbc.JdbcRevocationStore;
import io.gossip.boot.revocation.zookeeper.ZooKeeperRevocationStore;
import io.gossip.boot.seeds.MariaDbServer;
import io.gossip.revocation.RevocationList;
import io.gossip.revocation.RevocationStore;
import io.gossip.testing.ChildProcess;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.test.TestingServer;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mariadb.jdbc.MariaDbDataSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Checks that each store keeps the contract. */
class RevocationStoresIT {

	/** Checks a store that nobody has used yet. */
	private static void assertThatContractIsKept(RevocationStore one, RevocationStore other) throws Exception {
		assertThat(one.read()).isEqualTo(RevocationList.NONE);
		RevocationList first = RevocationList.parse(1,
				"node-1\t2026-01-31T12:00:00Z\tAnn\tkey leaked, \u00fcber Nacht\n");
		assertThat(one.replace(RevocationList.NONE, first)).isTrue();
		assertThat(other.read()).isEqualTo(first);
		assertThat(other.replace(RevocationList.NONE, first)).as("the first decision is made already").isFalse();
		RevocationList second = RevocationList.parse(2, "x".repeat(RevocationList.MAX_BYTES - 4) + "\n");
		assertThat(other.replace(first, second)).isTrue();
		assertThat(one.replace(first, second)).as("the expected version is replaced already").isFalse();
		assertThat(one.read()).isEqualTo(second);
	}

	@Test
	void anEmbeddedDatabaseKeepsTheContract() throws Exception {
		JdbcConnectionPool pool = JdbcConnectionPool.create("jdbc:h2:mem:contract", "sa", "");
		try {
			assertThatContractIsKept(new JdbcRevocationStore(pool, "test", true),
					new JdbcRevocationStore(pool, "test", false));
			assertThat(new JdbcRevocationStore(pool, "another cluster", false).read()).isEqualTo(RevocationList.NONE);
		}
		finally {
			pool.dispose();
		}
	}

	@Test
	void aTableThatGoesMissingAfterItWasReadIsNotCreatedAgain() throws Exception {
		try (HikariDataSource pool = new HikariDataSource()) {
			pool.setJdbcUrl("jdbc:h2:mem:dropped");
			JdbcRevocationStore store = new JdbcRevocationStore(pool, "test", true);
			assertThat(store.read()).isEqualTo(RevocationList.NONE);
			try (Connection connection = pool.getConnection(); Statement statement = connection.createStatement()) {
				statement.execute("DROP TABLE gossip_revocations");
			}
			assertThatExceptionOfType(GossipException.class)
				.isThrownBy(() -> store.replace(RevocationList.NONE, RevocationList.NONE))
				.withMessageStartingWith("Nothing was changed");
			assertThatExceptionOfType(SQLException.class).isThrownBy(store::read);
		}
	}

	@Test
	@Tag("system")
	void aTableWhoseRowsAreNotYetRestoredNeitherReinstatesAnybodyNorTakesAList() throws Exception {
		RevocationList list = RevocationList.parse(1, "orders-1\n");
		try (PostgresServer server = PostgresServer.start()) {
			server.newStore().replace(RevocationList.NONE, list);
			server.dumpAndEmpty();
			server.restore("pre-data");
			RevocationStore store = server.newStore();
			assertThatExceptionOfType(SQLException.class).isThrownBy(store::read)
				.withMessageContaining("no primary key");
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> store.replace(RevocationList.NONE, list));
			server.restore("data");
			assertThat(store.read()).isEqualTo(list);
			server.restore("post-data");
		}
	}

	@Test
	@Tag("system")
	void postgresKeepsTheContract() throws Exception {
		try (PostgresServer server = PostgresServer.start()) {
			DataSource source = server.dataSource();
			assertThatContractIsKept(new JdbcRevocationStore(source, "test", true),
					new JdbcRevocationStore(source, "test", true));
		}
	}

	@Test
	void zooKeeperKeepsTheContractAndReportsChanges() throws Exception {
		try (TestingServer server = new TestingServer(); CuratorFramework client = client(server.getConnectString())) {
			RevocationStore one = new ZooKeeperRevocationStore(client, "a/b");
			assertThat(one.read()).isEqualTo(RevocationList.NONE);
			CountDownLatch reported = new CountDownLatch(1);
			Subscription subscription = one.watch(reported::countDown);
			one.read();
			RevocationStore other = new ZooKeeperRevocationStore(client, "a/b");
			assertThatContractIsKept(other, one);
			assertThat(reported.await(30, TimeUnit.SECONDS)).isTrue();
			subscription.close();
		}
	}

	@Test
	@Tag("system")
	void aConflictUnderRepeatableReadCountsAsALostRace() throws Exception {
		try (PostgresServer server = PostgresServer.start();
				Connection rival = server.dataSource().getConnection();
				Statement statement = rival.createStatement()) {
			statement.execute("ALTER DATABASE postgres SET default_transaction_isolation = 'repeatable read'");
			RevocationStore store = new JdbcRevocationStore(server.dataSource(), "test", true);
			RevocationList first = RevocationList.parse(1, "orders-1");
			store.replace(RevocationList.NONE, first);
			rival.setAutoCommit(false);
			statement.execute("UPDATE gossip_revocations SET version = 2");
			FutureTask<Boolean> replaced = new FutureTask<>(() -> store.replace(first, RevocationList.parse(2, "")));
			new Thread(replaced).start();
			TestNode.await("the wait for the lock", () -> isWaitedFor(statement));
			rival.commit();
			assertThat(replaced.get(30, TimeUnit.SECONDS)).isFalse();
		}
	}

	private static boolean isWaitedFor(Statement statement) {
		try (ResultSet locks = statement.executeQuery("SELECT 1 FROM pg_locks WHERE NOT granted")) {
			return locks.next();
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	@Test
	@Tag("system")
	void whatMariaDbRefusesIsReportedAsNotChanged(@TempDir Path folder) throws Exception {
		ChildProcess
			.command("mariadb-install-db", "--no-defaults", "--datadir=" + folder,
					"--user=" + System.getProperty("user.name"), "--auth-root-authentication-method=normal")
			.run();
		try (MariaDbServer server = new MariaDbServer(folder);
				Connection admin = DriverManager.getConnection(server.url());
				Statement statement = admin.createStatement()) {
			RevocationStore store = new JdbcRevocationStore(new MariaDbDataSource(server.url()), "test", true);
			store.read();
			statement.execute("ALTER TABLE gossip_revocations CONVERT TO CHARACTER SET latin1");
			assertThatExceptionOfType(GossipException.class)
				.isThrownBy(() -> store.replace(RevocationList.NONE, RevocationList.parse(1, "a\t\t\told \u2192 new")))
				.withMessageStartingWith("Nothing was changed")
				.withMessageContaining("UTF-8");
			for (String sql : List.of("FLUSH PRIVILEGES", "DELETE FROM mysql.global_priv WHERE User = ''",
					"FLUSH PRIVILEGES", "CREATE USER reader", "GRANT SELECT ON gossip_revocations TO reader")) {
				statement.execute(sql);
			}
			RevocationStore reader = new JdbcRevocationStore(
					new MariaDbDataSource(server.url().replace("user=test", "user=reader")), "test", true);
			assertThatExceptionOfType(GossipException.class)
				.isThrownBy(() -> reader.replace(reader.read(), RevocationList.parse(1, "a")))
				.withMessageContaining("may only read");
		}
	}

	@Test
	void aMissingChrootIsNoEmptyList() throws Exception {
		try (TestingServer server = new TestingServer();
				CuratorFramework root = client(server.getConnectString());
				CuratorFramework client = client(server.getConnectString() + "/shop")) {
			RevocationStore store = new ZooKeeperRevocationStore(client, "test");
			assertThatExceptionOfType(GossipException.class).isThrownBy(store::read)
				.withMessageContainingAll("chroot", "/shop");
			root.create().forPath("/shop");
			assertThatContractIsKept(store, store);
		}
	}

	@Test
	void aZnodeWithoutDataUnderTheEncodedNameIsAnEmptyList() throws Exception {
		try (TestingServer server = new TestingServer(); CuratorFramework client = client(server.getConnectString())) {
			client.create().creatingParentsIfNeeded().forPath("/gossip/revocations/shop%3Aeu", null);
			RevocationStore store = new ZooKeeperRevocationStore(client, "shop:eu");
			assertThat(store.read()).isEqualTo(RevocationList.parse(1, ""));
			assertThat(store.replace(store.read(), RevocationList.parse(2, "orders-3"))).isTrue();
			assertThat(store.read().revocations()).containsOnlyKeys("orders-3");
		}
	}

	private static CuratorFramework client(String servers) {
		CuratorFramework client = ZooKeeperRevocationStore.client(servers);
		client.start();
		return client;
	}

}
