package io.gossip.boot.seeds;

import java.io.IOException;
import java.nio.file.Path;

import io.gossip.testing.ChildProcess;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

@Tag("system")
class MariaDbSeedsIT extends JdbcSeedsContract {

	private static ChildProcess server;

	private static String address;

	@BeforeAll
	static void startServer(@TempDir Path folder) throws IOException {
		address = unusedAddress();
		// Without grant tables, the server needs no system database.
		server = ChildProcess
			.command("mariadbd", "--no-defaults", "--user=" + System.getProperty("user.name"), "--datadir=" + folder,
					"--socket=" + folder.resolve("socket"), "--bind-address=127.0.0.1",
					"--port=" + address.substring(address.indexOf(':') + 1), "--skip-grant-tables")
			.start();
		server.awaitOutput("ready for connections");
	}

	@AfterAll
	static void stopServer() {
		server.close();
	}

	@Override
	String url() {
		return "jdbc:mariadb://" + address + "/shop?user=test&createDatabaseIfNotExist=true";
	}

}
