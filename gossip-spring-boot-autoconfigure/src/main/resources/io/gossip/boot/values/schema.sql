-- One row for each cluster value, removed ones included. Works with PostgreSQL, MySQL, MariaDB and H2.
-- Change values through the library, not here.
CREATE TABLE IF NOT EXISTS gossip_values (
	cluster_name VARCHAR(128) NOT NULL,
	-- A hash of the cluster's name and the key, so that no collation makes two of them equal.
	id VARCHAR(64) NOT NULL,
	-- The key, the value, the writer and the time of the change, in hexadecimal.
	entry VARCHAR(2048) NOT NULL,
	-- Seconds since 1970 by the clock of the database.
	saved BIGINT NOT NULL,
	PRIMARY KEY (cluster_name, id)
);
