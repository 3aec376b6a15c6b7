package io.gossip;

import org.jspecify.annotations.Nullable;

/**
 * A watched key has another owner, as this node sees it. The first event for a key tells
 * who owns it now.
 *
 * @param key the key
 * @param previous the owner before, null if there was none
 * @param owner the new owner. It is null if this node is not a member. It is also null
 * while this node waits to become the owner, so that the previous owner can stop.
 * @param isLocal whether this node is the new owner. If not, it must stop what only the
 * owner does.
 */
public record OwnerChanged(String key, @Nullable Member previous, @Nullable Member owner, boolean isLocal) {
}
