package io.gossip.boot.revocation;

import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.boot.revocation.jdbc.JdbcRevocationStore;
import io.gossip.revocation.RevocationStore;
import io.gossip.testing.ChildProcess;
import org.postgresql.ds.PGSimpleDataSource;

import org.springframework.util.FileSystemUtils;

/**
 * A PostgreSQL server of a test, on a free port of the loopback interface, with its data
 * in a temporary folder. PostgreSQL refuses to run as root, so root starts it as the user
 * {@code nobody}.
 */
public final class PostgresServer implements AutoCloseable {

	/** Where Debian has the programs of each version. They are not on the path. */
	private static final Path VERSIONS = Path.of("/usr/lib/postgresql");

	private final Path folder;

	private final int port;

	private final List<JdbcRevocationStore> stores = new ArrayList<>();

	private ChildProcess process;

	private PostgresServer(Path folder, int port) {
		this.folder = folder;
		this.port = port;
		this.process = launch();
	}

	/** Starts a server with an empty database. */
	public static PostgresServer start() throws IOException {
		Path folder = Path.of(command("mktemp", "-d", "-t", "gossip-postgres-XXXXXX").run().strip());
		command("initdb", "-D", folder.resolve("data").toString(), "-U", "test", "-A", "trust", "-E", "UTF8",
				"--no-sync", "--locale=C")
			.run();
		PostgresServer server = new PostgresServer(folder, freePort());
		TestNode.await("an answer of PostgreSQL", server::isAnswering);
		return server;
	}

	private static int freePort() throws IOException {
		try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			return socket.getLocalPort();
		}
	}

	/** Returns a program on the path, or else that of Debian's newest version. */
	private static String program(String name) {
		File[] versions = VERSIONS.toFile().listFiles();
		if (versions == null || ChildProcess.isInstalled(name)) {
			return name;
		}
		return Stream.of(versions)
			.map((version) -> version + "/bin/" + name)
			.filter(ChildProcess::isInstalled)
			.max(Comparator.naturalOrder())
			.orElse(name);
	}

	private static ChildProcess.Command command(String name, String... arguments) {
		ChildProcess.Command command = ChildProcess.command(program(name), arguments).directory(Path.of("/"));
		boolean isRoot = System.getProperty("user.name").equals("root");
		return isRoot ? command.through("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups") : command;
	}

	private ChildProcess launch() {
		return command("postgres", "-D", this.folder.resolve("data").toString(), "-p", Integer.toString(this.port),
				"-c", "listen_addresses=127.0.0.1", "-c", "unix_socket_directories=", "-c", "max_connections=200")
			.start();
	}

	/** Kills the server without a warning. */
	public void kill() {
		this.process.kill();
	}

	/** Starts the server again, on the same port and with its data. */
	public void restart() {
		TestNode.await("an answer of PostgreSQL", () -> {
			if (!this.process.isAlive()) {
				// Its old processes may still hold the shared memory for a moment.
				this.process = launch();
			}
			return isAnswering();
		});
	}

	private boolean isAnswering() {
		try (Connection connection = dataSource().getConnection()) {
			return connection.isValid(1);
		}
		catch (SQLException ex) {
			return false;
		}
	}

	public String url() {
		return "jdbc:postgresql://127.0.0.1:" + this.port + "/postgres?user=test";
	}

	/** Returns a source that opens a new connection each time. */
	DataSource dataSource() {
		PGSimpleDataSource source = new PGSimpleDataSource();
		source.setURL(url());
		return source;
	}

	/** Returns a store with a connection pool of its own, as an application has. */
	RevocationStore newStore() {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(url());
		JdbcRevocationStore store = new JdbcRevocationStore(pool, "fleet", true);
		this.stores.add(store);
		return store;
	}

	@Override
	public void close() throws IOException {
		for (JdbcRevocationStore store : this.stores) {
			store.close();
		}
		kill();
		FileSystemUtils.deleteRecursively(this.folder);
	}

}
