package io.gossip.diagnostics;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * The encryption status of a node, for metrics, health checks and diagnostics. It
 * contains only key ids, never the keys themselves.
 *
 * @param encrypted whether packets are encrypted
 * @param key the id of the current key, or null if there is none
 * @param previousKey the id of the previous key, or null if there is none
 * @param acceptPlaintext whether the node also accepts plaintext packets, as it must
 * while encryption is being rolled out
 * @param pendingMembers the names of the live members that do not use {@code key} as
 * their {@code security.key} yet. The list is always empty unless there is a previous key
 * or plaintext is accepted. Once it is empty on all nodes, {@code previous-key} or
 * {@code accept-plaintext} can be removed from the settings.
 * @param sessions the number of sessions that this node tracks for replay protection,
 * where each start of another node is one session
 */
public record SecurityStatus(boolean encrypted, @Nullable String key, @Nullable String previousKey,
		boolean acceptPlaintext, List<String> pendingMembers, int sessions) {
}
