package io.gossip.boot.revocation;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;

import io.gossip.boot.revocation.jdbc.JdbcRevocationStore;
import io.gossip.revocation.RevocationList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the SQL that the documentation has for people on call. */
@Tag("system")
class RevocationByHandIT {

	private static String documentedSql() throws Exception {
		String document = Files.readString(Path.of("..", "gossip-spring-boot-starter", "docs", "revocation.md"));
		String begin = "```sql\n";
		int from = document.indexOf(begin) + begin.length();
		return document.substring(from, document.indexOf("```", from));
	}

	@Test
	void theDocumentedSqlRevokesTheFirstNodeAndAnotherOne() throws Exception {
		String sql = documentedSql();
		try (PostgresServer server = PostgresServer.start();
				Connection connection = server.dataSource().getConnection();
				Statement statement = connection.createStatement()) {
			JdbcRevocationStore store = new JdbcRevocationStore(server.dataSource(), "default", true);
			assertThat(store.read()).isEqualTo(RevocationList.NONE);
			assertThat(statement.executeUpdate(sql)).isOne();
			assertThat(store.read().revocations()).containsOnlyKeys("orders-3");
			assertThat(statement.executeUpdate(sql.replace("orders-3", "orders-4"))).isOne();
			RevocationList both = store.read();
			assertThat(both.version()).isEqualTo(2);
			assertThat(both.revocations()).containsOnlyKeys("orders-3", "orders-4");
		}
	}

}
