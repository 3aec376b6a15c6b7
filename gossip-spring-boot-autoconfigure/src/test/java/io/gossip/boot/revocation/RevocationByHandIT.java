package io.gossip.boot.revocation;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.Statement;

import io.gossip.boot.revocation.jdbc.JdbcAuthority;
import io.gossip.revocation.Decisions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

import static org.assertj.core.api.Assertions.assertThat;

/** Tests the SQL that the documentation has for people on call. */
@EnabledIf(value = "io.gossip.boot.revocation.PostgresServer#isInstalled",
		disabledReason = "PostgreSQL is not installed, or this is not Linux")
class RevocationByHandIT {

	private static String documentedSql() throws Exception {
		String document = Files.readString(Path.of("..", "gossip-spring-boot-starter", "docs", "revocations.md"));
		String begin = "```sql\n";
		int from = document.indexOf(begin) + begin.length();
		return document.substring(from, document.indexOf("```", from));
	}

	@Test
	void theDocumentedSqlRevokesTheFirstNodeAndAnotherOne() throws Exception {
		String sql = documentedSql();
		try (PostgresServer server = PostgresServer.start();
				JdbcAuthority authority = new JdbcAuthority(server.dataSource(), "default", true);
				Connection connection = server.dataSource().getConnection();
				Statement statement = connection.createStatement()) {
			assertThat(authority.read()).isEqualTo(Decisions.NONE);
			assertThat(statement.executeUpdate(sql)).isOne();
			assertThat(authority.read().revocations()).containsOnlyKeys("orders-3");
			assertThat(statement.executeUpdate(sql.replace("orders-3", "orders-4"))).isOne();
			Decisions both = authority.read();
			assertThat(both.version()).isEqualTo(2);
			assertThat(both.revocations()).containsOnlyKeys("orders-3", "orders-4");
		}
	}

}
