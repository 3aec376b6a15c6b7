-- One row for each instance. Works with PostgreSQL, MySQL, MariaDB and H2.
CREATE TABLE IF NOT EXISTS gossip_seeds (
	cluster_name VARCHAR(128) NOT NULL,
	address VARCHAR(64) NOT NULL,
	-- Seconds since 1970 by the clock of the database, which no time zone affects.
	refreshed BIGINT NOT NULL,
	-- The process that wrote the row last, which reveals two that advertise one address.
	start_id INTEGER DEFAULT 0 NOT NULL,
	PRIMARY KEY (cluster_name, address)
);
