/**
 * Revocations: a store, such as a database, decides which nodes must not serve. After a
 * change, a broadcast tells the members to read the list again. The broadcast itself
 * never changes the list. Uses {@code io.gossip}.
 */
@NullMarked
package io.gossip.revocation;

import org.jspecify.annotations.NullMarked;
