package io.gossip.boot.values;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;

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
	String tableLock() {
		return "LOCK TABLES gossip_values WRITE";
	}

	@Override
	String readOnlyUrl() {
		return url() + "&initSql=SET SESSION TRANSACTION READ ONLY";
	}

}
