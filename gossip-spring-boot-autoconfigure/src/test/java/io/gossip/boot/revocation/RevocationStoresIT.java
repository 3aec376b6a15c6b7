package io.gossip.boot.revocation;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.gossip.Subscription;
import io.gossip.boot.revocation.jdbc.JdbcRevocationStore;
import io.gossip.boot.revocation.zookeeper.ZooKeeperRevocationStore;
import io.gossip.revocation.RevocationList;
import io.gossip.revocation.RevocationStore;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.test.TestingServer;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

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
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> store.replace(RevocationList.NONE, RevocationList.NONE));
			assertThatExceptionOfType(SQLException.class).isThrownBy(store::read);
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
