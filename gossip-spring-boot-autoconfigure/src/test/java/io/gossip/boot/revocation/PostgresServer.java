package io.gossip.boot.revocation;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.gossip.boot.autoconfigure.TestNode;
import io.gossip.boot.revocation.jdbc.JdbcRevocationStore;
import io.gossip.revocation.RevocationStore;
import io.gossip.testing.ChildProcess;
import io.gossip.testing.Postgres;
import org.postgresql.ds.PGSimpleDataSource;

import org.springframework.util.FileSystemUtils;

/**
 * A PostgreSQL server of a test, on a free port of the loopback interface, with its data
 * in a temporary folder.
 */
public final class PostgresServer implements AutoCloseable {

	private final Path folder;

	private final int port;

	private final List<HikariDataSource> pools = new ArrayList<>();

	private ChildProcess process;

	private PostgresServer(Path folder, int port) {
		this.folder = folder;
		this.port = port;
		this.process = launch();
	}

	/** Starts a server with an empty database. */
	public static PostgresServer start() throws IOException {
		PostgresServer server = new PostgresServer(Postgres.initialize(), freePort());
		TestNode.await("an answer of PostgreSQL", server::isAnswering);
		return server;
	}

	private static int freePort() throws IOException {
		try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			return socket.getLocalPort();
		}
	}

	private ChildProcess launch() {
		return Postgres.server(this.folder, "127.0.0.1", this.port).start();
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

	/** Saves the database with {@code pg_dump}, and then drops all its tables. */
	public void dumpAndEmpty() throws SQLException {
		client("pg_dump").arguments("--format=custom", "--file=" + this.folder.resolve("dump")).run();
		try (Connection connection = dataSource().getConnection(); Statement statement = connection.createStatement()) {
			statement
				.execute("DROP SCHEMA public CASCADE; CREATE SCHEMA public; GRANT USAGE ON SCHEMA public TO PUBLIC");
		}
	}

	/**
	 * Runs {@code pg_restore} on the last dump, and fails at its first error.
	 * @param sections {@code pre-data} for the tables, {@code data} for their rows and
	 * {@code post-data} for their keys, or none for all three
	 */
	public void restore(String... sections) {
		client("pg_restore").arguments(Stream.of(sections).map("--section="::concat).toList())
			.arguments("--exit-on-error", this.folder.resolve("dump").toString())
			.run();
	}

	private ChildProcess.Command client(String program) {
		return ChildProcess.command(program, "--host=127.0.0.1", "--port=" + this.port, "--username=test",
				"--dbname=postgres");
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

	/** Returns a store with a connection pool of its own, as in the guide. */
	RevocationStore newStore() {
		HikariDataSource pool = new HikariDataSource();
		pool.setJdbcUrl(url());
		pool.setMaximumPoolSize(1);
		pool.setConnectionTimeout(1000);
		pool.setInitializationFailTimeout(-1);
		this.pools.add(pool);
		return new JdbcRevocationStore(pool, "fleet", true);
	}

	@Override
	public void close() throws IOException {
		this.pools.forEach(HikariDataSource::close);
		kill();
		FileSystemUtils.deleteRecursively(this.folder);
	}

}
