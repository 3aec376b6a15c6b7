package io.gossip.boot.jdbc;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.Objects;
import java.util.Set;

import javax.sql.DataSource;

import io.gossip.Internal;
import io.gossip.config.InvalidSettingException;

import org.springframework.beans.factory.ObjectProvider;

/**
 * Gives access to a table of the library in the application's database. Each statement
 * commits on its own, and has a limited time.
 *
 * @hidden
 */
@Internal
public final class JdbcTable {

	/** The maximum time to wait for the server, if the driver supports a limit. */
	private static final int NETWORK_TIMEOUT_MILLIS = 5000;

	/**
	 * The time after which a statement is cancelled on the server. The network timeout
	 * only closes the socket, and would leave behind a session that waits for a lock.
	 */
	private static final int QUERY_TIMEOUT_SECONDS = 3;

	/** The SQL states for a cancelled statement in PostgreSQL and H2, and in MariaDB. */
	private static final Set<String> CANCELLED = Set.of("57014", "70100");

	/**
	 * The SQL states for a missing table in PostgreSQL, in MySQL and MariaDB, and in H2.
	 */
	private static final Set<String> MISSING = Set.of("42P01", "42S02", "42S03", "42S04");

	/** The SQL states for a serialization failure, and for a deadlock in PostgreSQL. */
	private static final Set<String> CONFLICT = Set.of("40001", "40P01");

	/** The SQL states for a missing privilege and for a read-only transaction. */
	private static final Set<String> DENIED = Set.of("42501", "25006");

	/** An SQL state that begins with these digits reports a violated constraint. */
	private static final String CONSTRAINT = "23";

	private final DataSource dataSource;

	private final Class<?> owner;

	/**
	 * Prepares the access without connecting.
	 * @param dataSource the database
	 * @param owner the class beside which {@code schema.sql} defines the table
	 */
	public JdbcTable(DataSource dataSource, Class<?> owner) {
		this.dataSource = dataSource;
		this.owner = owner;
	}

	/**
	 * Returns the qualified data source, or else the application's.
	 * @throws InvalidSettingException about the given setting, if there is none
	 */
	public static DataSource choose(ObjectProvider<DataSource> qualified, ObjectProvider<DataSource> main,
			String setting, String value) {
		return qualified.getIfAvailable(() -> main.getIfUnique(() -> {
			throw new InvalidSettingException(setting, value, "needs exactly one DataSource bean. Add a database"
					+ " to the application. If it has several, mark one as @Primary or @GossipDataSource");
		}));
	}

	/** Returns whether {@link #use} has failed to connect, rather than in a statement. */
	public static boolean isUnconnected(SQLException failure) {
		return failure instanceof NoConnection;
	}

	/** Returns whether a statement has failed because its table does not exist. */
	public static boolean isMissing(SQLException failure) {
		return MISSING.contains(String.valueOf(failure.getSQLState()));
	}

	/** Returns whether an insert has violated a constraint, such as the primary key. */
	public static boolean isDuplicate(SQLException failure) {
		return String.valueOf(failure.getSQLState()).startsWith(CONSTRAINT);
	}

	/**
	 * Returns whether a statement was undone because of another session, as under
	 * {@code REPEATABLE READ}, and can be repeated.
	 */
	public static boolean isConflict(SQLException failure) {
		return CONFLICT.contains(String.valueOf(failure.getSQLState())) || isMySqlError(failure, 1020);
	}

	/** Returns whether the user or the server may only read. */
	public static boolean isDenied(SQLException failure) {
		return DENIED.contains(String.valueOf(failure.getSQLState())) || isMySqlError(failure, 1142, 1143, 1290);
	}

	/**
	 * Returns whether the server has certainly not executed a statement, because of its
	 * data, a constraint, a trigger or its syntax.
	 */
	public static boolean isRefusal(SQLException failure) {
		return String.valueOf(failure.getSQLState()).matches("(0A|22|23|42|44|45|P0)...")
				|| isMySqlError(failure, 1366);
	}

	/** MySQL and MariaDB have only general SQL states for these errors. */
	private static boolean isMySqlError(SQLException failure, int... codes) {
		return String.valueOf(failure.getSQLState()).matches("HY000|42000")
				&& Arrays.stream(codes).anyMatch((code) -> code == failure.getErrorCode());
	}

	/** Prepares a statement with a timeout. A {@link Work} must use no other. */
	public static PreparedStatement statement(Connection connection, String sql) throws SQLException {
		PreparedStatement statement = connection.prepareStatement(sql);
		statement.setQueryTimeout(QUERY_TIMEOUT_SECONDS);
		return statement;
	}

