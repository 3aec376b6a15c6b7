package io.gossip.boot.seeds;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class MariaDbSeedsIT extends DatabaseServerContract {

	private static MariaDbServer server;

	@BeforeAll
	static void startServer(@TempDir Path folder) throws IOException, SQLException {
		server = new MariaDbServer(folder);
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
	String tableLock(String table) {
		return "LOCK TABLES " + table + " WRITE";
	}

	@Override
	String waitingSessions() {
		return "SELECT COUNT(*) FROM information_schema.processlist"
				+ " WHERE info LIKE '%gossip_%' AND id <> CONNECTION_ID()";
	}

}
