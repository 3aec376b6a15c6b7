package io.gossip.boot.revocation.jdbc;

import java.sql.SQLException;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;

/**
 * A connection pool for the store alone, with one connection. If the application uses all
 * connections of its own pool, the node can still read the revocations. After an outage
 * of the database, the node also connects sooner. While threads of the application wait
 * for a connection, the application's pool makes longer and longer pauses between its
 * attempts to connect. This pool does not share these pauses. This class needs HikariCP,
 * Spring Boot's default pool.
 */
final class DedicatedPool {

	/**
	 * The maximum time that the node waits for a connection. During one wait, the pool
	 * doubles its pause after each failed attempt to connect. The next wait begins with a
	 * short pause again. After an outage, several short waits therefore find the database
	 * sooner than a long one.
	 */
	private static final int CONNECTION_MILLIS = 1000;

	private DedicatedPool() {
	}

	/**
	 * Returns a pool with the settings of another one.
	 * @param shared the pool of the application
	 * @return a pool that must be closed, or the shared one if it is no HikariCP pool
	 */
	static DataSource derivedFrom(DataSource shared) {
		try {
			if (!shared.isWrapperFor(HikariDataSource.class)) {
				return shared;
			}
			HikariDataSource pool = new HikariDataSource();
			shared.unwrap(HikariDataSource.class).copyStateTo(pool);
			pool.setPoolName("gossip-revocations");
			pool.setMaximumPoolSize(1);
			pool.setMinimumIdle(0);
			pool.setConnectionTimeout(CONNECTION_MILLIS);
			pool.setInitializationFailTimeout(-1);
			return pool;
		}
		catch (SQLException ex) {
			return shared;
		}
	}

}