	/** Returns the seconds since 1970 by the clock of the database. */
	public static long now(Connection connection) throws SQLException {
		boolean isMySql = connection.getMetaData().getDatabaseProductName().matches("MySQL|MariaDB");
		try (PreparedStatement statement = statement(connection,
				isMySql ? "SELECT UNIX_TIMESTAMP()" : "SELECT EXTRACT(EPOCH FROM CURRENT_TIMESTAMP)");
				ResultSet result = statement.executeQuery()) {
			result.next();
			return (long) result.getDouble(1);
		}
	}

	/** Runs a statement with a timeout, and returns how many rows it has changed. */
	public static int update(Connection connection, String sql, Object... arguments) throws SQLException {
		try (PreparedStatement statement = statement(connection, sql)) {
			for (int i = 0; i < arguments.length; i++) {
				statement.setObject(i + 1, arguments[i]);
			}
			return statement.executeUpdate();
		}
	}

	/**
	 * Runs statements on a connection. The table is created only when they miss it,
	 * because even {@code CREATE TABLE IF NOT EXISTS} fails for a user who may only read.
	 * @param mayCreate whether to create the table if it does not exist
	 */
	public <T> T use(boolean mayCreate, Work<T> work) throws SQLException {
		try (Connection connection = connect(); Restored _ = prepare(connection)) {
			try {
				return work.apply(connection);
			}
			catch (SQLException ex) {
				if (!mayCreate || !isMissing(ex)) {
					throw ex;
				}
				create(connection);
				return work.apply(connection);
			}
		}
		catch (SQLException ex) {
			if (!CANCELLED.contains(String.valueOf(ex.getSQLState()))) {
				throw ex;
			}
			// PostgreSQL's own message blames a "user request".
			throw new SQLTimeoutException("A statement was cancelled, because it may take only " + QUERY_TIMEOUT_SECONDS
					+ " s. Check whether another session holds a lock on the table", ex.getSQLState(), ex);
		}
	}

	private Connection connect() throws SQLException {
		try {
			return this.dataSource.getConnection();
		}
		catch (SQLException ex) {
			throw new NoConnection(ex);
		}
	}

	/** A lazy data source connects only when its connection is first used. */
	private static Restored prepare(Connection connection) throws SQLException {
		try {
			return configure(connection);
		}
		catch (SQLException ex) {
			throw new NoConnection(ex);
		}
	}

	/** The database has given no connection, so that no statement has reached it. */
	private static final class NoConnection extends SQLException {

		private static final long serialVersionUID = 1L;

		private NoConnection(SQLException cause) {
			super(cause.getMessage(), cause.getSQLState(), cause.getErrorCode(), cause);
		}

		/** Messages name the exception of the driver or the pool. */
		@Override
		@SuppressWarnings("OverrideThrowableToString")
		public String toString() {
			return String.valueOf(getCause());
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
	private static Restored configure(Connection connection) throws SQLException {
		boolean wasCommitting = connection.getAutoCommit();
		if (!wasCommitting) {
			connection.setAutoCommit(true);
		}
		int timeoutMillis = limitTime(connection);
		// H2 keeps the timeout of any statement on the connection.
		Statement plain = connection.createStatement();
		int queryTimeoutSeconds = plain.getQueryTimeout();
		return () -> {
			try (plain) {
				plain.setQueryTimeout(queryTimeoutSeconds);
			}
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
			connection.setNetworkTimeout(Runnable::run, NETWORK_TIMEOUT_MILLIS);
			return beforeMillis;
		}
		catch (SQLFeatureNotSupportedException ex) {
			return -1;
		}
	}

	private void create(Connection connection) throws SQLException {
		try (PreparedStatement statement = statement(connection, script())) {
			try {
				statement.execute();
			}
			catch (SQLException ex) {
				// If two nodes create the table at the same time, one of them may fail.
				// Its second attempt finds the table and does nothing.
				statement.execute();
			}
		}
	}

	private String script() {
		try (InputStream file = this.owner.getResourceAsStream("schema.sql")) {
			return new String(Objects.requireNonNull(file, "schema.sql").readAllBytes(), StandardCharsets.UTF_8);
		}
		catch (IOException ex) {
			throw new IllegalStateException("The schema.sql of " + this.owner.getName() + " cannot be read", ex);
		}
	}

	/**
	 * What to do with a connection.
	 *
	 * @param <T> the type of the result
	 */
	@FunctionalInterface
	public interface Work<T> {

		T apply(Connection connection) throws SQLException;

	}

}
