/** A revocation store in ZooKeeper, which needs Apache Curator. */
@NullMarked
package io.gossip.boot.revocation.zookeeper;

import org.jspecify.annotations.NullMarked;
