-- One row for each cluster. Works with PostgreSQL, MySQL, MariaDB and H2.
CREATE TABLE IF NOT EXISTS gossip_revocations (
	cluster_name VARCHAR(128) NOT NULL PRIMARY KEY,
	version BIGINT NOT NULL,
	decisions TEXT NOT NULL
);
