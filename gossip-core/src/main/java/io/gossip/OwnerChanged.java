package io.gossip;

import org.jspecify.annotations.Nullable;

/**
 * A watched key has another owner, as this node sees it.
 *
 * @param key the key
 * @param previous the previous owner, or null if there was none
 * @param owner the new owner, or null while this node is not a member or waits out the
 * settling time before it takes over
 * @param isLocal whether this node is the new owner; if not, it must stop the owner's
 * work
 * @see Ownership
 */
public record OwnerChanged(String key, @Nullable Member previous, @Nullable Member owner, boolean isLocal) {

}
