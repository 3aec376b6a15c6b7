package io.gossip.soak;

import org.springframework.beans.factory.annotation.Value;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.transaction.annotation.Transactional;

/** The prices of one service, cached without an expiry. A price is just a version. */
class Prices {

	/**
	 * With this many items, each changes only twice a minute. If it changed more often,
	 * its next eviction would hide a lost one.
	 */
	static final int ITEMS = 100;

	private final JdbcClient jdbc;

	private final String service;

	Prices(JdbcClient jdbc, @Value("${spring.application.name}") String service) {
		this.jdbc = jdbc;
		this.service = service;
		jdbc.sql("create table if not exists prices (service text, item int, version int, primary key (service, item))")
			.update();
		jdbc.sql("insert into prices select ?, generate_series(0, ?), 0 on conflict do nothing")
			.params(service, ITEMS - 1)
			.update();
	}

	@Cacheable(cacheNames = "prices", key = "#item")
	public int find(int item, Runnable onLoad) {
		onLoad.run();
		return query("select version from prices where service = ? and item = ?", item);
	}

	/** Returns the new version. */
	@Transactional
	@CacheEvict("prices")
	public int change(int item) {
		return query("update prices set version = version + 1 where service = ? and item = ? returning version", item);
	}

	private int query(String sql, int item) {
		return this.jdbc.sql(sql).params(this.service, item).query(Integer.class).single();
	}

}
