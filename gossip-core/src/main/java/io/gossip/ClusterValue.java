package io.gossip;

import java.time.Instant;

/**
 * An entry of the {@link ClusterValues}, together with who wrote it and when.
 *
 * @param value the value
 * @param writer the name of the member that set it, truncated to 64 bytes
 * @param time when it was set, according to the writer's clock
 */
public record ClusterValue(String value, String writer, Instant time) {

}
