/**
 * ZooKeeper as the store of the revocations. Uses {@code io.gossip.revocation} and Apache
 * Curator, which is optional.
 */
@NullMarked
package io.gossip.boot.revocation.zookeeper;

import org.jspecify.annotations.NullMarked;
