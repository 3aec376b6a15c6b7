package io.gossip;

import java.time.Instant;

import org.jspecify.annotations.Nullable;

/**
 * A change of one of the {@link ClusterValues}, as this node saw it. If several members
 * change a value at the same time, a node may see only the change that wins.
 *
 * @param key the key
 * @param oldValue the value before, null if there was none
 * @param newValue the new value, null if it was removed
 * @param writer the name of the member that made the change, cut off after 64 bytes. If
 * the cluster no longer remembers who removed a value, this is the member that noticed.
 * @param time when the change was made, by that member's clock
 */
public record ClusterValueChanged(String key, @Nullable String oldValue, @Nullable String newValue, String writer,
		Instant time) {

}
