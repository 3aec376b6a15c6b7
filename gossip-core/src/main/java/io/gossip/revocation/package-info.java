/**
 * Takes instances out of service through a shared store, such as a database. Only the
 * store changes a node's list; gossip merely tells the members to read it again. The
 * entry point is {@link io.gossip.revocation.Revocations}.
 */
@NullMarked
package io.gossip.revocation;

import org.jspecify.annotations.NullMarked;
