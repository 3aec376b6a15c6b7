package io.gossip.diagnostics;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * How a node protects its packets, for metrics, health checks and diagnostics. It
 * contains key ids, never keys.
 *
 * @param encrypted whether packets are encrypted
 * @param key the id of the key, null if there is none
 * @param previousKey the id of the previous key, null if there is none
 * @param acceptPlaintext whether the node also accepts plaintext packets, while the
 * cluster gets its first key
 * @param lacking the names of the live members whose {@code security.key} is not
 * {@code key} yet. It is empty unless there is a previous key or plaintext is accepted.
 * When it is empty on all nodes, remove {@code previous-key} or {@code accept-plaintext}
 * from the settings.
 * @param sessions how many sessions this node remembers, to recognize replayed datagrams.
 * Each start of another node is a session.
 */
public record SecurityStatus(boolean encrypted, @Nullable String key, @Nullable String previousKey,
		boolean acceptPlaintext, List<String> lacking, int sessions) {
}
