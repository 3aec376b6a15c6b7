package io.gossip.boot.seeds;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;

import io.gossip.testing.ChildProcess;

/** A MariaDB server of a test, on a free port of the loopback interface. */
public final class MariaDbServer implements AutoCloseable {

	private final String address = JdbcSeedsContract.unusedAddress();

	private final ChildProcess process;

	/** Starts a server with an empty database. */
	public MariaDbServer(Path folder) throws IOException, SQLException {
		// Without grant tables, the server needs no system database.
		this(folder, "--skip-grant-tables");
	}

	private MariaDbServer(Path folder, String accounts) throws IOException, SQLException {
		this.process = ChildProcess
			.command("mariadbd", "--no-defaults", "--user=" + System.getProperty("user.name"), "--datadir=" + folder,
					"--socket=" + folder.resolve("socket"), "--bind-address=127.0.0.1",
					"--port=" + this.address.substring(this.address.indexOf(':') + 1), accounts)
			.start();
		this.process.awaitOutput("ready for connections");
		// With this option, each connection would wait for the locks of the tests.
		DriverManager.getConnection(url() + "&createDatabaseIfNotExist=true").close();
	}

	/** Starts a server that checks logins and permissions, which takes longer. */
	public static MariaDbServer withAccounts(Path folder) throws IOException, SQLException {
		Path data = folder.resolve("data");
		ChildProcess
			.command("mariadb-install-db", "--no-defaults", "--user=" + System.getProperty("user.name"),
					"--datadir=" + data, "--skip-test-db", "--skip-name-resolve")
			.run();
		Path script = Files.writeString(folder.resolve("accounts.sql"),
				"CREATE USER test;\nGRANT ALL ON *.* TO test WITH GRANT OPTION;\n");
		return new MariaDbServer(data, "--init-file=" + script);
	}

	public String url() {
		return "jdbc:mariadb://" + this.address + "/shop?user=test";
	}

	@Override
	public void close() {
		this.process.close();
	}

}
