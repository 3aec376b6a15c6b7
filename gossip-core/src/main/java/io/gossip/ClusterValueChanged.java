package io.gossip;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * Signals that one of the {@link ClusterValues} has changed on this node. If several
 * members write a key concurrently, a node may see only the winning write.
 *
 * @param key the key
 * @param oldValue the previous value, or null if there was none
 * @param newValue the new value, or null if the key was removed
 * @param writer the name of the member that made the change, truncated to 64 bytes. If
 * the cluster no longer remembers who removed a value, this is the member that noticed
 * the removal.
 * @param time when the change was made, according to the writer's clock
 */
public record ClusterValueChanged(String key, @Nullable String oldValue, @Nullable String newValue, String writer,
		Instant time) {

}
