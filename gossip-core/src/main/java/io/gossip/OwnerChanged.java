package io.gossip;

import org.jspecify.annotations.Nullable;

/**
 * Signals that the owner of a watched key has changed, as seen by this node.
 *
 * @param key the key
 * @param previous the previous owner, or null if there was none
 * @param owner the new owner, or null if no instance can own the key, or while this node
 * is not a member, lacks its quorum or waits for the previous owner to stop
 * @param isLocal whether this node is the new owner; if not, it must stop working on the
 * key
 * @see Ownership
 */
public record OwnerChanged(String key, @Nullable Member previous, @Nullable Member owner, boolean isLocal) {

}
