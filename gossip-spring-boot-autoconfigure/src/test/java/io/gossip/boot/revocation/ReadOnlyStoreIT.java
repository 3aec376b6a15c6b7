package io.gossip.boot.revocation;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

import io.gossip.GossipException;
import io.gossip.boot.revocation.jdbc.JdbcRevocationStore;
import io.gossip.boot.revocation.zookeeper.ZooKeeperRevocationStore;
import io.gossip.node.GossipNode;
import io.gossip.revocation.RevocationList;
import io.gossip.revocation.RevocationStore;
import io.gossip.revocation.Revocations;
import io.gossip.simulator.Simulation;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.test.TestingServer;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.apache.zookeeper.server.auth.DigestAuthenticationProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

import org.springframework.boot.actuate.endpoint.SecurityContext;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** In the documented setup, an instance reads the list but cannot reinstate itself. */
class ReadOnlyStoreIT {

	private static void assertThatItOnlyReads(RevocationStore store) throws Exception {
		RevocationList list = store.read();
		assertThat(list.revocations()).containsOnlyKeys("orders-3");
		assertThatExceptionOfType(GossipException.class)
			.isThrownBy(() -> store.replace(list, RevocationList.parse(list.version() + 1, "")))
			.withMessageContaining("Nothing was changed, because this instance may only read");
		assertThatTheEndpointAuditsNoChange(store);
		assertThat(store.read()).isEqualTo(list);
	}

	private static void assertThatTheEndpointAuditsNoChange(RevocationStore store) {
		Simulation world = Simulation.builder().nodes(1).build();
		GossipNode node = world.node(0).gossipNode();
		List<Object> events = new ArrayList<>();
		try (Revocations revocations = new Revocations(node, store)) {
			revocations.start();
			world.node(0).start();
			RevocationsEndpoint endpoint = new RevocationsEndpoint(revocations, node.cluster(), events::add);
			assertThat(List.of(endpoint.revoke(SecurityContext.NONE, "orders-4", null),
					endpoint.reinstate(SecurityContext.NONE, "orders-3")))
				.allSatisfy((answer) -> {
					assertThat(answer.getStatus()).isEqualTo(503);
					assertThat(answer.getBody()).asString().contains("may only read");
				});
		}
		assertThat(events).isEmpty();
	}

	@Test
	@Tag("system")
	void aPostgresRoleWithSelectAloneReadsButCannotWrite() throws Exception {
		try (PostgresServer server = PostgresServer.start();
				Connection connection = server.dataSource().getConnection();
				Statement statement = connection.createStatement()) {
			JdbcRevocationStore admin = new JdbcRevocationStore(server.dataSource(), "default", true);
			admin.replace(RevocationList.NONE, RevocationList.parse(1, "orders-3"));
			statement.execute("REVOKE CREATE ON SCHEMA public FROM PUBLIC; CREATE ROLE orders LOGIN");
			statement.execute("GRANT SELECT ON gossip_revocations TO orders");
			PGSimpleDataSource reader = new PGSimpleDataSource();
			reader.setURL(server.url().replace("user=test", "user=orders"));
			assertThatItOnlyReads(new JdbcRevocationStore(reader, "default", true));
		}
	}

	@Test
	void aZooKeeperClientWithoutCredentialsReadsButCannotWrite() throws Exception {
		List<ACL> acl = new ArrayList<>(ZooDefs.Ids.READ_ACL_UNSAFE);
		acl.add(new ACL(ZooDefs.Perms.ALL,
				new Id("digest", DigestAuthenticationProvider.generateDigest("admin:secret"))));
		try (TestingServer server = new TestingServer();
				CuratorFramework admin = ZooKeeperRevocationStore.client(server.getConnectString());
				CuratorFramework instance = ZooKeeperRevocationStore.client(server.getConnectString())) {
			admin.start();
			instance.start();
			admin.blockUntilConnected();
			instance.blockUntilConnected();
			admin.getZookeeperClient()
				.getZooKeeper()
				.addAuthInfo("digest", "admin:secret".getBytes(StandardCharsets.UTF_8));
			for (String path : List.of("/gossip", "/gossip/revocations", "/gossip/revocations/default")) {
				admin.create().withACL(acl).forPath(path, new byte[0]);
			}
			RevocationStore writer = new ZooKeeperRevocationStore(admin, "default");
			assertThat(writer.replace(writer.read(), RevocationList.parse(2, "orders-3"))).isTrue();
			assertThatItOnlyReads(new ZooKeeperRevocationStore(instance, "default"));
			assertThatException().isThrownBy(() -> instance.delete().forPath("/gossip/revocations/default"))
				.withMessageContaining("NoAuth");
		}
	}

}
