package io.gossip.boot.revocation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.regex.Pattern;

import javax.sql.DataSource;

import io.gossip.boot.revocation.jdbc.JdbcRevocationStore;
import io.gossip.config.GossipConfig;
import io.gossip.config.Settings;
import io.gossip.revocation.RevocationList;
import io.gossip.revocation.Revocations;
import io.gossip.simulator.Simulation;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the SQL that the documentation has for people on call. */
@Tag("system")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RevocationByHandIT {

	private static final Path GUIDE = Path.of("..", "gossip-spring-boot-starter", "docs", "revocation.md");

	private static final Duration INTERVAL_AND_MORE = Duration.ofSeconds(15);

	private final PostgresServer server = PostgresServer.start();

	private final DataSource database = this.server.dataSource();

	private final JdbcRevocationStore store = new JdbcRevocationStore(this.database, "default", true);

	RevocationByHandIT() throws IOException {
	}

	@BeforeEach
	void createEmptyTable() throws SQLException {
		this.store.read();
		execute("DELETE FROM gossip_revocations");
	}

	@AfterAll
	void stopServer() throws IOException {
		this.server.close();
	}

	@Test
	void theDocumentedSqlRevokesTheFirstNodeAndAnotherOne() throws Exception {
		revoke("orders-3");
		assertThat(this.store.read().revocations()).containsOnlyKeys("orders-3");
		revoke("orders-4");
		assertThat(this.store.read()).isEqualTo(RevocationList.parse(2, "orders-3\norders-4"));
	}

	@Test
	void revokingKeepsALastLineThatHasNoLineBreak() throws Exception {
		store("orders-2");
		revoke("orders-3");
		assertThat(this.store.read().revocations()).containsOnlyKeys("orders-2", "orders-3");
	}

	@ParameterizedTest
	@ValueSource(strings = { "orders-3", "\uFEFF orders-3 \r\n", "orders-3\n\norders-3\n",
			"orders-3\t2026-01-31T12:00:00Z\tAnn\tkey leaked\n" })
	void reinstatingRemovesEveryLineOfANodeAndNoOther(String lines) throws Exception {
		String others = "orders-30\nold-orders-3\norders-4\t2026-01-31T12:00:00Z\tAnn\torders-3";
		store(lines + "\n" + others);
		reinstate("orders-3");
		assertThat(this.store.read()).isEqualTo(RevocationList.parse(2, others));
	}

	@Test
	void deletingTheRowCountsAsALossUntilTheNodeIsRevokedAgainButReinstatingDoesNot() throws Exception {
		Simulation world = Simulation.builder()
			.nodes(1)
			.config(GossipConfig.builder().set(Settings.NODE_NAME, "orders-1").build())
			.build();
		Revocations revocations = new Revocations(world.node(0).gossipNode(), this.store);
		revoke("orders-3");
		revocations.start();
		world.node(0).start();
		execute("DELETE FROM gossip_revocations");
		world.run(INTERVAL_AND_MORE);
		assertThat(revocations.status().lost()).containsExactly("orders-3");
		revoke("orders-3");
		world.run(INTERVAL_AND_MORE);
		reinstate("orders-3");
		world.run(INTERVAL_AND_MORE);
		assertThat(revocations.isRevoked("orders-3")).isFalse();
		assertThat(revocations.status().lost()).isEmpty();
	}

	private void store(String text) throws SQLException {
		execute("INSERT INTO gossip_revocations VALUES ('default', 1, '" + text + "')");
	}

	private void revoke(String node) throws Exception {
		execute(documented("INSERT").replace("orders-3", node));
	}

	private void reinstate(String node) throws Exception {
		execute(documented("UPDATE").replace("orders-3", node));
	}

	private static String documented(String verb) throws IOException {
		Pattern block = Pattern.compile("```sql\\R(" + verb + "[^`]*)```");
		return block.matcher(Files.readString(GUIDE)).results().findFirst().orElseThrow().group(1);
	}

	private void execute(String sql) throws SQLException {
		try (Connection connection = this.database.getConnection();
				Statement statement = connection.createStatement()) {
			statement.execute(sql);
		}
	}

}
