package io.gossip.boot.autoconfigure;

/**
 * The kind of store that decides which members are revoked. A revoked member must not
 * serve, and the other members do not call it.
 */
public enum RevocationStoreType {

	/** The database of the application's {@code DataSource}. */
	JDBC,

	/** A ZooKeeper ensemble. */
	ZOOKEEPER

}
