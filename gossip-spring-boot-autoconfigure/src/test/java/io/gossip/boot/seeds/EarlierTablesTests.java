package io.gossip.boot.seeds;

import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

import io.gossip.Address;
import io.gossip.boot.revocation.jdbc.JdbcRevocationStore;
import io.gossip.revocation.Revocation;
import io.gossip.revocation.RevocationList;
import io.gossip.revocation.RevocationStore;
import io.gossip.testing.Golden;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Uses the tables of seeds and revocations with the schema and the rows that commit
 * 4db973ba has written. No node starts, because it would contact the addresses in them.
 */
class EarlierTablesTests {

	private static final Address FIRST = Address.parse("192.0.2.1:7946");

	private static final Address SECOND = Address.parse("[2001:db8::2]:7947");

	private static final int START_ID_OF_FIRST = -1_295_902_662;

	private final JdbcDataSource database = new JdbcDataSource();

	private final SeedTable seeds = new SeedTable(this.database, "shop",
			/* initializeSchema= */ false);

	private final RevocationStore revocations = new JdbcRevocationStore(this.database, "shop",
			/* initializeSchema= */ false);

	@BeforeEach
	void restoreTables() throws SQLException {
		this.database.setURL("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
		for (String script : List.of("gossip_seeds.schema", "gossip_seeds.rows", "gossip_revocations.schema",
				"gossip_revocations.rows")) {
			execute(new String(Golden.bytes("written-by-4db973ba-tables", script), StandardCharsets.UTF_8));
		}
	}

	@AfterEach
	void dropDatabase() throws SQLException {
		execute("SHUTDOWN");
	}

	@Test
	void theSeedsOfTheClusterAreReadAndHaveExpired() throws SQLException {
		assertThat(this.seeds.read()).containsExactlyInAnyOrder(new SeedTable.Row(FIRST, true),
				new SeedTable.Row(SECOND, true));
	}

	@Test
	void theRowOfASeedIsRecognizedByItsAddressAndStartId() throws SQLException {
		assertThat(this.seeds.refresh(SECOND, 1)).as("another process had written the row").isTrue();
		this.seeds.delete(FIRST, START_ID_OF_FIRST);
		assertThat(this.seeds.read()).extracting(SeedTable.Row::address).containsExactly(SECOND);
	}

	@Test
	void aNewSeedFitsTheSchema() throws SQLException {
		Address added = Address.parse("192.0.2.4:7946");
		this.seeds.refresh(added, 1);
		assertThat(this.seeds.read()).extracting(SeedTable.Row::address).contains(added);
	}

	@Test
	void aRevocationKeepsItsTimeAuthorAndReason() throws Exception {
		assertThat(this.revocations.read()).isEqualTo(new RevocationList(3, new TreeMap<>(Map.of("orders-9",
				new Revocation("orders-9", Instant.parse("2025-05-15T04:49:42Z"), "zoë", "Schlüssel gestohlen")))));
	}

	@Test
	void theRevocationListCanBeReplaced() throws Exception {
		RevocationList next = new RevocationList(4, new TreeMap<>());
		assertThat(this.revocations.replace(this.revocations.read(), next)).isTrue();
		assertThat(this.revocations.read()).isEqualTo(next);
	}

	private void execute(String sql) throws SQLException {
		try (Connection connection = this.database.getConnection();
				Statement statement = connection.createStatement()) {
			statement.execute(sql);
		}
	}

}
