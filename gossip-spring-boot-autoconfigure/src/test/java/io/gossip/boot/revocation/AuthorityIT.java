package io.gossip.boot.revocation;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

import javax.sql.DataSource;

import io.gossip.GossipCluster.Subscription;
import io.gossip.boot.revocation.jdbc.JdbcAuthority;
import io.gossip.boot.revocation.zookeeper.ZooKeeperAuthority;
import io.gossip.revocation.Authority;
import io.gossip.revocation.Decisions;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.test.TestingServer;
import org.h2.jdbcx.JdbcConnectionPool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

import static org.assertj.core.api.Assertions.assertThat;

/** Checks that each authority keeps the contract. */
class AuthorityIT {

	/** Checks an authority that nobody has used yet. */
	private static void assertThatContractIsKept(Authority one, Authority other) throws Exception {
		assertThat(one.read()).isEqualTo(Decisions.NONE);
		Decisions first = Decisions.parse(1, "node-1\t2026-01-31T12:00:00Z\tAnn\tkey leaked, \u00fcber Nacht\n");
		assertThat(one.replace(Decisions.NONE, first)).isTrue();
		assertThat(other.read()).isEqualTo(first);
		assertThat(other.replace(Decisions.NONE, first)).as("the first decision is made already").isFalse();
		Decisions second = Decisions.parse(2, "x".repeat(Decisions.BYTES_MAX - 4) + "\n");
		assertThat(other.replace(first, second)).isTrue();
		assertThat(one.replace(first, second)).as("the expected version is replaced already").isFalse();
		assertThat(one.read()).isEqualTo(second);
	}

	@Test
	void anEmbeddedDatabaseKeepsTheContract() throws Exception {
		JdbcConnectionPool pool = JdbcConnectionPool.create("jdbc:h2:mem:contract", "sa", "");
		try {
			assertThatContractIsKept(new JdbcAuthority(pool, "test", true), new JdbcAuthority(pool, "test", false));
			assertThat(new JdbcAuthority(pool, "another cluster", false).read()).isEqualTo(Decisions.NONE);
		}
		finally {
			pool.dispose();
		}
	}

	@Test
	@Tag("gate")
	@EnabledIf(value = "io.gossip.boot.revocation.PostgresServer#isInstalled",
			disabledReason = "PostgreSQL is not installed, or this is not Linux")
	void postgresKeepsTheContract() throws Exception {
		try (PostgresServer server = PostgresServer.start()) {
			DataSource source = server.dataSource();
			assertThatContractIsKept(new JdbcAuthority(source, "test", true), new JdbcAuthority(source, "test", true));
		}
	}

	@Test
	void zooKeeperKeepsTheContractAndReportsChanges() throws Exception {
		try (TestingServer server = new TestingServer(); CuratorFramework client = client(server.getConnectString())) {
			Authority one = new ZooKeeperAuthority(client, "a/b");
			assertThat(one.read()).isEqualTo(Decisions.NONE);
			CountDownLatch reported = new CountDownLatch(1);
			Subscription subscription = one.watch(reported::countDown);
			one.read();
			Authority other = new ZooKeeperAuthority(client, "a/b");
			assertThatContractIsKept(other, one);
			assertThat(reported.await(30, TimeUnit.SECONDS)).isTrue();
			subscription.cancel();
		}
	}

	private static CuratorFramework client(String servers) {
		CuratorFramework client = ZooKeeperAuthority.client(servers);
		client.start();
		return client;
	}

}
