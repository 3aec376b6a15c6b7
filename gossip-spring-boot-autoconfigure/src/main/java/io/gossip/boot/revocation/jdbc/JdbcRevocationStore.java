package io.gossip.boot.revocation.jdbc;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.util.Objects;
import java.util.Set;

import javax.sql.DataSource;

import io.gossip.GossipException;
import io.gossip.Internal;
import io.gossip.revocation.RevocationList;
import io.gossip.revocation.RevocationStore;

import org.springframework.util.ClassUtils;

/**
 * A {@link RevocationStore} that keeps the revocation list in the table {@code
 * gossip_revocations}, with one row per cluster. The {@link DataSource} must point to the
 * primary, because a replica may lag behind.
 *
 * <p>
 * Each statement commits on its own, so a revocation is durable once {@link #replace} has
 * returned, even if the application then rolls back its transaction.
 *
 * @hidden
 */
@Internal
public final class JdbcRevocationStore implements RevocationStore, AutoCloseable {

	/** The maximum time to wait for the server, if the driver supports a limit. */
	private static final int TIMEOUT_MILLIS = 5000;

	private static final String SCHEMA = "schema.sql";

	private static final String READ = "SELECT version, decisions FROM gossip_revocations WHERE cluster_name = ?";

	private static final String INSERT = "INSERT INTO gossip_revocations (version, decisions, cluster_name)"
			+ " VALUES (?, ?, ?)";

	private static final String UPDATE = "UPDATE gossip_revocations SET version = ?, decisions = ?"
			+ " WHERE cluster_name = ? AND version = ?";

	/**
	 * If an SQL state begins with these digits, the statement has violated a constraint.
	 */
	private static final String CONSTRAINT = "23";

	/** The SQL states for a missing privilege and for a read-only transaction. */
	private static final Set<String> DENIED = Set.of("42501", "25006");

	private static final boolean IS_HIKARI_PRESENT = ClassUtils.isPresent("com.zaxxer.hikari.HikariDataSource",
			JdbcRevocationStore.class.getClassLoader());

	private final DataSource shared;

	private final DataSource dataSource;

	private final String cluster;

	private volatile boolean isSchemaMissing;

	/**
	 * Creates a store for the given cluster.
	 * @param dataSource the database
	 * @param cluster the name of the cluster
	 * @param initializeSchema whether to create the table if it does not exist
	 */
	public JdbcRevocationStore(DataSource dataSource, String cluster, boolean initializeSchema) {
		this.shared = dataSource;
		this.dataSource = IS_HIKARI_PRESENT ? DedicatedPool.derivedFrom(dataSource) : dataSource;
		this.cluster = cluster;
		this.isSchemaMissing = initializeSchema;
	}

	/** Closes this store's connection, but not the application's connection pool. */
	@Override
	public void close() throws IOException {
		if (this.dataSource != this.shared && this.dataSource instanceof Closeable pool) {
			pool.close();
		}
	}

	@Override
	public RevocationList read() throws SQLException {
		return withConnection((connection) -> {
			try (PreparedStatement statement = connection.prepareStatement(READ)) {
				statement.setString(1, this.cluster);
				try (ResultSet rows = statement.executeQuery()) {
					return rows.next() ? RevocationList.parse(rows.getLong(1), rows.getString(2)) : RevocationList.NONE;
				}
			}
		});
	}

	@Override
	public boolean replace(RevocationList expected, RevocationList next) throws SQLException {
		try {
			return write(expected, next);
		}
		catch (SQLException ex) {
			if (DENIED.contains(String.valueOf(ex.getSQLState()))) {
				throw new GossipException("Nothing was changed, because this instance may only read gossip_revocations."
						+ " Change the list with a database user who may write", ex);
			}
			throw ex;
		}
	}

	private boolean write(RevocationList expected, RevocationList next) throws SQLException {
		return withConnection((connection) -> {
			try (PreparedStatement statement = connection.prepareStatement(UPDATE)) {
				set(statement, next);
				statement.setLong(4, expected.version());
				if (statement.executeUpdate() == 1) {
					return true;
				}
			}
			return expected.version() == 0 && insert(connection, next);
		});
	}

	private boolean insert(Connection connection, RevocationList first) throws SQLException {
		try (PreparedStatement statement = connection.prepareStatement(INSERT)) {
			set(statement, first);
			return statement.executeUpdate() == 1;
		}
		catch (SQLException ex) {
			if (String.valueOf(ex.getSQLState()).startsWith(CONSTRAINT)) {
				// Another node has inserted the row.
				return false;
			}
			throw ex;
		}
	}

	private void set(PreparedStatement statement, RevocationList list) throws SQLException {
		statement.setLong(1, list.version());
		statement.setString(2, list.text());
		statement.setString(3, this.cluster);
	}

	/** What to do with a connection. */
	@FunctionalInterface
	private interface Work<T> {

		T apply(Connection connection) throws SQLException;

	}

	@SuppressWarnings("try") // the block only closes what prepare() returns
	private <T> T withConnection(Work<T> work) throws SQLException {
		try (Connection connection = this.dataSource.getConnection(); Restored unused = prepare(connection)) {
			if (this.isSchemaMissing && !hasTable(connection)) {
				createTable(connection);
			}
			this.isSchemaMissing = false;
			return work.apply(connection);
		}
	}

	/** Undoes the changes of {@link #prepare}, because the connection may be pooled. */
	@FunctionalInterface
	private interface Restored extends AutoCloseable {

		@Override
		void close() throws SQLException;

	}

	/**
	 * Makes each statement commit, and limits the time that it may take. Without a limit,
	 * a read over a broken network could block for many minutes.
	 */
	private static Restored prepare(Connection connection) throws SQLException {
		boolean wasCommitting = connection.getAutoCommit();
		if (!wasCommitting) {
			connection.setAutoCommit(true);
		}
		int timeoutMillis = limitTime(connection);
		return () -> {
			if (timeoutMillis >= 0) {
				connection.setNetworkTimeout(Runnable::run, timeoutMillis);
			}
			if (!wasCommitting) {
				connection.setAutoCommit(false);
			}
		};
	}

	/**
	 * Limits the time that the driver waits for the server. Returns the previous limit,
	 * or -1 if the driver supports none.
	 */
	private static int limitTime(Connection connection) throws SQLException {
		try {
			int beforeMillis = connection.getNetworkTimeout();
			connection.setNetworkTimeout(Runnable::run, TIMEOUT_MILLIS);
			return beforeMillis;
		}
		catch (SQLFeatureNotSupportedException ex) {
			return -1;
		}
	}

	/** Even CREATE TABLE IF NOT EXISTS fails for a user who may only read. */
	private static boolean hasTable(Connection connection) {
		try (Statement statement = connection.createStatement()) {
			return statement.execute("SELECT version FROM gossip_revocations WHERE 1 = 0");
		}
		catch (SQLException ex) {
			return DENIED.contains(String.valueOf(ex.getSQLState()));
		}
	}

	private static void createTable(Connection connection) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			try {
				statement.execute(script());
			}
			catch (SQLException ex) {
				// If two nodes create the table at the same time, one of them may fail.
				// Its second attempt finds the table and does nothing.
				statement.execute(script());
			}
		}
	}

	private static String script() {
		try (InputStream file = JdbcRevocationStore.class.getResourceAsStream(SCHEMA)) {
			return new String(Objects.requireNonNull(file, SCHEMA).readAllBytes(), StandardCharsets.UTF_8);
		}
		catch (IOException ex) {
			throw new IllegalStateException("The script " + SCHEMA + " cannot be read", ex);
		}
	}

}
