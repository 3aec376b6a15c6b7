package io.gossip.boot.jdbc;

import java.sql.SQLException;
import java.time.Duration;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.HikariPoolMXBean;

/**
 * A connection pool for one table alone, with one connection. If the application uses all
 * connections of its own pool, the node can still reach that table. After an outage of
 * the database, the node also connects sooner. While threads of the application wait for
 * a connection, the application's pool makes longer and longer pauses between its
 * attempts to connect. This pool does not share these pauses. This class needs HikariCP,
 * Spring Boot's default pool.
 */
final class DedicatedPool {

	private DedicatedPool() {
	}

	/**
	 * Returns a pool with the settings of another one.
	 * @param shared the pool of the application
	 * @param name the name of the new pool
	 * @param connect how long to wait for a connection
	 * @return a pool that must be closed, or the shared one if it is no HikariCP pool
	 */
	static DataSource derivedFrom(DataSource shared, String name, Duration connect) {
		try {
			if (!shared.isWrapperFor(HikariDataSource.class)) {
				return shared;
			}
			HikariDataSource pool = new HikariDataSource();
			shared.unwrap(HikariDataSource.class).copyStateTo(pool);
			pool.setPoolName(name);
			pool.setMaximumPoolSize(1);
			pool.setMinimumIdle(0);
			pool.setConnectionTimeout(connect.toMillis());
			pool.setInitializationFailTimeout(-1);
			return pool;
		}
		catch (SQLException ex) {
			return shared;
		}
	}

	/** Closes the connection of a pool that {@link #derivedFrom} has created. */
	static void disconnect(DataSource pool) {
		HikariPoolMXBean running = ((HikariDataSource) pool).getHikariPoolMXBean();
		if (running != null) {
			running.softEvictConnections();
		}
	}

}
