package io.gossip.boot.values;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;

import io.gossip.boot.seeds.MariaDbServer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class MariaDbValuesIT extends ValuesServerContract {

	private static MariaDbServer server;

	@BeforeAll
	static void startServer(@TempDir Path folder) throws IOException, SQLException {
		server = MariaDbServer.withAccounts(folder);
	}

	@AfterAll
	static void stopServer() {
		server.close();
	}

	@Override
	String url() {
		return server.url();
	}

	@Override
	String tableLock() {
		return "LOCK TABLES gossip_values WRITE";
	}

	@Override
	String readOnlyUrl() {
		return url() + "&initSql=SET SESSION TRANSACTION READ ONLY";
	}

	@Override
	String loginLock() {
		return "ALTER USER app ACCOUNT LOCK";
	}

	@Override
	String connectionLock() {
		return "REVOKE ALL ON gossip_values FROM app";
	}

	@Override
	List<String> unlocks() {
		return List.of("ALTER USER app ACCOUNT UNLOCK", "GRANT ALL ON gossip_values TO app");
	}

}
