package io.gossip.boot.seeds;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;

import io.gossip.testing.ChildProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class MariaDbSeedsIT extends DatabaseServerContract {

	private static ChildProcess server;

	private static String address;

	@BeforeAll
	static void startServer(@TempDir Path folder) throws IOException, SQLException {
		address = unusedAddress();
		// Without grant tables, the server needs no system database.
		server = ChildProcess
			.command("mariadbd", "--no-defaults", "--user=" + System.getProperty("user.name"), "--datadir=" + folder,
					"--socket=" + folder.resolve("socket"), "--bind-address=127.0.0.1",
					"--port=" + address.substring(address.indexOf(':') + 1), "--skip-grant-tables")
			.start();
		server.awaitOutput("ready for connections");
		// With this option, each connection would wait for the locks of the tests.
		DriverManager.getConnection("jdbc:mariadb://" + address + "/shop?user=test&createDatabaseIfNotExist=true")
			.close();
	}

	@AfterAll
	static void stopServer() {
		server.close();
	}

	@Override
	String url() {
		return "jdbc:mariadb://" + address + "/shop?user=test";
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
