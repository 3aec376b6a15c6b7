package io.gossip.boot.seeds;

import java.io.Closeable;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import javax.sql.DataSource;

import io.gossip.boot.jdbc.JdbcTable;

/**
 * The rows of one cluster in the table {@code gossip_seeds}. All times are those of the
 * database, so the clocks and time zones of the instances do not matter.
 */
final class SeedTable implements Closeable {

	/** A crashed instance must expire before the join timeout of its successor. */
	static final Duration EXPIRY = Duration.ofSeconds(15);

	/** Expired rows stay this long, because an outage of the database expires all. */
	static final Duration RETENTION = Duration.ofDays(7);

	/** The start waits for the first connection, which is slow in a JVM that is cold. */
	private static final Duration CONNECT = Duration.ofSeconds(3);

	/** A node reads this many rows, those refreshed last. */
	private static final int ROWS_MAX = 64;

	private final JdbcTable table;

	private final String cluster;

	SeedTable(DataSource dataSource, String cluster, boolean initializeSchema) {
		this.table = new JdbcTable(dataSource, "gossip-seeds", CONNECT, SeedTable.class, initializeSchema);
		this.cluster = cluster;
	}

	/** Adds or refreshes a row. Adding one also deletes those that expired long ago. */
	void refresh(String address) throws SQLException {
		this.table.use((connection) -> {
			long now = now(connection);
			if (update(connection, "UPDATE gossip_seeds SET refreshed = ? WHERE cluster_name = ? AND address = ?", now,
					this.cluster, address) == 0) {
				insert(connection, address, now);
			}
			return now;
		});
	}

	private void insert(Connection connection, String address, long now) throws SQLException {
		try {
			update(connection, "INSERT INTO gossip_seeds (cluster_name, address, refreshed) VALUES (?, ?, ?)",
					this.cluster, address, now);
		}
		catch (SQLException ex) {
			// MySQL can be set to count no row for an update that changes nothing.
			if (!JdbcTable.isDuplicate(ex)) {
				throw ex;
			}
		}
		update(connection, "DELETE FROM gossip_seeds WHERE cluster_name = ? AND refreshed < ?", this.cluster,
				now - RETENTION.toSeconds());
	}

	void delete(String address) throws SQLException {
		this.table.use((connection) -> update(connection,
				"DELETE FROM gossip_seeds WHERE cluster_name = ? AND address = ?", this.cluster, address));
	}

	List<Row> read() throws SQLException {
		return this.table.use((connection) -> {
			long oldest = now(connection) - EXPIRY.toSeconds();
			List<Row> rows = new ArrayList<>();
			try (PreparedStatement statement = connection.prepareStatement(
					"SELECT address, refreshed FROM gossip_seeds WHERE cluster_name = ? ORDER BY refreshed DESC")) {
				statement.setString(1, this.cluster);
				statement.setMaxRows(ROWS_MAX);
				try (ResultSet result = statement.executeQuery()) {
					while (result.next()) {
						rows.add(new Row(result.getString(1), result.getLong(2) < oldest));
					}
				}
			}
			return rows;
		});
	}

	private static long now(Connection connection) throws SQLException {
		boolean isMySql = connection.getMetaData().getDatabaseProductName().matches("MySQL|MariaDB");
		try (PreparedStatement statement = connection
			.prepareStatement(isMySql ? "SELECT UNIX_TIMESTAMP()" : "SELECT EXTRACT(EPOCH FROM CURRENT_TIMESTAMP)");
				ResultSet result = statement.executeQuery()) {
			result.next();
			return (long) result.getDouble(1);
		}
	}

	private static int update(Connection connection, String sql, Object... arguments) throws SQLException {
		try (PreparedStatement statement = connection.prepareStatement(sql)) {
			for (int i = 0; i < arguments.length; i++) {
				statement.setObject(i + 1, arguments[i]);
			}
			return statement.executeUpdate();
		}
	}

	void disconnect() {
		this.table.disconnect();
	}

	@Override
	public void close() throws IOException {
		this.table.close();
	}

	/**
	 * The row of an instance.
	 *
	 * @param address its advertised host and port
	 * @param isExpired whether it is no longer being refreshed
	 */
	record Row(String address, boolean isExpired) {
	}

}
