package io.gossip.boot.properties;

import io.gossip.Internal;

/**
 * The built-in revocation stores.
 *
 * @hidden
 */
@Internal
public enum RevocationStoreType {

	/** The database of the application's {@code DataSource}. */
	JDBC,

	/** A ZooKeeper ensemble. */
	ZOOKEEPER

}
